package lnhub.protocol.blinding;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/** What the maker of a blinded path tells one of its nodes (BOLT 4, "encrypted_data_tlv"). */
public record RecipientData(Optional<NextNode> next, Optional<Bytes> pathId, Optional<PublicKey> nextPathKey,
        Optional<PaymentRelay> relay, Optional<Constraints> constraints) {
    private static final long SHORT_CHANNEL_ID = 2;
    private static final long NEXT_NODE_ID = 4;
    private static final long PATH_ID = 6;
    private static final long NEXT_PATH_KEY_OVERRIDE = 8;
    private static final long PAYMENT_RELAY = 10;
    private static final long PAYMENT_CONSTRAINTS = 12;
    private static final long ALLOWED_FEATURES = 14;

    /** Whom a node is to pass on to. */
    public sealed interface NextNode {
        /** The peer of this channel. */
        record Channel(ShortChannelId shortChannelId) implements NextNode {
        }

        /** This peer. */
        record Id(PublicKey nodeId) implements NextNode {
        }
    }

    /** The terms that the path's maker expects the node to have. */
    public record PaymentRelay(int cltvExpiryDelta, long feeProportionalMillionths, long feeBaseMsat) {
    }

    /** Which HTLCs may use the path. */
    public record Constraints(long maxCltvExpiry, long htlcMinimumMsat) {
    }

    /** For a node that passes an onion message on. */
    public static RecipientData to(PublicKey nextNode, Optional<PublicKey> nextPathKey) {
        return new RecipientData(Optional.of(new NextNode.Id(nextNode)), Optional.empty(), nextPathKey,
                Optional.empty(), Optional.empty());
    }

    /** For the last node. */
    public static RecipientData last(Optional<Bytes> pathId) {
        return new RecipientData(Optional.empty(), pathId, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Keys must be points: a peer that is passed one that is none may fail the channel. */
    public static RecipientData decode(Bytes stream) throws MalformedMessage {
        TlvFields fields = TlvFields.of(stream);
        Optional<NextNode> channel = fields.take(SHORT_CHANNEL_ID,
                value -> new NextNode.Channel(value.shortChannelId("short_channel_id")));
        Optional<NextNode> node = fields.take(NEXT_NODE_ID, value -> new NextNode.Id(value.point("next_node_id")));
        RecipientData data = new RecipientData(node.or(() -> channel), fields.take(PATH_ID, WireReader::rest),
                fields.take(NEXT_PATH_KEY_OVERRIDE, value -> value.point("next_path_key_override")),
                fields.take(PAYMENT_RELAY, value -> new PaymentRelay(value.u16("cltv_expiry_delta"),
                        value.u32("fee_proportional_millionths"), value.tu32("fee_base_msat"))),
                fields.take(PAYMENT_CONSTRAINTS, value ->
                        new Constraints(value.u32("max_cltv_expiry"), value.tu64("htlc_minimum_msat"))));
        fields.require(channel.isEmpty() || node.isEmpty(), "both short_channel_id and next_node_id");
        fields.require(fields.take(ALLOWED_FEATURES, value -> new Features(value.rest()))
                .orElse(Features.EMPTY).equals(Features.EMPTY), "allowed_features has an unknown bit");
        fields.requireOnlyOddLeft();
        return data;
    }

    public Bytes encode() {
        TlvBuilder stream = new TlvBuilder();
        next.ifPresent(node -> {
            switch (node) {
                case NextNode.Channel(ShortChannelId id) -> stream.put(SHORT_CHANNEL_ID, out -> out.shortChannelId(id));
                case NextNode.Id(PublicKey id) -> stream.put(NEXT_NODE_ID, out -> out.bytes(id));
            }
        });
        return stream.put(PATH_ID, pathId, WireWriter::bytes)
                .put(NEXT_PATH_KEY_OVERRIDE, nextPathKey, WireWriter::bytes)
                .put(PAYMENT_RELAY, relay, (out, terms) -> out.u16(terms.cltvExpiryDelta)
                        .u32(terms.feeProportionalMillionths).truncated(terms.feeBaseMsat))
                .put(PAYMENT_CONSTRAINTS, constraints, (out, limits) -> out.u32(limits.maxCltvExpiry)
                        .truncated(limits.htlcMinimumMsat)).encode();
    }
}
