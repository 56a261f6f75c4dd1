package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A peer whose money is all in an HTLC that the hub has paid on keeps a revoked commitment in the mempools: no block
 * takes it, since it is of a cheaper day, and a heavy child makes it dear to outbid. The hub's own commitment pays what
 * is held for enough; but until it is in a block the HTLC cannot be claimed, and once it has expired the peer has it.
 * The hub is Bob.
 */
class RevokedRivalTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int FEERATE = 4_000;
    private static final long PIN_SAT = 20_000;
    private static final long HTLC_SAT = 4_000_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private ChainedPair chained;

    /** The hub had nothing in that one, and so no anchor. @param told whether it hears what the mempool has */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsNoHtlcFromBeingClaimed(boolean told) {
        Bytes revoked = payAndPin(0, 1);
        if (told) {
            chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, revoked));
        }
        chained.mine(EXPIRY - ledger.height());
        assertThat(takenSat()).as("what the hub has when the HTLC expires; refused: %s", chained.book.refused())
                .isGreaterThanOrEqualTo(HTLC_SAT);
    }

    /**
     * The coin of a child that was refused has paid for something else, and a restart forgets the refusal.
     *
     * @param told whether the hub then hears of the revoked one, or believes that the mempool has its own
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isOutbidAlsoWithAnotherCoinAfterARestart(boolean told) {
        Bytes revoked = payAndPin(0, 1);
        while (!(chained.bob.end.state() instanceof OnChain state) || state.claims().isEmpty()) {
            chained.mine(1);
        }
        chained.bob.pay(state.claims().getFirst().coins().getFirst());
        chained.bob.restart();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding,
                told ? revoked : state.transaction().orElseThrow()));
        chained.mine(EXPIRY - ledger.height());

        assertThat(takenSat()).as("when the HTLC expires").isGreaterThanOrEqualTo(HTLC_SAT);
    }

    /** Then bitcoind lets no commitment with a child take its place: but it can be brought into a block itself. */
    @Test
    void withSeveralChildrenItIsPaidForAndPunished() {
        Bytes revoked = payAndPin(ChainedPair.CAPACITY_SAT / 2, 2);
        chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, revoked));
        chained.mine(EXPIRY - ledger.height());
        assertThat(chained.spender()).as("refused: %s", chained.book.refused())
                .hasValue(ChainTransaction.parse(revoked));
        chained.mineUntilClosed(chained.bob, 20);
        assertThat(chained.gainedSat(chained.bob)).isGreaterThan(ChainedPair.CAPACITY_SAT / 2 + HTLC_SAT);
    }

    /** So can the first commitment of a channel that the peer has opened, though it has no anchor of the hub's. */
    @Test
    void soItIsWhereTheHubHadNothingInIt() {
        Bytes revoked = payAndPin(0, 2);
        chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, revoked));
        chained.mine(EXPIRY - ledger.height());

        assertThat(chained.spender()).as("when the HTLC expires; refused: %s", chained.book.refused())
                .hasValue(ChainTransaction.parse(revoked));
        chained.mineUntilClosed(chained.bob, 20);
        assertThat(chained.gainedSat(chained.bob)).isGreaterThan(ChainedPair.CAPACITY_SAT * 99 / 100);
        assertThat(chained.bob.keptForFees()).isEmpty();
    }

    /** The process dies before it hears that a coin is kept; then a block has the revoked commitment by itself. */
    @Test
    void keepsNoCoinOnceItIsInABlock() {
        Bytes revoked = payAndPin(ChainedPair.CAPACITY_SAT / 2, 1);
        chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, revoked));
        chained.bob.deafToWallet = true;
        chained.bob.tell(new Command.ForceClose("test"));
        assertThat(chained.bob.keptForFees()).hasSize(1);
        chained.bob.restart();
        ledger.fullBelowPerKw = 0;
        chained.mine(1);
        assertThat(chained.spender()).hasValue(ChainTransaction.parse(revoked));
        assertThat(chained.bob.keptForFees()).isEmpty();
    }

    /** What blocks have given the hub of the commitment that is in one. */
    private long takenSat() {
        return chained.spender().map(commitment -> commitment.outputs().stream().mapToLong(output ->
                chained.book.spentSat(chained.bob.end.node, commitment, output.amountSat())).max().orElseThrow())
                .orElse(0L);
    }

    /** @return the revoked commitment, which is in the mempool */
    private Bytes payAndPin(long hubSat, int children) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(8, 200_000, true),
                ChannelPolicy.DEFAULT, hubSat);
        Rogue alice = new Rogue(chained.pair.alice.node, chained.pair.alice.ref);
        alice.keep(chained.pair.alice.ref, chained.pair.alice.state());
        chained.ends().forEach(end -> end.end.node.feeratePerKw = FEERATE);
        chained.pair.alice.tell(new Command.ChangeFeerate(FEERATE));
        chained.pair.exchange();
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        chained.alice.mute = true;
        ledger.pin(Set.of(chained.burden(chained.alice, alice.kept().getFirst(), PIN_SAT, children)));
        ledger.fullBelowPerKw = FEERATE * 3 / 4;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        return alice.kept().getFirst().transaction();
    }
}
