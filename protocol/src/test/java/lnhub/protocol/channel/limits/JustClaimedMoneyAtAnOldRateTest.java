package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Capacity;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * As in {@link JustClaimedMoneyTest}: a claim of the hub's is not signed yet, and Bob, an LDK before 0.2.7, does not
 * credit it. He judges an update_add_htlc by the fee rate that was in force before the one under way, which it takes
 * over with the next revoke_and_ack (v0.2.5, ln/channel.rs, validate_update_add_htlc: self.feerate_per_kw), and up to
 * 0.1 he counts the HTLCs that he has just offered himself (next_remote_commit_tx_fee_msat: LocalAnnounced).
 */
class JustClaimedMoneyAtAnOldRateTest {
    private static final long HUB_SAT = 100_000;

    private final Pair pair = new Pair();

    @BeforeEach
    void bobHasPaidThroughTheHub() {
        pair.alice.node.feeratePerKw = 2_500;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, (Pair.CAPACITY_SAT - HUB_SAT) * 1000);
        pair.hold = true;
        pair.pay(pair.bob, 1, 200_000_000);
        pair.exchange();
    }

    private void claims() {
        pair.alice.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
    }

    /** Fees fall; then all that the channel is said to have is paid to Bob. */
    @Test
    void theRateIsFalling() {
        pair.alice.node.feeratePerKw = 253;
        pair.alice.tell(CommitmentFeerate.due(
                pair.alice.state(), pair.alice.node.context(pair.alice.ref)).orElseThrow());
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        claims();
        pair.pay(pair.alice, 2, Capacity.of((Normal) pair.alice.state()).sendableMsat());
        requireThatLdkTakesAll(0);
    }

    /** Two parts for Bob, while one payment of his own crosses them. */
    @Test
    void anHtlcOfBobsCrosses() {
        long sendableMsat = Capacity.of((Normal) pair.alice.state()).sendableMsat();
        Tally signed = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        long leastMsat = pair.alice.commitments().params().remote().channelReserveSat() * 1000
                + signed.feesMsat(1, 2);
        claims();
        pair.pay(pair.alice, 2, sendableMsat / 2);
        pair.pay(pair.alice, 3, signed.toOtherMsat() - leastMsat - sendableMsat / 2);
        pair.pay(pair.bob, 4, 1_000_000);
        requireThatLdkTakesAll(1);
    }

    private void requireThatLdkTakesAll(int crossing) {
        while (!pair.alice.wire.isEmpty()) {
            if (End.decode(pair.alice.wire.peek()) instanceof UpdateAddHtlc add) {
                requireThatLdkTakes(add, crossing);
            }
            pair.deliver(pair.alice);
        }
    }

    private void requireThatLdkTakes(UpdateAddHtlc add, int crossing) {
        List<Update> credited = new ArrayList<>(pair.bob.entity.link.received());
        credited.removeIf(update -> !(update instanceof Update.Add));
        credited.add(new Update.Add(add.id(), add.amountMsat(), add.paymentHash(), add.cltvExpiry(), add.onion(),
                Optional.empty()));
        Tally next = Tally.of(pair.bob.commitments(), View.LOCAL_NEXT, credited);
        long feesMsat = Tally.feesMsat(CommitmentFormat.ANCHORS, pair.bob.commitments().feeratePerKw(),
                next.untrimmed() + crossing, 1);
        assertThat((next.toOtherMsat() - feesMsat) / 1000)
                .as("what the hub has left for LDK after HTLC %d, in satoshi", add.id())
                .isGreaterThanOrEqualTo(pair.bob.commitments().params().local().channelReserveSat());
    }
}
