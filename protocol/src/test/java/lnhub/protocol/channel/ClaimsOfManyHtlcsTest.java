package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One transaction takes hundreds of HTLCs, and a channel is told of each by itself. After each it claimed the rest
 * again: signed, written to the journal and published in vain, and with coins that other channels needed.
 */
@Tag("ci")
class ClaimsOfManyHtlcsTest {
    private static final int HEIGHT = 1_000;
    private static final int HTLCS = 30;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));

    @BeforeEach
    void payMany() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 20_000_000, HEIGHT + 60);
        }
        chained.pair.exchange();
    }

    private static long claims(ChainEnd end) {
        return end.end.journal.records().stream().flatMap(record -> record.events().stream())
                .filter(Event.ClaimPublished.class::isInstance).count();
    }

    @Test
    void whatACheaterLosesTogetherIsClaimedOnce() {
        Rogue bob = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        bob.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(chained.pair.alice, HTLCS + 1, 20_000_000, HEIGHT + 60);
        chained.pair.exchange();
        Bytes revoked = bob.kept().getFirst().transaction();
        chained.bob.publish(List.of(revoked));
        chained.bob.mute = true;
        chained.mine(1);
        long claims = claims(chained.alice);
        chained.mine(2);
        assertThat(claims(chained.alice)).isEqualTo(claims);
        assertThat(((OnChain) chained.alice.end.state()).facts().taken()).hasSizeGreaterThan(HTLCS);
    }

    /** The mempool shows one transaction of the cheater's that takes them all, input by input. */
    @Test
    void whatACheaterTakesTogetherIsFoughtForOnce() {
        Rogue bob = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        bob.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(chained.pair.alice, HTLCS + 1, 20_000_000, HEIGHT + 60);
        chained.pair.exchange();
        Rogue.Kept revoked = bob.kept().getFirst();
        chained.bob.publish(List.of(revoked.transaction()));
        chained.bob.mute = true;
        chained.mine(1);
        bob.earnOnce(chained.ledger, chained.book);
        ChainTransaction together = bob.claims(revoked, chained.ledger.height(), chained.ledger.height(), chained.book,
                        htlc -> chained.pair.preimage(htlc.paymentHash())).stream().map(ChainTransaction::parse)
                .filter(claim -> claim.inputs().size() > HTLCS).findFirst().orElseThrow();
        long published = together.inputs().stream().map(ChainTransaction.Input::outPoint)
                .filter(output -> output.txid().equals(revoked.commitment().txid()))
                .map(output -> chained.alice.end.tell(new Command.OutputSpentUnconfirmed(output, together.raw())))
                .flatMap(decision -> decision.effects().stream())
                .filter(effect -> effect instanceof Effect.PublishClaim || effect instanceof Effect.PublishClaimAgain)
                .count();
        assertThat(published).as("transactions for %d outputs", HTLCS).isBetween((long) HTLCS, HTLCS + 5L);
    }

    /** The mempool has something else that takes one of them, and therefore not what takes all. */
    @Test
    void whoKeepsOneHtlcFromBeingTakenBackDoesNotKeepTheOthers() {
        chained.bob.end.node.feeratePerKw = 1_000;
        chained.alice.end.node.feeratePerKw = 5_000;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(HEIGHT + 60 - chained.ledger.height());
        OnChain state = (OnChain) chained.alice.end.state();
        OutPoint pinned = state.claims().stream().filter(claim -> claim.outputs().size() == HTLCS).findFirst()
                .orElseThrow().outputs().getLast();
        Bytes pin = chained.book.spending(new FeeInput(pinned, 20_000, 0), chained.bob.end.node);
        chained.alice.tell(new Command.OutputSpentUnconfirmed(pinned, pin));
        assertThat(((OnChain) chained.alice.end.state()).claims()).as("with that of her balance").hasSize(3)
                .anyMatch(claim -> claim.outputs().equals(List.of(pinned)))
                .anyMatch(claim -> claim.outputs().size() == HTLCS - 1 && !claim.spends(pinned));
    }

    /** For 240 that were 28,920 calls, and no more than 10,000 of all channels may wait for bitcoind. */
    @Test
    void whatABlockHasOneByOneIsNotPublishedAgainAfterEach() {
        chained.pair.disconnect();
        chained.mine(45);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        tellPreimages();
        List<Effect> effects = new ArrayList<>();
        chained.bob.listener = effects::add;

        assertThat(chained.mine(1)).as("each is due, and goes alone").hasSizeGreaterThanOrEqualTo(HTLCS);

        assertThat(effects.stream().filter(Effect.PublishClaimAgain.class::isInstance).count()).isZero();
    }

    /** After an outage the next peers tell all their preimages at once. */
    @Test
    void preimagesThatComeOneByOneDoNotHaveTheOtherClaimsPublishedAgain() {
        chained.pair.disconnect();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        List<Effect> effects = new ArrayList<>();
        chained.bob.listener = effects::add;

        tellPreimages();

        assertThat(effects.stream().filter(Effect.PublishClaim.class::isInstance).count()).isEqualTo(HTLCS);
        assertThat(effects.stream().filter(Effect.PublishClaimAgain.class::isInstance).count()).isZero();
    }

    /** A replacement costs the peer some 200 sat, and only if a block takes the last one. */
    @Test
    void aPeerThatKeepsReplacingHisClaimHasOnlyOursForThatHtlcPublishedAgain() {
        chained.pair.disconnect();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        chained.bob.mute = true;
        chained.alice.mute = true;
        chained.mine(60);
        tellPreimages();
        OutPoint raced = ((OnChain) chained.bob.end.state()).claims().getLast().outputs().getFirst();

        for (int turn = 1; turn <= 3; turn++) {
            Bytes rival = chained.rival(chained.alice, List.of(raced), 50_000, 5_000 + turn * 300);
            assertThat(chained.bob.end.tell(new Command.OutputSpentUnconfirmed(raced, rival)).effects().stream()
                    .filter(Effect.PublishClaimAgain.class::isInstance).count()).isOne();
        }
    }

    @Test
    void oneCoinPaysForHtlcsThatAreClaimedTogether() {
        tellPreimages();
        close();
        takesAllWithOneCoin();
    }

    /** The planted fault: the channel comes to each HTLC only when it has made the claim for the one before. */
    @Test
    void whoClaimsEachByItselfIsNoticed() {
        chained.bob.earn(HTLCS);
        close();
        tellPreimages();

        assertThat(claims(chained.bob)).as("what is planted").isEqualTo(HTLCS);
        assertThatThrownBy(this::takesAllWithOneCoin).isInstanceOf(AssertionError.class)
                .hasMessageContaining("claims that keep coins");
    }

    private void tellPreimages() {
        for (int i = 0; i < HTLCS; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)),
                    Optional.empty()));
        }
    }

    private void close() {
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
    }

    private void takesAllWithOneCoin() {
        assertThat(chained.bob.keptForFees()).as("claims that keep coins").hasSize(1);
        chained.mine(1);
        assertThat(claims(chained.bob)).isEqualTo(1);
        assertThat(chained.book.refusals).isEmpty();
        chained.mineUntilClosed(chained.bob, 40);
        assertThat(chained.gainedSat(chained.bob)).as("fees of its commitment are the funder's")
                .isEqualTo(ChainedPair.CAPACITY_SAT / 2 + HTLCS * 20_000);
    }
}
