package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** A funding output that is spent shows no block. If its close is gone untold, nothing else says where it is. */
class CloseInALostBlockTest extends ChainWatcherHarness {

    @Test
    void theFundingIsFoundAgainAfterTheNextBlock() throws Exception {
        int funded = chain.add(funding).height();
        chain.add();
        chain.add();
        start();
        chain.add(close);
        CompletableFuture<Void> search = chain.holdBlocks();
        watchFunding();
        told.awaitAssert(Duration.ofSeconds(60), () -> assertThat(chain.blocksFetched()).isPositive());
        chain.drop();
        search.complete(null);
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.FundingUnconfirmed());
        expectCaughtUp();
        chain.mine();

        watchFunding();

        assertThat(next()).isEqualTo(new Command.FundingDeep(ShortChannelId.of(funded, 0, 0)));
        watchFunding();
        expectNothingBut();
    }
}
