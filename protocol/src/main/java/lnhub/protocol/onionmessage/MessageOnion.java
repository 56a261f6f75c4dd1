package lnhub.protocol.onionmessage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.crypto.Ecdh;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;

/** The layers of an onion message (BOLT 4, "The onion_message Message"). */
public final class MessageOnion {
    public static final long INVOICE_REQUEST = 64;
    public static final long INVOICE = 66;
    public static final long INVOICE_ERROR = 68;
    private static final long REPLY_PATH = 2;
    private static final long ENCRYPTED_RECIPIENT_DATA = 4;

    private MessageOnion() {
    }

    /**
     * A path for messages over these nodes, which ends with the last.
     *
     * @param secret fresh and random
     */
    public static RouteBlinding.BlindedRoute path(PrivateKey secret, List<PublicKey> nodes, Optional<Bytes> pathId) {
        return blind(secret, nodes, RecipientData.last(pathId));
    }

    /**
     * The same path, led to its first node over others.
     *
     * @param secret fresh and random
     */
    public static RouteBlinding.BlindedRoute prefixed(PrivateKey secret, List<PublicKey> via,
            RouteBlinding.BlindedRoute path) {
        if (via.isEmpty()) {
            return path;
        }
        RouteBlinding.BlindedRoute before = blind(secret, via,
                RecipientData.to(path.firstNodeId(), Optional.of(path.firstPathKey())));
        return new RouteBlinding.BlindedRoute(before.firstNodeId(), before.firstPathKey(),
                Stream.concat(before.hops().stream(), path.hops().stream()).toList());
    }

    private static RouteBlinding.BlindedRoute blind(PrivateKey secret, List<PublicKey> nodes, RecipientData last) {
        return RouteBlinding.create(secret, nodes, Stream.concat(
                nodes.stream().skip(1).map(next -> RecipientData.to(next, Optional.empty())), Stream.of(last))
                .map(RecipientData::encode).toList());
    }

    /**
     * What the first node of the path is sent.
     *
     * @param sessionKey fresh and random
     * @throws IllegalArgumentException when path and content take more than 32768 bytes
     */
    public static OnionMessage build(PrivateKey sessionKey, RouteBlinding.BlindedRoute path, TlvStream.Tlv content,
            Optional<BlindedPath> replyPath) {
        List<TlvBuilder> payloads = path.hops().stream()
                .map(hop -> new TlvBuilder().put(ENCRYPTED_RECIPIENT_DATA, hop.encryptedRecipientData())).toList();
        payloads.getLast().put(content.type(), content.value())
                .put(REPLY_PATH, replyPath, (out, back) -> back.write(out));
        return new OnionMessage(path.firstPathKey(), OnionBuilder.message(sessionKey,
                path.hops().stream().map(RouteBlinding.BlindedHop::blindedNodeId).toList(),
                payloads.stream().map(TlvBuilder::encode).toList()));
    }

    /** Empty where the BOLT has the message ignored. */
    public static Optional<PeeledMessage> peel(Ecdh nodeKey, OnionMessage message) {
        Optional<PeeledOnion> onion = OnionPeeler.peelMessage(nodeKey, message.pathKey(), message.packet());
        try {
            return onion.isEmpty() ? Optional.empty() : read(nodeKey, message.pathKey(), onion.get());
        } catch (MalformedMessage unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<PeeledMessage> read(Ecdh nodeKey, PublicKey pathKey, PeeledOnion onion)
            throws MalformedMessage {
        TlvFields fields = TlvFields.of(onion.payload());
        Optional<RouteBlinding.Unblinded> opened = RouteBlinding.unblind(nodeKey, pathKey,
                fields.need(ENCRYPTED_RECIPIENT_DATA, "encrypted_recipient_data", WireReader::rest));
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        RecipientData data = RecipientData.decode(opened.get().recipientData());
        if (onion.last()) {
            return Optional.of(arrived(pathKey, fields, data));
        }
        return data.next().filter(_ -> fields.left().isEmpty() && data.pathId().isEmpty())
                .map(next -> new PeeledMessage.Relayed(next,
                        new OnionMessage(data.nextPathKey().orElse(opened.get().nextPathKey()), onion.nextOnion())));
    }

    private static PeeledMessage arrived(PublicKey pathKey, TlvFields fields, RecipientData data)
            throws MalformedMessage {
        Optional<BlindedPath> replyPath = fields.take(REPLY_PATH, BlindedPath::read);
        List<Long> contents = fields.left().stream()
                .filter(type -> Long.compareUnsigned(type, INVOICE_REQUEST) >= 0).toList();
        fields.require(contents.size() <= 1, "more than one payload field");
        Optional<TlvStream.Tlv> content = Optional.empty();
        for (long known : List.of(INVOICE_REQUEST, INVOICE, INVOICE_ERROR)) {
            content = contents.contains(known) ? fields.take(known, value -> new TlvStream.Tlv(known, value.rest()))
                    : content;
        }
        fields.requireOnlyOddLeft();
        return new PeeledMessage.Arrived(pathKey, data.pathId(), replyPath, content);
    }
}
