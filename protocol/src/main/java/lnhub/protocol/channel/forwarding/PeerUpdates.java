package lnhub.protocol.channel.forwarding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.Limits;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.wire.Accountable;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import lnhub.protocol.wire.UpdateMessage;

/** The peer's update_ messages. They are only remembered, not recorded, until its commitment_signed covers them. */
public final class PeerUpdates {

    private PeerUpdates() {
    }

    public static Decision receive(Normal state, Link link, UpdateMessage message, Context context) {
        Violation.check(!link.quiescence().received(), "an update while the channel is quiescent");
        return switch (message) {
            case UpdateAddHtlc add -> add(state, link, add, context);
            case UpdateFulfillHtlc fulfill -> fulfill(state, link, fulfill, context);
            case UpdateFailHtlc fail -> fail(state, link, fail.id(), LongOutcomes.fitted(
                    new Settlement.Failed(fail.reason(), ChannelTlvs.attribution(fail.tlvs())), state, link, context));
            case UpdateFailMalformedHtlc malformed -> fail(state, link, malformed.id(),
                    new Settlement.FailedMalformed(malformed.failureCode(), malformed.sha256OfOnion()));
            case UpdateFee fee -> fee(state, link, fee);
        };
    }

    private static Decision add(Normal state, Link link, UpdateAddHtlc message, Context context) {
        Violation.check(state.funded().remoteShutdown().isEmpty(), "update_add_htlc after shutdown");
        Commitments commitments = state.funded().commitments();
        long expected = commitments.nextReceivedId()
                + link.received().stream().filter(Update.Add.class::isInstance).count();
        Update.Add add = new Update.Add(message.id(), message.amountMsat(), message.paymentHash(),
                message.cltvExpiry(), message.onion(), Optional.empty(), ChannelTlvs.pathKey(message.tlvs()), 0,
                context.capabilities().accountable() ? ChannelTlvs.accountable(message.tlvs()) : Accountable.NO);
        Link receiving = link.receiving(add);
        Tally next = Tally.of(commitments, View.LOCAL_NEXT, receiving.received());
        Limits.checkReceived(add, commitments, next, expected);
        // No violation: one that is repeated closes the channel, and this is no fault of the peer's.
        boolean fits = state.funded().debts().revoked().pending().size() < RevokedQueue.MAX_HEARD;
        return fits && context.room().hears(state, receiving) ? Decision.none(receiving)
                : Disconnection.hangUp(state, link, "this node has no memory for another HTLC now");
    }

    /** A preimage is ours for good the moment it arrives: it travels upstream at once. */
    private static Decision fulfill(Normal state, Link link, UpdateFulfillHtlc message, Context context) {
        Htlc.Offered htlc = removable(state, link, message.id());
        Violation.check(Hashes.sha256(message.preimage().unsafeArray()).equals(htlc.paymentHash()),
                "payment_preimage does not match the payment_hash of HTLC " + message.id());
        Settlement outcome = LongOutcomes.fitted(new Settlement.Fulfilled(message.preimage(),
                ChannelTlvs.attribution(message.tlvs()), ChannelTlvs.fulfillmentPayload(message.tlvs())), state, link,
                context);
        // Hold times alone are not worth a kilobyte in the journal: an outcome that is repeated goes without them.
        boolean relaysPayload = outcome.onionLength() > 0 && htlc.origin() instanceof Origin.Forwarded;
        return Decision.of(
                link.receiving(new Update.Remove(message.id(), relaysPayload ? outcome : outcome.withoutAttribution())),
                new Effect.SettleUpstream(htlc.origin(), outcome));
    }

    /** For this the channel is failed (BOLT 2, "Removing an HTLC"), but only after its preimage was taken. */
    public static boolean hasOverlongPayload(UpdateMessage message) {
        return message instanceof UpdateFulfillHtlc fulfill
                && ChannelTlvs.fulfillmentPayload(fulfill.tlvs()).length() > FailureOnion.MAX_SIZE;
    }

    private static Decision fail(Normal state, Link link, long id, Settlement outcome) {
        removable(state, link, id);
        return Decision.none(link.receiving(new Update.Remove(id, outcome)));
    }

    private static Htlc.Offered removable(Normal state, Link link, long id) {
        Optional<Htlc.Offered> htlc = state.funded().commitments().offered().get(id)
                .filter(h -> h.stage() == Stage.IRREVOCABLE && h.removal().isEmpty());
        Violation.check(htlc.isPresent() && !link.isRemovedByPeer(id),
                "HTLC " + id + " is not one that can be removed now");
        return htlc.get();
    }

    /** Whether it can be paid is seen once it is signed: until then the peer may take it back. */
    private static Decision fee(Normal state, Link link, UpdateFee message) {
        Violation.check(state.funded().params().format().funderPaysFee(), "update_fee on a zero-fee channel");
        Violation.check(!state.funded().params().funder(), "update_fee from the side that does not pay the fee");
        // No channel can pay either of them.
        int feeratePerKw = message.feeratePerKw() < 0 ? Integer.MAX_VALUE : message.feeratePerKw();
        // The last one counts; keeping the others would let a peer fill our memory with them.
        List<Update> received = new ArrayList<>(link.received());
        received.removeIf(Update.Fee.class::isInstance);
        received.add(new Update.Fee(feeratePerKw));
        return Decision.none(link.receiving(received));
    }
}
