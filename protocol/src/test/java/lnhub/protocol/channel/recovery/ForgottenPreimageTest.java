package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The database of the hub, Bob, knows the commitment that has ended the channel, but not the preimage of an HTLC in it.
 * Only the mempool still has that, in the hub's own HTLC-success, and fees have risen.
 */
class ForgottenPreimageTest {
    private static final int EXPIRY = 1_060;
    private static final long HTLC_SAT = 1_000_000;
    private static final Settlement CANCELED = new Settlement.Rejected(
            new FailureMessage.IncorrectOrUnknownPaymentDetails(HTLC_SAT * 1000, 1_000).encode());
    private final SimLedger ledger = new SimLedger(1_000);

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void whatOurOwnClaimShowsIsClaimed(boolean lost, boolean peerIsAway) {
        isClaimed(lost, peerIsAway, false, false);
    }

    /** A hold invoice that has forgotten its preimage cancels itself at once: too few blocks are left. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alsoWhereItsPayeeGivesItUp(boolean beforeTheMempoolIsRead) {
        isClaimed(true, false, true, beforeTheMempoolIsRead);
    }

    private void isClaimed(boolean lost, boolean peerIsAway, boolean canceled, boolean first) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        End now = chained.bob.end;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(30);
        Journal older = now.journal.copy(now.node);
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        var htlc = ((OnChain) now.state()).claims().getLast().outputs().getFirst();
        var success = ledger.waitingSpends(List.of(htlc)).getFirst();
        ledger.fullBelowPerKw = 10_000;
        chained.ends().forEach(end -> end.end.node.feeratePerKw = 12_000);
        chained.alice.mute = peerIsAway;
        if (lost) {
            chained.bob = new ChainEnd(new End(now.node, older, chained.pair.alice.node), ledger, chained.book);
        }
        long beforeSat = chained.gainedSat(chained.bob);
        chained.bob.earn(5);
        long earnedSat = chained.gainedSat(chained.bob) - beforeSat;
        chained.bob.payee = deliver -> Optional.of(CANCELED).filter(answer -> first);
        chained.bob.restart();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(htlc, success.raw()));
        if (canceled) {
            chained.bob.tell(new Command.Settle(0, CANCELED, Optional.empty()));
        }

        chained.mine(EXPIRY + 20 - ledger.height());
        ledger.fullBelowPerKw = 0;
        chained.mine(60);

        assertThat(chained.bob.end.state()).isInstanceOf(Closed.class);
        assertThat(chained.gainedSat(chained.bob) - earnedSat).as("HTLC taken by our first claim: %s",
                chained.book.spends(Set.of(htlc)).get(htlc).transaction().txid().equals(success.txid()))
                .isEqualTo(ChainedPair.CAPACITY_SAT / 2 + HTLC_SAT);
    }
}
