package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The HTLCs of a revoked commitment go to their store in two chunks. The write of the first fails, that of the second
 * does not. Later the peer spends all that he has, and publishes that commitment. The hub is Bob.
 */
class RevokedStoreThatFailsTest {
    private static final int HEIGHT = 1_000;
    private static final int HTLCS = 2 * RevokedQueue.CHUNK;
    private static final long HTLC_SAT = 70_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT, 0);
    private final Pair pair = chained.pair;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void thePenaltyTakesEveryHtlc(int failedWrites) {
        Rogue.Kept revoked = fullAndRevoked();
        chained.bob.failingStores = failedWrites;
        chained.bob.react();
        chained.bob.tell(new Command.PayDebts());
        pair.hold = false;
        pair.pay(pair.alice, HTLCS + 1, HTLCS * HTLC_SAT * 1000);
        pair.exchange();
        long ownSat = pair.bob.commitments().localMsat() / 1000;
        assertThat(ownSat).isEqualTo(HTLCS * HTLC_SAT);

        chained.alice.publish(List.of(revoked.transaction()));
        chained.alice.mute = true;
        chained.mineUntilClosed(chained.bob, 30);
        assertThat(chained.gainedSat(chained.bob)).as("alerts: %s", chained.bob.alerts).isGreaterThan(ownSat);
    }

    private Rogue.Kept fullAndRevoked() {
        pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            pair.pay(pair.alice, 1 + id, HTLC_SAT * 1000, HEIGHT + 100);
        }
        pair.exchange();
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        alice.keep(pair.alice.ref, pair.alice.state());
        for (int id = 0; id < HTLCS; id++) {
            pair.bob.tell(new Command.Settle(id, new Settlement.Rejected(new FailureMessage.PermanentChannelFailure()
                    .encode()), Optional.empty()));
        }
        pair.exchange();
        assertThat(pair.bob.effects(Effect.StoreRevoked.class)).hasSize(2);
        return alice.kept().getFirst();
    }
}
