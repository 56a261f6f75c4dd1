package lnhub.protocol.blinding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/** A blinded path as it is written in offers, invoices and onion messages (BOLT 4, "blinded_path"). */
public record BlindedPath(Introduction introduction, PublicKey firstPathKey, List<RouteBlinding.BlindedHop> hops) {
    /** Its first node (BOLT 1, "sciddir_or_pubkey"). */
    public sealed interface Introduction {
        /** By its id. */
        record Node(PublicKey nodeId) implements Introduction {
        }

        /** As an end of a public channel. @param end 0 for node_id_1, 1 for node_id_2 */
        record ChannelEnd(ShortChannelId channel, int end) implements Introduction {
        }
    }

    public BlindedPath {
        hops = List.copyOf(hops);
    }

    public static BlindedPath of(RouteBlinding.BlindedRoute route) {
        return new BlindedPath(new Introduction.Node(route.firstNodeId()), route.firstPathKey(), route.hops());
    }

    /** Empty if it begins at a channel that is not known. */
    public Optional<RouteBlinding.BlindedRoute> resolve(Function<Introduction.ChannelEnd, Optional<PublicKey>> graph) {
        Optional<PublicKey> first = switch (introduction) {
            case Introduction.Node(PublicKey nodeId) -> Optional.of(nodeId);
            case Introduction.ChannelEnd end -> graph.apply(end);
        };
        return first.map(nodeId -> new RouteBlinding.BlindedRoute(nodeId, firstPathKey, hops));
    }

    public static BlindedPath read(WireReader reader) throws MalformedMessage {
        int prefix = reader.u8("first_node_id");
        Introduction first = prefix < 2 ? new Introduction.ChannelEnd(reader.shortChannelId("first_node_id"), prefix)
                : new Introduction.Node(WireReader.of(new WireWriter(PublicKey.SIZE).u8(prefix)
                        .bytes(reader.bytes32("first_node_id")).toBytes()).point("first_node_id"));
        return new BlindedPath(first, reader.point("first_path_key"), readHops(reader));
    }

    private static List<RouteBlinding.BlindedHop> readHops(WireReader reader) throws MalformedMessage {
        int count = reader.u8("num_hops");
        if (count == 0) {
            throw reader.malformed("a blinded path has no hops");
        }
        List<RouteBlinding.BlindedHop> hops = new ArrayList<>();
        while (hops.size() < count) {
            hops.add(new RouteBlinding.BlindedHop(reader.point("blinded_node_id"),
                    reader.bytesWithLength("encrypted_recipient_data")));
        }
        return hops;
    }

    public void write(WireWriter writer) {
        switch (introduction) {
            case Introduction.Node(PublicKey nodeId) -> writer.bytes(nodeId);
            case Introduction.ChannelEnd(ShortChannelId channel, int end) -> writer.u8(end).shortChannelId(channel);
        }
        writer.bytes(firstPathKey).u8(hops.size());
        hops.forEach(hop -> writer.bytes(hop.blindedNodeId()).bytesWithLength(hop.encryptedRecipientData()));
    }
}
