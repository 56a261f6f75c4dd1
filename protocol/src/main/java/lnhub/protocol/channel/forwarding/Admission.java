package lnhub.protocol.channel.forwarding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.PayloadResult;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.units.ChannelRef;

/** What the onion of an incoming HTLC leads to. */
sealed interface Admission {
    /** Each refusal costs two records, and a peer can have any number of channels that look as if they had room. */
    int MOST_CHANNELS_TRIED = 16;

    record Forward(Assignment.ToChannel assignment, Effect.OfferTo offer) implements Admission {
    }

    record Here(Assignment.ToPayee assignment, Effect.Deliver delivery) implements Admission {
    }

    /** Nothing is decided yet. */
    record Wait(Effect.Hold question) implements Admission {
    }

    /**
     * It goes no further. Only one that has waited may be fulfilled so.
     *
     * @param settlement ready to send upstream
     * @param delayed see {@link ReturnPath#delays}
     */
    record Reject(Settlement settlement, boolean delayed) implements Admission {
    }

    /** For an HTLC that nobody has been asked to carry yet. @param busy whether it is to be refused for now */
    static Admission of(Htlc.Received htlc, boolean busy, Funded funded, Link link, Context context) {
        return switch (context.nodeKey().peel(funded.params().ref(), htlc.id(), htlc.onion(), htlc.paymentHash(),
                htlc.pathKey())) {
            case PeelResult.BadOnion bad -> new Reject(htlc.pathKey().isPresent() ? ReturnPath.insideBlindedPath(htlc)
                    : new Settlement.FailedMalformed(bad.failureCode(), bad.sha256OfOnion()), false);
            case PeelResult.Peeled peeled ->
                    admit(htlc, IncomingOnion.of(htlc, peeled.onion(), context), busy, funded, link, context);
        };
    }

    /**
     * The same for one that was looked at before. It is his who decides, until its time is over by blocks that are
     * known: he may have paid for it. Neither want of room, nor a shutdown, an outage or a copy of its onion ends it.
     */
    static Admission waiting(Htlc.Received htlc, boolean busy, Funded funded, Link link, Context context) {
        boolean waits = context.relay().mayHoldAgain() && !Holding.isOver(htlc, context.blockHeight(), context);
        if (waits && IncomingOnion.accepted(htlc, context).orElse(null) instanceof IncomingOnion known
                && known.result() instanceof PayloadResult.Valid(HopPayload.Forward forward)) {
            return new Wait(Holding.question(htlc, known.peeled(), forward, funded, context));
        }
        return of(htlc, busy, funded, link, context);
    }

    private static Admission admit(Htlc.Received htlc, IncomingOnion onion, boolean busy, Funded funded, Link link,
            Context context) {
        ReturnPath back = ReturnPath.of(htlc, onion);
        return switch (onion.result()) {
            case PayloadResult.Invalid invalid -> reject(back, invalid.failure());
            case PayloadResult.Blinded unusable -> reject(back, Relay.BUSY);
            case PayloadResult.Valid valid -> switch (valid.payload()) {
                // Or it has crossed our shutdown. A permanent failure would make senders avoid the whole node.
                case HopPayload.Forward forward when busy || funded.localShutdown().isPresent() ->
                        reject(back, context.relay().busy(forward.shortChannelId()));
                case HopPayload.Forward forward when !context.relay().isHolding() ->
                        forward(htlc, onion, forward, List.of(), funded, link, context);
                case HopPayload.Forward forward when Holding.isOver(htlc, context.heightForDeadlines(), context) ->
                        reject(back, context.relay().busy(forward.shortChannelId()));
                case HopPayload.Forward forward ->
                        new Wait(Holding.question(htlc, onion.peeled(), forward, funded, context));
                // BOLT 4 has no code for a payee without room, and for others lnd avoids the node for all payments.
                case HopPayload.Final here when busy || isLateAndUnasked(htlc, here, context) ->
                        reject(back, new FailureMessage
                                .IncorrectOrUnknownPaymentDetails(htlc.amountMsat(), context.blockHeight()));
                case HopPayload.Final here -> new Here(new Assignment.ToPayee(back.sharedSecret(), context.nowMs()),
                        deliver(htlc, here));
            };
        };
    }

    /**
     * The payee has to record whom it refuses for want of blocks, also of those that a silent chain may have: strangers
     * could fill the disk with that for free, by keysend or with the invoice of an offer, which alone has metadata.
     */
    private static boolean isLateAndUnasked(Htlc.Received htlc, HopPayload.Final payload, Context context) {
        return (payload.keysendPreimage().isPresent() || payload.paymentMetadata().isPresent())
                && htlc.cltvExpiry() < (long) context.heightForDeadlines() + ChannelPolicy.LEAST_FINAL_BLOCKS;
    }

    private static Admission forward(Htlc.Received htlc, IncomingOnion onion, HopPayload.Forward payload,
            List<ChannelRef> refused, Funded funded, Link link, Context context) {
        // What the BOLT's rounding takes off our fee is not held against the payment.
        HopPayload.Forward judged = payload.carrying(payload.amountToForwardMsat() - onion.roundingMsat());
        return switch (context.relay().choose(htlc, judged, refused, context.heightForDeadlines())) {
            case Relay.Choice.Decline decline ->
                    reject(ReturnPath.of(htlc, onion), told(decline.failure(), payload, context));
            case Relay.Choice.Via via -> new Forward(
                    new Assignment.ToChannel(onion.peeled().sharedSecret(), via.outgoing(),
                            payload.amountToForwardMsat(), refused,
                            htlc.assignment().map(Assignment::sinceMs).orElse(context.nowMs()), onion.isBlinded()),
                    offer(htlc, onion, payload, via.outgoing(), funded, link));
        };
    }

