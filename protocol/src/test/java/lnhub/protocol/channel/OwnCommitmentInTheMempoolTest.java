package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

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
        Journal journal = chained.pair.alice.journal;
        chained.pair.disconnect();
        long kept = journal.size();
        chained.alice.tell(new Command.ForceClose("test"));
        Bytes published = ((OnChain) chained.alice.end.state()).transaction().orElseThrow();
        while (journal.size() > kept) {
            journal.forgetLast();
        }
        chained.alice.restart();
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, published));

        chained.pair.connect();
        chained.pair.exchange();
        chained.pair.pay(chained.pair.bob, 1, 1_000_000, 1_060);
        chained.pair.exchange();
        chained.mine(200);

        assertThat(chained.gainedSat(chained.alice))
                .as("what the hub has got; the peer has %d sat", chained.gainedSat(chained.bob))
                .isGreaterThan(ChainedPair.CAPACITY_SAT / 2 - 100_000);
    }
}
