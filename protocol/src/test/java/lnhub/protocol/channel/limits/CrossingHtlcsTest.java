package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Alice, the hub, has opened the channel. HTLCs of Bob's cross what she sends. lnd closes on chain for a commitment
 * that leaves the funder less than its reserve, and less than before (lnwallet/channel.go, validateCommitmentSanity,
 * called by ReceiveNewCommitment; link.go: LinkFailureForceClose), all versions; Core Lightning's channeld aborts, and
 * again at each connection (channeld.c, handle_peer_commit_sig: assert(can_opener_afford_feerate(...))).
 */
@Tag("ci")
class CrossingHtlcsTest {
    private final Pair pair = Pair.drainable();

    private void requireReserve() {
        Tally signed = Tally.of(pair.bob.commitments(), View.LOCAL, List.of());
        long leftSat = (signed.toOtherMsat() - signed.feesMsat(1, 0)) / 1000;
        assertThat(leftSat).as("what the hub has left in the commitment that it has signed, with %d HTLCs at %d sat/kw",
                signed.untrimmed(), signed.feeratePerKw())
                .isGreaterThanOrEqualTo(pair.bob.commitments().params().local().channelReserveSat());
    }

    private void exchange() {
        while (!pair.alice.wire.isEmpty() || !pair.bob.wire.isEmpty() || pair.alice.signRequested
                || pair.bob.signRequested) {
            pair.step();
            requireReserve();
        }
    }

