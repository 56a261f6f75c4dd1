package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After a crash bitcoind has forgotten its last blocks, and gets them again. Who has been told of them before is not
 * told again: what is in them is found by a look-up, or never.
 */
class BitcoindBehindAfterACrashTest extends ChainWatcherHarness {
    private static final Duration A_WHILE = Duration.ofMillis(200);

    /** The close may be a revoked commitment. */
    @Test
    void aFundingIsNotTakenForUnspent() throws Exception {
        chain.add(funding);
        chain.add(close);
        start();
        Block forgotten = chain.drop();
        watchFunding();
        told.expectNoMessage(A_WHILE);
        chain.add(close);
        watchFunding();
        expectSpent(close, forgotten.height());
    }

    /** While its machine is off each call takes its time to fail: one that waits behind many is put when it is back. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norForNeverThereWhenThatHappensDuringTheSearch(boolean crashes) throws Exception {
        chain.add(funding);
        Block spent = chain.add(close);
        chain.add();
        start();
        CompletableFuture<Void> search = chain.holdBlocks();
        watchFunding();
        told.awaitAssert(Duration.ofSeconds(60), () -> assertThat(chain.blocksFetched()).isPositive());
        if (crashes) {
            chain.drop();
            chain.drop();
        }
        search.complete(null);
        if (crashes) {
            told.expectNoMessage(A_WHILE);
            chain.add(close);
            chain.add();
            watchFunding();
        }
        expectSpent(close, spent.height());
    }

    /** What has taken it may show a preimage. */
    @Test
    void norIsAnOutputOfAClose() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        chain.add(claim);
        start();
        Block forgotten = chain.drop();
        watchSpent(seen, close.outPoint(0));
        told.expectNoMessage(A_WHILE);
        chain.add(claim);
        watchSpent(seen, close.outPoint(0));
        expectSpent(claim, forgotten.height());
        expectCaughtUp();
    }
}
