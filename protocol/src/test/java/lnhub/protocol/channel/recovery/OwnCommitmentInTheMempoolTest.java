package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * The hub, Alice, has published her commitment, and the standby that takes over lacks just the record of that. A
 * synchronous one can: a primary that starts again shows commits that were still waiting for it. The peer has heard
 * nothing and finds her numbers right, so only the mempool says that this commitment must never be revoked.
 */
class OwnCommitmentInTheMempoolTest {
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);

    @Test
    void whoSeesItThereDoesNotRevokeIt() {
        publishesAndForgets(chained.alice);

        chained.pair.connect();
        chained.pair.exchange();
        chained.pair.pay(chained.pair.bob, 1, 1_000_000, 1_060);
        chained.pair.exchange();

        getsItsHalf(chained.alice);
    }

    /** Here Bob is the hub, and Alice has stalled a mutual close. A fee rate is still signed for while it is. */
    @Test
    void norWhileAMutualCloseIsNegotiated() {
        Pair pair = chained.pair;
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.empty()));
        pair.deliver(pair.alice);
        assertThat(pair.bob.state()).isInstanceOf(NegotiatingClose.class);
        publishesAndForgets(chained.bob);

        pair.connect();
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        pair.bob.wire.clear();
        pair.alice.propose(new Update.Fee(pair.alice.commitments().feeratePerKw() + 1));
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }
        pair.disconnect();

        getsItsHalf(chained.bob);
    }

    private void publishesAndForgets(ChainEnd hub) {
        Journal journal = hub.end.journal;
        chained.pair.disconnect();
        long kept = journal.size();
        hub.tell(new Command.ForceClose("test"));
        Bytes published = ((OnChain) hub.end.state()).transaction().orElseThrow();
        while (journal.size() > kept) {
            journal.forgetLast();
        }
        hub.restart();
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, published));
    }

    private void getsItsHalf(ChainEnd hub) {
        chained.mine(200);
        assertThat(chained.gainedSat(hub))
                .as("what the hub has got; the peer has %d sat", chained.gainedSat(chained.peerOf(hub)))
                .isGreaterThan(ChainedPair.CAPACITY_SAT / 2 - 100_000);
    }
}
