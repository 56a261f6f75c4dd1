package lnhub.protocol.channel.forwarding;

import java.util.Map;
import java.util.Optional;
import lnhub.protocol.blinding.BlindedPayload;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.PayloadResult;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.units.ShortChannelId;

/**
 * What the onion of an incoming HTLC asks for, in a blinded path as well as outside.
 *
 * @param result {@link PayloadResult.Blinded} only if the path cannot be used
 * @param nextPathKey for the next node of a blinded path
 * @param roundingMsat see {@link BlindedPayload.Forward}
 */
record IncomingOnion(PeeledOnion peeled, PayloadResult result, Optional<PublicKey> nextPathKey, long roundingMsat) {
    private static final ShortChannelId NO_CHANNEL = new ShortChannelId(0);

    static IncomingOnion of(Htlc.Received htlc, PeeledOnion peeled, Context context) {
        return of(htlc, peeled, context.nodeKey(), context.relay());
    }

    static IncomingOnion of(Htlc.Received htlc, PeeledOnion peeled, Context.NodeKey nodeKey, Relay relay) {
        PayloadResult result = htlc.pathKey().isPresent() ? new PayloadResult.Blinded()
                : HopPayload.decode(peeled.payload(), peeled.last());
        IncomingOnion plain = new IncomingOnion(peeled, result, Optional.empty(), 0);
        return result instanceof PayloadResult.Blinded ? BlindedPayload
                .read(peeled, htlc.amountMsat(), htlc.cltvExpiry(), htlc.pathKey(), nodeKey)
                .map(blinded -> unblinded(peeled, blinded, relay)).orElse(plain) : plain;
    }

    /** For an HTLC that was looked at before; empty if its onion cannot be peeled. */
    static Optional<IncomingOnion> accepted(Htlc.Received htlc, Context context) {
        return context.nodeKey().peelAccepted(htlc.onion(), htlc.paymentHash(), htlc.pathKey())
                instanceof PeelResult.Peeled(PeeledOnion peeled) ? Optional.of(of(htlc, peeled, context))
                : Optional.empty();
    }

    /** The payee finds its path_id as payment_metadata, and the hash of that in place of a payment_secret. */
    private static IncomingOnion unblinded(PeeledOnion peeled, BlindedPayload blinded, Relay relay) {
        return switch (blinded) {
            case BlindedPayload.Final last -> new IncomingOnion(peeled, new PayloadResult.Valid(new HopPayload.Final(
                    last.amountMsat(), last.outgoingCltv(), Optional.of(Hashes.sha256(last.pathId().unsafeArray())),
                    last.totalMsat(), Optional.of(last.pathId()), Map.of())), Optional.empty(), 0);
            case BlindedPayload.Forward on -> new IncomingOnion(peeled, new PayloadResult.Valid(
                    new HopPayload.Forward(channel(on.next(), relay), on.amountMsat(), on.outgoingCltv())),
                    Optional.of(on.nextPathKey()), on.roundingMsat());
        };
    }

    private static ShortChannelId channel(RecipientData.NextNode next, Relay relay) {
        return switch (next) {
            case RecipientData.NextNode.Channel(ShortChannelId named) -> named;
            case RecipientData.NextNode.Id(PublicKey peer) -> relay.channelWith(peer).orElse(NO_CHANNEL);
        };
    }

    /** Whether the payer is told nothing but invalid_onion_blinding of what goes wrong. */
    boolean isBlinded() {
        return nextPathKey.isPresent() || result instanceof PayloadResult.Blinded;
    }

    /** Of an HTLC that was assigned or held: its onion was good then. */
    HopPayload payload() {
        if (result instanceof PayloadResult.Valid(HopPayload payload)) {
            return payload;
        }
        throw new IllegalStateException("the payload of an assigned HTLC cannot be read any more");
    }
}
