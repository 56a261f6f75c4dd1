package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.closing.LegacyClose;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How other implementations set and bound the fee rates of commitments: no healthy channel ends for it. */
@Tag("proof")
class PeerFeeratesTest {
    private final Pair pair = Pair.open();

    static UpdateFee fee(Pair of, int feeratePerKw) {
        return new UpdateFee(of.bob.commitments().params().channelId(), feeratePerKw, TlvStream.EMPTY);
    }

    /** As lnd does: it counts neither a reserve nor what others call too much. */
    private static void lowersOrRaises(Pair of, int feeratePerKw) {
        of.alice.entity.link = of.alice.entity.link.proposing(new Update.Fee(feeratePerKw));
        of.bob.receive(fee(of, feeratePerKw));
        of.alice.sign();
        of.exchange();
    }

    @Test
    void lndLowersTheRateThoughItHasLessThanItsReserve() {
        Pair poor = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 1000 - 4_000_000);
        lowersOrRaises(poor, 253);
        assertThat(poor.bob.commitments().feeratePerKw()).isEqualTo(253);
        assertThat(poor.bob.sent(Warning.class)).isEmpty();
    }

    /** Nothing could be added to it: the HTLCs in it would be the peer's. */
    @Test
    void withoutAnchorsARateBelowTheMempoolsMinimumIsNoneToLiveWith() {
        Pair old = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        old.bob.node.mempoolMinimum = 500;
        lowersOrRaises(old, 600);
        assertThat(old.bob.state()).isInstanceOf(Normal.class);
        lowersOrRaises(old, 400);
        assertThat(old.bob.state()).isInstanceOf(OnChain.class);
    }

    /** There is nothing to be gained: what we would publish is the old commitment, which pays too little as well. */
    @Test
    void aRateThatIsTooLowAnywayMayFallFurther() {
        Pair old = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        old.bob.node.mempoolMinimum = 2_000;
        lowersOrRaises(old, 900);
        assertThat(old.bob.state()).isInstanceOf(Normal.class);
        assertThat(old.bob.commitments().feeratePerKw()).isEqualTo(900);
    }

    /** A commitment without outputs cannot be built, neither to check it nor to sign it. */
    @ParameterizedTest
    @ValueSource(ints = {889_092, 888_800, -1, Integer.MIN_VALUE})
    void aRateThatLeavesNoOutputClosesTheChannel(int feeratePerKw) {
        Pair ours = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        ours.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", Long.MAX_VALUE);
        ours.bob.receive(fee(ours, feeratePerKw));
        Expect.fails(ours.bob, new CommitmentSigned(ours.bob.commitments().params().channelId(),
                Signature.wrap(new byte[Signature.SIZE]), List.of(), TlvStream.EMPTY), "cannot pay");
    }

    @Test
    void anEstimatorHasAGlitch() {
        pair.bob.node.policy = FeeExposureTest.USUAL;
        lowersOrRaises(pair, 150_000);
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(150_000);
        lowersOrRaises(pair, 1_000);
        Expect.healthy(pair);
    }

    @Test
    void whatTheFunderCannotPayClosesThisChannelAtTheOldRate() {
        Pair poor = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 1000 - 20_000_000);
        lowersOrRaises(poor, 30_000);
        assertThat(poor.bob.state()).isInstanceOfSatisfying(OnChain.class, closed ->
                assertThat(closed.funded().commitments().feeratePerKw()).isEqualTo(1_000));
        assertThat(poor.bob.wantsDisconnect).as("the other channels go on").isFalse();
    }

    /** 500,000 satoshi of fees and dust: the HTLC that goes beyond is answered with "internal error", for ever. */
    @ParameterizedTest
    @ValueSource(ints = {25_000, 100_000})
    void lndBoundsWhatFeesAndDustSumUpTo(int feeratePerKw) {
        Pair dear = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 5_000_000_000L);
        dear.hold = true;
        dear.checksTransactions = false;
        // Our own limit on small HTLCs, as reference.conf has it, is as high.
        dear.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 500_000_000L);
        dear.bob.node.policy = dear.alice.node.policy;
        dear.alice.tell(new Command.ChangeFeerate(feeratePerKw));
        dear.exchange();
        assertThat(dear.alice.commitments().feeratePerKw()).isEqualTo(feeratePerKw);
        for (int payment = 1; payment <= 120; payment++) {
            dear.pay(payment % 2 == 0 ? dear.alice : dear.bob, payment, 1_000_000);
            dear.exchange();
        }
        // (500,000 - 1.124 f) / (0.172 f), with f in satoshi per 1000 weight units
        int most = (int) ((500_000 - 1.124 * feeratePerKw) / (0.172 * feeratePerKw));
        int there = dear.alice.commitments().offered().size() + dear.alice.commitments().received().size();
        assertThat(there).isEqualTo(most);
    }

    @Test
    void lndTakesFrightAtAnUpdateFeeToo() {
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 5_000_000_000L);
        pair.hold = true;
        for (int payment = 1; payment <= 40; payment++) {
            pair.pay(pair.bob, payment, 1_000_000);
        }
        pair.exchange();
        assertThat(pair.alice.tell(new Command.ChangeFeerate(70_000)).effects()).isEmpty();
        assertThat(pair.alice.tell(new Command.ChangeFeerate(50_000)).effects()).isNotEmpty();
    }

    /** Bob, the hub, forwards 40 HTLCs of 60,000 sat to Alice, the funder, who then raises the fee rate. */
    @Test
    void aFeerateDoesNotTurnForwardedMoneyIntoDust() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, new SimLedger(TestNode.HEIGHT));
        chained.pair.hold = true;
        for (int i = 1; i <= 40; i++) {
            chained.pair.pay(chained.pair.bob, i, 60_000_000, TestNode.HEIGHT + 60);
        }
        chained.pair.exchange();
        chained.pair.alice.propose(new Update.Fee(100_000));
        chained.pair.exchange();
        assertThat(chained.pair.bob.sent(Warning.class)).isNotEmpty();
        assertThat(chained.pair.bob.commitments().feeratePerKw()).isLessThan(100_000);
        chained.alice.tell(new Command.ForceClose("attack"));
        chained.mine(120);
        long gained = chained.gainedSat(chained.bob) - ChainedPair.CAPACITY_SAT / 2;
        assertThat(gained).as("what the hub has gained, at worst all that may be dust; the commitment's fee is %d sat",
                chained.commitmentFeeSat()).isGreaterThanOrEqualTo(-ChannelPolicy.DEFAULT.maxDustExposureMsat() / 1000);
    }

    /** Whoever raised it could not know of them. */
    @Test
    void aRateThatMakesDustOfHtlcsWhichCrossItIsTaken() {
        Pair old = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);
        old.hold = true;
        for (int payment = 1; payment <= 10; payment++) {
            old.pay(old.bob, payment, 10_000_000);
        }
        old.bob.sign();
        old.alice.tell(new Command.ChangeFeerate(20_000));
        old.alice.sign();
        old.exchange();
        assertThat(old.bob.state()).isInstanceOf(Normal.class);
        assertThat(old.bob.commitments().feeratePerKw()).isEqualTo(20_000);
    }

    /** Its update_fee waits for our revocation, and our HTLCs come in between: it cannot take it back, as we would. */
    @Test
    void eclairRaisesTheRateWhileWeOfferMoreThanItCanPayFor() {
        Pair poor = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 1000 - 50_000_000);
        poor.bob.node.policy = FeeExposureTest.USUAL;
        poor.hold = true;
        poor.pay(poor.alice, 1, 1_000_000);
        poor.alice.sign();
        for (int payment = 2; payment <= 60; payment++) {
            poor.pay(poor.bob, payment, 1_000_000);
        }
        poor.bob.sign();
        poor.alice.propose(new Update.Fee(10_000));
        poor.deliver(poor.alice);
        poor.deliver(poor.alice);
        while (!poor.bob.wire.isEmpty()) {
            poor.deliver(poor.bob);
        }
        poor.alice.wire.removeIf(bytes -> End.decode(bytes) instanceof UpdateFee fee && fee.feeratePerKw() == 1_001);
        poor.alice.entity.link = poor.alice.entity.link.signed().proposing(new Update.Fee(10_000));
        poor.exchange();
        assertThat(poor.bob.state()).isInstanceOf(Normal.class);
        assertThat(poor.bob.commitments().feeratePerKw()).isEqualTo(10_000);
    }

    // --- while the channel closes ---

    /** A block changes the rates of all its channels, also where it has just asked to close. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eclairChangesTheRateBeforeItHasOurShutdown(boolean cut) {
        pair.alice.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        assertThat(pair.bob.sent(Shutdown.class)).hasSize(1);
        if (cut) {
            pair.reconnect();
        }
        pair.exchange();
        assertThat(pair.bob.wantsDisconnect).isFalse();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
    }

    /** It takes our shutdown for the end of all changes, and cannot read the signature that still follows. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void coreLightningChangesTheRateAndAsksToCloseInOneBreath(boolean weAskToo) {
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.alice.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        if (weAskToo) {
            pair.bob.tell(new Command.Close());
        }
        pair.deliver(pair.alice);
        assertThat(pair.bob.sent(Shutdown.class)).isEmpty();
        pair.bob.sign();
        assertThat(pair.bob.sent.reversed().stream().limit(2)).satisfiesExactly(
                last -> assertThat(last).isInstanceOf(Shutdown.class),
                before -> assertThat(before).isInstanceOf(CommitmentSigned.class));
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
    }

    /** Nor does it wait for that signature. What both own does not depend on it. */
    @Test
    void coreLightningNegotiatesBeforeItsRateIsSettled() {
        pair.bob.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        pair.deliver(pair.alice);
        pair.bob.sign();
        Decision begun = new LegacyClose(((Live) pair.alice.state()).funded())
                .begin(pair.alice.entity.link, pair.alice.node.context(pair.alice.ref));
        pair.bob.receive(pair.alice.node.signer(pair.alice.ref)
                .sign((Unsigned.ToPeer) ((Effect.SignBinding) begun.effects().getFirst()).unsigned()));
        assertThat(pair.bob.wantsDisconnect).isFalse();
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
        pair.disconnect();
        pair.connect();
        pair.deliver(pair.alice);
        assertThat(pair.bob.sent(CommitmentSigned.class)).as("it would part from us for another one").hasSize(1);
    }

    /** With its shutdown it stops signing, also what has crossed it, and waits for our closing fee. */
    @Test
    void coreLightningNeverSignsARateThatHasCrossedItsShutdown() {
        pair.alice.tell(new Command.ChangeFeerate(2_000));
        pair.alice.sign();
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        assertThat(pair.alice.commitments().remote().awaitingRevocation()).isFalse();
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent(ClosingSigned.class)).as("others sign a moment later").isEmpty();
        pair.alice.node.nowMs += 20_000;
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent(ClosingSigned.class)).hasSize(1);
        pair.bob.sign();
        pair.deliver(pair.bob);
        assertThat(pair.alice.wantsDisconnect).as("it may come all the same").isFalse();
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
    }

    /** The fundee's database was silent for two minutes: it signs while the funder negotiates, but not high enough. */
    @Test
    void aSignatureThatCrossesTheNegotiationWithoutItCutsNobodyOff() {
        pair.alice.tell(new Command.ChangeFeerate(2_000));
        pair.alice.sign();
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        pair.alice.tell(new Command.PayDebts());
        pair.alice.node.nowMs += 120_000;
        pair.alice.tell(new Command.PayDebts());
        pair.bob.node.mempoolMinimum = 3_000;
        pair.bob.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        assertThat(pair.bob.state()).isInstanceOf(NegotiatingClose.class);
        pair.exchange();
        assertThat(pair.bob.wantsDisconnect).isFalse();
        pair.alice.node.mempoolMinimum = 3_000;
        pair.reconnect();
        assertThat(pair.bob.wantsDisconnect).isFalse();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
    }
}
