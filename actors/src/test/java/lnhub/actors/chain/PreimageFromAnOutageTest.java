package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The hub runs, and has not reached its bitcoind for hours, in which the peer has shown a preimage in the mempool. Told
 * of the last block, a channel on chain fails upstream what is due there.
 */
class PreimageFromAnOutageTest extends ChainWatcherHarness {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1_700_000_000));

    @BeforeEach
    void closedBeforeTheOutage() throws Exception {
        clock = now::get;
        chain.add(funding);
        Block seen = chain.add(close);
        start();
        watchSpent(seen, close.outPoint(0));
        expectCaughtUp();
        now.updateAndGet(time -> time.plus(Duration.ofHours(5)));
    }

    @Test
    void aChannelOnChainHearsOfNoHeightBeforeThePreimage() {
        chain.untold(claim);
        chain.mine();
        chain.mine();
        chain.quiet();
        assertThat(told.receiveMessage(Duration.ofSeconds(60)))
                .isEqualTo(new Command.OutputSpentUnconfirmed(close.outPoint(0), claim.raw()));
        expectCaughtUp();
    }

    @Test
    void whatBlocksHaveIsToldAtOnce() {
        chain.mempoolLoads(true);
        Block missed = chain.add(claim);
        chain.connect(missed);
        expectSpent(claim, missed.height());
    }
}
