package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a channel that ends on chain pays to have its outputs, and with whose coins. Alice is the funder. */
class ClaimFeesTest {
    private static final int HEIGHT = 1_000;
    private static final long HALF_SAT = ChainedPair.CAPACITY_SAT / 2;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    private ChainedPair open(CommitmentFormat format) {
        return ChainedPair.open(format, ledger);
    }

    /** What does not confirm is replaced, once per block at most, and pays more each time, most at the deadline. */
    @ParameterizedTest
    @EnumSource
    void claimsPayMoreTheNearerTheirDeadline(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 50);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(2);
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        List<Long> feesSat = new ArrayList<>();
        while (ledger.height() < HEIGHT + 50) {
            ledger.crash();
            chained.mine(1);
            feesSat.add(((OnChain) chained.bob.end.state()).claims().stream()
                    .filter(claim -> claim.feeSat() > 0).mapToLong(PublishedClaim::feeSat).max().orElse(0));
        }
        assertThat(feesSat).isSorted();
        assertThat(feesSat.getFirst()).isLessThan(2_000);
        assertThat(feesSat.getLast()).isBetween(40_000L, 50_000L);
    }

    /** The preimage comes when the peer may take the HTLC back in any block: half of it would buy any block. */
    @ParameterizedTest
    @EnumSource
    void whoeverRacesForAnHtlcBidsMoreThanIsUsual(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 1_000_000_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        chained.mine(35);
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        assertThat(((OnChain) chained.bob.end.state()).claims()).anySatisfy(claim ->
                assertThat(claim.feeSat()).isBetween(5_000L, 100_000L));
    }

    /**
     * While the mempool asks for more than the budget allows, a claim would be refused, and published again until fees
     * have fallen: it would then still pay all of the budget.
     */
    @ParameterizedTest
    @EnumSource
    void aFeeThatNoMempoolWouldTakeIsNotKeptForLater(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.alice.end.node.mempoolMinimum = 8_000_000;
        chained.mine(31);
        assertThat(((OnChain) chained.alice.end.state()).claims()).isEmpty();
        chained.alice.end.node.mempoolMinimum = 253;
        chained.mineUntilClosed(chained.alice, 40);
        assertThat(chained.book.feesSat(chained.pair.alice.node)).isLessThan(3_000);
        assertThat(chained.gainedSat(chained.alice)).isEqualTo(HALF_SAT - chained.commitmentFeeSat());
    }

    /** Its HTLC comes back when fees are as high as they ever were: nobody else can take it, and fees will fall. */
    @Test
    void aSpikeDoesNotEatWhatCanWait() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(35);
        long beforeSat = chained.book.feesSat(chained.pair.alice.node);
        chained.alice.end.node.feeratePerKw = 125_000;
        chained.mineUntilClosed(chained.alice, 60);
        assertThat(chained.book.feesSat(chained.pair.alice.node) - beforeSat).isBetween(1L, 100_000L / 20);
    }

    /** Nobody ever pays for taking so little: two weeks after it has expired the channel ends without it. */
    @Test
    void htlcsThatCannotPayForThemselvesDoNotKeepTheChannelForEver() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 400_000, HEIGHT + 30);
        chained.pair.pay(chained.pair.bob, 2, 400_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.ends().forEach(end -> end.tell(new Command.Settle(
                0, new Settlement.Fulfilled(Onions.preimage(end == chained.alice ? 2 : 1)), Optional.empty())));
        chained.mine(40);
        assertThat(chained.ends()).allMatch(end -> end.end.state() instanceof OnChain);
        int late = HEIGHT + 30 + 2_016;
        chained.ends().forEach(end -> end.block(late, ledger.hash(ledger.height()), List.of()));
        assertThat(chained.ends()).allMatch(end -> end.end.state() instanceof Closed)
                .allMatch(end -> end.outcomes.size() == 1 && end.keptForFees().isEmpty());
    }

    /** Claims of HTLCs that do not confirm together, since somebody pins them, are made one by one in time. */
    @ParameterizedTest
    @EnumSource
    void claimsThatAreBlockedTogetherAreMadeOneByOne(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        for (int payment = 1; payment <= 4; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 100_000_000, HEIGHT + 60);
        }
        chained.pair.exchange();
        for (int payment = 1; payment <= 4; payment++) {
            chained.bob.tell(new Command.Settle(payment - 1, new Settlement.Fulfilled(Onions.preimage(payment)),
                    Optional.empty()));
        }
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        List<Integer> together = new ArrayList<>();
        while (ledger.height() < HEIGHT + 58) {
            ledger.crash();
            chained.mine(1);
            together.add(((OnChain) chained.bob.end.state()).claims().stream()
                    .mapToInt(claim -> claim.outputs().size()).max().orElse(0));
        }
        assertThat(together.getFirst()).isEqualTo(4);
        assertThat(together.getLast()).isEqualTo(1);
        chained.mineUntilClosed(chained.bob, 20);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(HALF_SAT + 400_000);
    }

    /** A cheater's claim of one HTLC is in the mempool, which then refuses whatever takes that one with others. */
    @Test
    void whoTakesOneOutputHoldsUpNoOthers() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.pair.hold = true;
        for (int payment = 1; payment <= 4; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 100_000_000, HEIGHT + 60);
        }
        chained.pair.exchange();
        Rogue bob = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        bob.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(chained.pair.alice, 5, 100_000_000, HEIGHT + 60);
        chained.pair.exchange();
        Bytes revoked = bob.kept().getFirst().transaction();
        chained.bob.publish(List.of(revoked));
        chained.bob.mute = true;
        chained.mine(1);
        List<OutPoint> together = ((OnChain) chained.alice.end.state()).claims().stream().map(PublishedClaim::outputs)
                .filter(outputs -> outputs.size() > 1).findFirst().orElseThrow();
        assertThat(together).as("the HTLCs").hasSize(4);
        chained.alice.tell(new Command.OutputSpentUnconfirmed(together.getLast(), revoked));
        assertThat(((OnChain) chained.alice.end.state()).claims()).allMatch(claim -> claim.outputs().size() == 1)
                .flatExtracting(PublishedClaim::outputs).containsAll(together);
    }

    /** Somebody with the wallet's keys spends a coin that pays for a claim: another one is taken. */
    @Test
    void aCoinThatIsSpentElsewhereIsReplaced() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(30);
        FeeInput coin = ((OnChain) chained.alice.end.state()).claims().stream()
                .flatMap(claim -> claim.coins().stream()).findFirst().orElseThrow();
        ledger.crash();
        ledger.publish(List.of(chained.book.spending(coin, chained.pair.alice.node)));
        chained.mine(1);
        chained.mineUntilClosed(chained.alice, 60);
        assertThat(chained.book.refusals).as("what was published with the spent coin").isEmpty();
        assertThat(chained.alice.outcomes).hasSize(1);
    }

    /** The channel closes to somebody else's address: a coin of the wallet's pays a fee, and does not go there. */
    @Test
    void whatIsLeftOfTheWalletsCoinsStaysInTheWallet() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        TestNode alice = chained.pair.alice.node;
        alice.walletScript = Optional.of(alice.coinScript());
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        long beforeSat = chained.book.grossSat(alice, Set.of());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mineUntilClosed(chained.alice, 90);
        assertThat(chained.alice.outcomes).hasSize(1);
        assertThat(chained.book.grossSat(alice, Set.of())).isGreaterThanOrEqualTo(beforeSat);
    }
}
