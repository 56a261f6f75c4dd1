package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Capacity;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;

/** Alice, the hub, has opened a channel with Bob, an LDK 0.2.7 with its defaults. Fees fall. */
class FallingRateTest {
    private final Pair pair = new Pair();

    private void opened(int feeratePerKw) {
        pair.alice.node.feeratePerKw = feeratePerKw;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.hold = true;
    }

    private void feesFallTo(int feeratePerKw) {
        pair.alice.node.feeratePerKw = feeratePerKw;
        pair.alice.tell(CommitmentFeerate.due(
                pair.alice.state(), pair.alice.node.context(pair.alice.ref)).orElseThrow());
        assertThat(pair.alice.sent.getLast()).isInstanceOf(UpdateFee.class);
    }

    /**
     * Two parts of a payment, each within what {@link lnhub.protocol.channel.Capacity} shows to the relay. LDK judges
     * an HTLC by the rate that is signed (channel.rs, validate_update_add_htlc: self.feerate_per_kw) and closes on
     * chain; Core Lightning does the same (common/fee_states.c, get_feerate) and ends the connection.
     */
    @Test
    void htlcsThatFollowALowerRateAreAffordableAtTheOldOne() {
        opened(2_500);
        long sendableMsat = Capacity.of((Normal) pair.alice.state()).sendableMsat();
        feesFallTo(253);
        pair.pay(pair.alice, 1, sendableMsat / 2);
        pair.pay(pair.alice, 2, sendableMsat / 2 + 3_500_000);
        List<Update> received = new ArrayList<>();
        while (!pair.alice.wire.isEmpty()) {
            Message next = End.decode(pair.alice.wire.remove());
            if (next instanceof UpdateAddHtlc add) {
                received.add(new Update.Add(add.id(), add.amountMsat(), add.paymentHash(), add.cltvExpiry(),
                        add.onion(), Optional.empty()));
                Tally committed = Tally.of(pair.bob.commitments(), View.LOCAL_NEXT, received);
                assertThat(committed.toOtherMsat() - committed.feesMsat(1, 0))
                        .as("what HTLC %d leaves to the hub at %d sat/kw", add.id(), committed.feeratePerKw())
                        .isGreaterThanOrEqualTo(pair.bob.commitments().params().local().channelReserveSat() * 1000);
            }
        }
        assertThat(received).isNotEmpty();
    }

    /**
     * LDK closes for an update_fee, a lower one too, while more than 10,000 msat per sat/kw of its highest estimate is
     * in HTLCs without outputs (channel.rs, validate_update_fee; util/config.rs, max_dust_htlc_exposure). ldk-node
     * adds 2,500 sat/kw to the estimate.
     */
    @Test
    void noRateChangesWhileMoreIsInDustThanLdkTakes() {
        opened(1_000);
        for (int payment = 1; payment <= 28; payment++) {
            pair.pay(pair.alice, payment, 350_000);
        }
        pair.exchange();
        long dustMsat = pair.bob.commitments().received().htlcs().stream().mapToLong(Htlc::amountMsat).sum();
        assertThat(dustMsat).as("what LDK takes at first").isLessThan(10_000L * 1_000);
        pair.alice.node.feeratePerKw = 253;
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref))
                .ifPresent(pair.alice::tell);
        assertThat(pair.alice.sent(UpdateFee.class)).as("while %d msat are in dust and LDK takes %d",
                dustMsat, 10_000L * 253).isEmpty();
    }
}