    /**
     * For expiry_too_soon payers blame everybody up to us: not while we only reckon with blocks that we have not seen.
     */
    private static FailureMessage told(FailureMessage failure, HopPayload.Forward payload, Context context) {
        boolean reckoned = context.heightForDeadlines() > context.blockHeight();
        return reckoned && failure instanceof FailureMessage.ExpiryTooSoon || failure.equals(Relay.BUSY)
                ? context.relay().busy(payload.shortChannelId()) : failure;
    }

    /** For an HTLC that has waited and may go on. @param amountMsat what the next node gets; 0: as the sender asks */
    static Admission resumed(Htlc.Received htlc, long amountMsat, boolean busy, Funded funded, Link link,
            Context context) {
        IncomingOnion onion = peelAgain(htlc, context);
        HopPayload.Forward asked = (HopPayload.Forward) onion.payload();
        return busy || funded.localShutdown().isPresent()
                ? reject(ReturnPath.of(htlc, onion), context.relay().busy(asked.shortChannelId()))
                : forward(htlc, onion, amountMsat == 0 ? asked : asked.carrying(amountMsat), List.of(), funded, link,
                        context);
    }

    /** How an HTLC ends that has waited, as the upstream peer must be told it. */
    static Reject ended(Htlc.Received htlc, Settlement outcome, Context context) {
        IncomingOnion onion = peelAgain(htlc, context);
        ReturnPath back = ReturnPath.of(htlc, onion);
        return outcome instanceof Settlement.Rejected rejected && onion.payload() instanceof HopPayload.Forward asked
                ? reject(back, told(FailureMessage.decode(rejected.failure()), asked, context))
                : new Reject(back.answer(outcome), back.delays(outcome));
    }

    /** After a refusal: another channel, or back with the refusal's reason. */
    static Admission again(Htlc.Received htlc, Command.OfferRefused refusal, Funded funded, Link link,
            Context context) {
        Assignment.ToChannel before = (Assignment.ToChannel) htlc.assignment().orElseThrow();
        List<ChannelRef> refused = new ArrayList<>(before.refused());
        refused.add(before.outgoing());
        IncomingOnion onion = peelAgain(htlc, context);
        HopPayload.Forward payload = ((HopPayload.Forward) onion.payload()).carrying(before.amountOutMsat());
        if (refused.size() < MOST_CHANNELS_TRIED
                && forward(htlc, onion, payload, refused, funded, link, context) instanceof Admission next
                && !(next instanceof Reject)) {
            return next;
        }
        return reject(ReturnPath.of(htlc, before, context),
                told(FailureMessage.decode(refusal.failure()), payload, context));
    }

    /** The offer or delivery of an assigned HTLC once more. Without the peer the offer only asks for the outcome. */
    static Optional<Effect.Unbinding> repeat(Htlc.Received htlc, Funded funded, Link link, Context context) {
        IncomingOnion onion = peelAgain(htlc, context);
        return switch (onion.payload()) {
            case HopPayload.Final here -> Optional.of(deliver(htlc, here));
            case HopPayload.Forward forward when htlc.assignment().orElseThrow() instanceof Assignment.ToChannel to -> {
                Effect.OfferTo again = offer(htlc, onion, forward.carrying(to.amountOutMsat()), to.outgoing(), funded,
                        link);
                yield Optional.of(link.isUp() ? again : new Effect.OfferTo(to.outgoing(), again.offer().over()));
            }
            case HopPayload.Forward forward -> Optional.empty();
        };
    }

    private static Effect.OfferTo offer(Htlc.Received htlc, IncomingOnion onion, HopPayload.Forward payload,
            ChannelRef outgoing, Funded funded, Link link) {
        Origin origin = new Origin.Forwarded(funded.params().ref(), htlc.id());
        return new Effect.OfferTo(outgoing, new Offer(origin, floor(funded, link, htlc.id(), outgoing),
                payload.amountToForwardMsat(), htlc.paymentHash(), payload.outgoingCltv(), onion.peeled().nextOnion(),
                Long.MAX_VALUE, htlc.cltvExpiry(), onion.nextPathKey(), htlc.accountable()));
    }

    /**
     * The lowest HTLC id of this channel that may still be offered to that one, see {@link AnsweredOffers}. What some
     * other peer's channel is to carry never is: {@link Relay} chooses among those of one peer.
     */
    static long floor(Funded funded, Link link, long candidate, ChannelRef outgoing) {
        for (Htlc.Received htlc : funded.commitments().received().htlcs()) {
            boolean open = htlc.isUndecided()
                    && !link.acks().taken().contains(htlc.id()) && !Holding.isFarBehind(htlc, funded)
                    && !(htlc.assignment().orElse(null) instanceof Assignment.ToPayee)
                    && !(htlc.assignment().orElse(null) instanceof Assignment.ToChannel to
                            && !to.outgoing().isOfSamePeer(outgoing));
            if (open) {
                return Math.min(htlc.id(), candidate);
            }
        }
        return candidate;
    }

    private static Effect.Deliver deliver(Htlc.Received htlc, HopPayload.Final payload) {
        return new Effect.Deliver(htlc.id(), htlc.paymentHash(), htlc.amountMsat(), htlc.cltvExpiry(), payload);
    }

    /** An assigned HTLC's onion was good once. */
    private static IncomingOnion peelAgain(Htlc.Received htlc, Context context) {
        return IncomingOnion.accepted(htlc, context).orElseThrow(() ->
                new IllegalStateException("the onion of assigned HTLC " + htlc.id() + " cannot be peeled any more"));
    }

    private static Reject reject(ReturnPath back, FailureMessage failure) {
        Settlement failed = back.failure(failure);
        return new Reject(failed, back.delays(failed));
    }
}