    /** @param raises whether the hub then proposes a rate: where that would leave no room it keeps the old one */
    private void feesRise(boolean raises) {
        pair.alice.node.feeratePerKw = 2_500;
        Optional<Command.ChangeFeerate> due =
                CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref));
        due.ifPresent(pair.alice::tell);
        assertThat(due.isPresent()).as("whether the hub raises the rate").isEqualTo(raises);
    }

    /** The hub pays all that it can while a signature of its own is not revoked for; Bob pays in so many parts. */
    @ParameterizedTest
    @ValueSource(ints = {9, 10, 16})
    void partsThatCrossAnHtlcThatIsNotSigned(int parts) {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.hold = true;
        pair.pay(pair.alice, 1, 300_000);
        pair.alice.sign();
        Tally next = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        long mostMsat = next.toOtherMsat() - next.feesMsat(2, 2)
                - pair.alice.commitments().params().remote().channelReserveSat() * 1000;
        int before = pair.alice.sent(UpdateAddHtlc.class).size();
        pair.pay(pair.alice, 2, mostMsat);
        assertThat(pair.alice.sent(UpdateAddHtlc.class)).as("the hub thinks that it can").hasSize(before + 1);
        for (int part = 0; part < parts; part++) {
            pair.pay(pair.bob, 100 + part, 1_000_000);
        }
        assertThat(pair.bob.sent(UpdateAddHtlc.class)).hasSize(parts);
        pair.bob.sign();
        exchange();
    }

    /** Eclair judges each update when it comes, whatever follows, and by then counts the HTLCs that had crossed it. */
    @Test
    void aHigherRateIsRepeatedBehindTheFulfilmentThatMayPayForIt() {
        holdOneOfBobs();
        pair.alice.tell(new Command.ChangeFeerate(pair.alice.commitments().feeratePerKw() * 2));
        pair.settle(pair.alice);
        pair.alice.sign();
        pair.disconnect();
        pair.connect();
        pair.deliver(pair.bob);

        assertThat(pair.alice.commitments().unacked()).hasExactlyElementsOfTypes(Update.Fee.class, Update.Remove.class);
        assertThat(pair.alice.wire).extracting(bytes -> End.decode(bytes).type())
                .containsSequence(UpdateFulfillHtlc.TYPE, UpdateFee.TYPE, CommitmentSigned.TYPE);
    }

    private void holdOneOfBobs() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.hold = true;
        pair.pay(pair.bob, 1, 50_000_000);
        pair.exchange();
        pair.hold = false;
    }

    /** The hub's HTLC went out before its revocation for Bob's parts, and would be repeated behind it. */
    @Test
    void noHtlcIsRepeatedThatOnlyAFulfilmentPaysFor() {
        holdOneOfBobs();
        pair.pay(pair.alice, 2, spendableMsat(1));
        pair.settle(pair.alice);
        assertThat(pair.alice.entity.link.proposed()).hasSize(2);

        ldkCrossesAndMissesTheSignature(12);
    }

    @Test
    void noHtlcIsRepeatedThatOnlyALowerRatePaysFor() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.alice.tell(new Command.ChangeFeerate(pair.alice.commitments().feeratePerKw() / 2));
        pair.pay(pair.alice, 1, spendableMsat(1));
        assertThat(pair.alice.entity.link.proposed()).hasSize(2);

        ldkCrossesAndMissesTheSignature(12);
    }

    @Test
    void norOneWhereTheReserveIsShortWithoutIt() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.pay(pair.alice, 1, spendableMsat(2) - 400_000);
        pair.alice.sign();
        pair.pay(pair.alice, 2, 400_000);
        assertThat(pair.alice.sent(UpdateAddHtlc.class)).hasSize(2);

        ldkCrossesAndMissesTheSignature(16);
    }

    /** Here Bob is the hub. With anchors LDK keeps room for one HTLC of his, and closes for one that it cannot pay. */
    @Test
    void norOneThatThePeerWouldHaveToPayFor() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        Tally next = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        pair.payUnchecked(pair.alice, 1, spendableMsat(1) + next.feesMsat(2, 2) - next.feesMsat(1, 2));
        pair.alice.sign();
        pair.pay(pair.bob, 100, 1_000_000);
        pair.pay(pair.bob, 101, 1_000_000);
        pair.bob.sign();
        pair.pay(pair.bob, 102, 1_000_000);
        for (End from : List.of(pair.bob, pair.alice)) {
            while (!from.wire.isEmpty()) {
                pair.deliver(from);
            }
        }
        pair.bob.sign();

        pair.disconnect();
        pair.connect();
        pair.deliver(pair.alice);

        while (!pair.bob.wire.isEmpty()) {
            boolean judged = End.decode(pair.bob.wire.peek()) instanceof UpdateAddHtlc;
            pair.deliver(pair.bob);
            assertThat(!judged || Limits.funderCanPay(pair.alice.commitments(), View.LOCAL_NEXT,
                    pair.alice.entity.link.received(), 0)).as("whether LDK can pay for the repeated HTLC").isTrue();
        }
        pair.exchange();
        assertThat(pair.outcomes).containsKeys(1L, 100L, 101L);
    }

    private long spendableMsat(int htlcs) {
        Tally next = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        return next.toOtherMsat() - next.feesMsat(2, htlcs + 1)
                - pair.alice.commitments().params().remote().channelReserveSat() * 1000;
    }

    private void ldkCrossesAndMissesTheSignature(int parts) {
        for (int part = 0; part < parts; part++) {
            pair.pay(pair.bob, 100 + part, 1_000_000);
        }
        pair.bob.sign();
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
            deliverToLdk("the first time");
        }
        pair.alice.sign();

        pair.disconnect();
        pair.connect();
        pair.deliver(pair.bob);

        deliverToLdk("when it is repeated");
        pair.exchange();
        assertThat(pair.outcomes).containsKey(100L);
    }

    /** It closes on chain otherwise. It counts no unsigned rate, and before 0.2.7 no unsigned fulfilment. */
    private void deliverToLdk(String when) {
        while (!pair.alice.wire.isEmpty()) {
            boolean judged = End.decode(pair.alice.wire.peek()) instanceof UpdateAddHtlc;
            pair.deliver(pair.alice);
            List<Update> counted = pair.bob.entity.link.received().stream()
                    .filter(Update.Add.class::isInstance).toList();
            assertThat(!judged || Limits.funderCanPay(pair.bob.commitments(), View.LOCAL_NEXT, counted, 0))
                    .as("whether the hub can pay for its HTLC %s", when).isTrue();
        }
    }

    /**
     * A raise is signed, and Bob's payment crosses it, in as many parts as lnd makes where the hub has some thousand
     * satoshi left. Where it has nothing it raises no rate, which would leave no room, whatever a week's estimate is.
     */
    @ParameterizedTest
    @CsvSource({"253, 0, 4", "253, 0, 10", "253, 6000, 4", "253, 6000, 16", "2000, 0, 1"})
    void partsThatCrossARaise(int weeklyPerKw, int leftSat, int parts) {
        pair.alice.node.feeratePerKw = 316;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        Tally all = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        pair.pay(pair.alice, 1, all.toOtherMsat() - all.feesMsat(2, 2) - leftSat * 1000L
                - pair.alice.commitments().params().remote().channelReserveSat() * 1000);
        pair.exchange();
        assertThat(pair.outcomes).containsKey(1L);
        pair.hold = true;
        pair.alice.node.weeklyPerKw = weeklyPerKw;
        feesRise(leftSat > 0);
        pair.alice.sign();
        for (int part = 0; part < parts; part++) {
            pair.pay(pair.bob, 100 + part, 1_000_000);
        }
        assertThat(pair.bob.sent(UpdateAddHtlc.class)).hasSize(parts);
        pair.bob.sign();
        exchange();
    }

    /** The room for four HTLCs is reckoned without what the hub has just proposed: one of Bob's is too many. */
    @Test
    void oneThatCrossesARaiseAfterAnHtlcOfOurs() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        Tally all = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        pair.pay(pair.alice, 1, all.toOtherMsat() - 5_000_000
                - pair.alice.commitments().params().remote().channelReserveSat() * 1000);
        pair.exchange();
        assertThat(pair.outcomes).containsKey(1L);
        pair.hold = true;
        pair.pay(pair.alice, 2, 900_000);
        feesRise(true);
        pair.alice.sign();
        pair.pay(pair.bob, 100, 1_000_000);
        pair.bob.sign();
        exchange();
    }

    /** Eclair closes for any rate that we cannot pay when it comes, the old one too; LDK when it is signed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRateIsNotTakenBackByOneThatWeCannotPayEither(boolean htlcIsSigned) {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        int perKw = pair.alice.commitments().feeratePerKw();
        if (htlcIsSigned) {
            pair.pay(pair.alice, 1, spendableMsat(1));
            pair.alice.sign();
            pair.alice.tell(new Command.ChangeFeerate(perKw * 3 / 2));
        } else {
            pair.alice.tell(new Command.ChangeFeerate(perKw * 9 / 10));
            pair.pay(pair.alice, 1, spendableMsat(1));
        }
        for (int part = 0; part < 12; part++) {
            pair.pay(pair.bob, 100 + part, 1_000_000);
        }
        pair.bob.sign();
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }

        while (!pair.alice.wire.isEmpty()) {
            boolean judged = End.decode(pair.alice.wire.peek()) instanceof UpdateFee;
            pair.deliver(pair.alice);
            assertThat(!judged || Limits.funderCanPay(pair.bob.commitments(), View.LOCAL_NEXT,
                    pair.bob.entity.link.received(), 0)).as("whether the hub can pay its rate").isTrue();
        }
        assertThat(pair.alice.wantsDisconnect).isTrue();
        pair.reconnect();
        assertThat(pair.outcomes).containsKey(100L);
    }

    /** A drained channel; fees rise, and Bob pays before he hears of it. */
    @Test
    void anHtlcOfLndsThatCrossesTheRateDoesNotCloseTheChannel() {
        pair.alice.node.feeratePerKw = 316;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.drain(pair.alice);
        pair.hold = true;
        feesRise(false);
        pair.alice.sign();
        pair.pay(pair.bob, 900, 1_000_000);
        pair.bob.sign();
        exchange();
        assertThat(pair.bob.commitments().offered().htlcs()).hasSize(1);
    }

    /**
     * LDK takes a rate below the one that it asks for only where that is more than the signed one, and closes on chain
     * for any other (lightning-0.2.7, ln/channel.rs, check_remote_fee).
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRaiseThatIsTakenBackStaysMoreThanWhatIsSigned(int crossing) {
        pair.alice.node.feeratePerKw = 1_000;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.drain(pair.alice);
        pair.hold = true;
        pair.alice.node.weeklyPerKw = 2_000;
        feesRise(true);
        for (int part = 0; part < crossing; part++) {
            pair.pay(pair.bob, 900 + part, 1_000_000);
        }
        pair.bob.sign();
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }
        assertThat(pair.alice.sent(UpdateFee.class)).hasSize(2)
                .allMatch(fee -> fee.feeratePerKw() > pair.bob.commitments().feeratePerKw());
        pair.exchange();
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }
}
