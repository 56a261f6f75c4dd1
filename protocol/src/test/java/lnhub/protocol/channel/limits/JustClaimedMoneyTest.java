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
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Bob is an LDK before 0.2.7. He pays through the hub, and while the hub's claim of that HTLC is not signed
 * yet a payment to him arrives in two parts. LDK credits what was claimed only with the commitment_signed that covers
 * it, and closes on chain for an update_add_htlc that spends it before ("Remote HTLC add would overdraw remaining
 * funds"; v0.1.9, ln/channel.rs, update_add_htlc: removed_outbound_total_msat leaves RemoteRemoved out; v0.2.5,
 * get_next_commitment_value_to_self_msat: RemoteRemoved(Success), false => false).
 */
class JustClaimedMoneyTest {
    private static final long HUB_SAT = 100_000;
    private static final long PART_MSAT = 60_000_000;

    private final Pair pair = new Pair();

    @ParameterizedTest(name = "the claim is signed before: {0}")
    @ValueSource(booleans = {true, false})
    void itIsNotSpentBeforeTheClaimIsSigned(boolean signed) {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, (Pair.CAPACITY_SAT - HUB_SAT) * 1000);
        pair.hold = true;
        pair.pay(pair.bob, 1, 200_000_000);
        pair.exchange();
        assertThat(Capacity.of((Normal) pair.alice.state()).sendableMsat()).as("what forwards are chosen by")
                .isGreaterThan(PART_MSAT).isLessThan(2 * PART_MSAT);
        pair.alice.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        if (signed) {
            pair.alice.sign();
        }
        pair.pay(pair.alice, 2, PART_MSAT);
        pair.pay(pair.alice, 3, PART_MSAT);
        while (!pair.alice.wire.isEmpty()) {
            if (End.decode(pair.alice.wire.peek()) instanceof UpdateAddHtlc add) {
                requireThatLdkTakes(add);
            }
            pair.deliver(pair.alice);
        }
    }

    private void requireThatLdkTakes(UpdateAddHtlc add) {
        List<Update> credited = new ArrayList<>(pair.bob.entity.link.received());
        credited.removeIf(Update.Remove.class::isInstance);
        credited.add(new Update.Add(add.id(), add.amountMsat(), add.paymentHash(), add.cltvExpiry(), add.onion(),
                Optional.empty()));
        Tally next = Tally.of(pair.bob.commitments(), View.LOCAL_NEXT, credited);
        assertThat((next.toOtherMsat() - next.feesMsat(1, 0)) / 1000)
                .as("what the hub has left for LDK after HTLC %d, in satoshi", add.id())
                .isGreaterThanOrEqualTo(pair.bob.commitments().params().local().channelReserveSat());
    }
}
