package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.node.lnd.records.LndChannel.Announcement;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** lnd's graph in the buckets {@code graph-node} and {@code graph-edge}. */
record KeyValueGraph(Bucket root) implements LndGraph {
    private static final Bytes NODES = Bucket.key("graph-node");
    private static final Bytes EDGES = Bucket.key("graph-edge");
    /** Of message_flags. */
    private static final int HAS_MAX_HTLC = 1;

    @Override
    public Node source() throws IOException {
        String name = "source in graph-node";
        PublicKey id = Fields.decode(name, Fields.get(root, NODES, Bucket.key("source")), in -> in.point("node id"));
        return node(id).orElseThrow(() -> Fields.damaged(name, "its node is missing"));
    }

    @Override
    public Optional<Node> node(PublicKey id) throws IOException {
        return Fields.decodeIfPresent("in graph-node of node " + id, Fields.get(root, NODES, Fields.key(id)), in -> {
            in.skip(8 + PublicKey.SIZE, "time and node id");
            if (in.u16("has announcement") == 0) {
                return new Node(id, "", 0, List.of());
            }
            int color = in.u8("color") << 16 | in.u16("color");
            String alias = new String(Fields.varBytes(in, "alias").unsafeArray(), StandardCharsets.UTF_8);
            in.bytesWithLength("features");
            return new Node(id, alias, color, LndAddresses.decode(in, in.u16("number of addresses")));
        });
    }

    @Override
    public Optional<Edge> edge(ShortChannelId id, PublicKey self, String channel) throws IOException {
        Bytes policyKey = Bytes.wrap(ByteBuffer.allocate(PublicKey.SIZE + Long.BYTES).put(self.unsafeArray())
                .putLong(id.value()).array());
        // An empty value stands for a policy that lnd does not know.
        Optional<RelayPolicy> policy = Fields.decodeIfPresent("in graph-edge of " + channel,
                Fields.get(root, EDGES, policyKey).filter(value -> !value.isEmpty()), KeyValueGraph::policy);
        return Fields.decodeIfPresent("in edge-index of " + channel,
                Fields.get(root, EDGES, Bucket.key("edge-index"), Fields.key(id)),
                in -> new Edge(policy, remoteAnnouncement(in, self)));
    }

    private static Optional<Announcement> remoteAnnouncement(WireReader in, PublicKey self) throws MalformedMessage {
        boolean weAreFirst = in.key("node 1").equals(self);
        in.skip(3 * PublicKey.SIZE, "node 2 and funding keys");
        Fields.varBytes(in, "features");
        Bytes node1 = Fields.varBytes(in, "node signature 1");
        Bytes node2 = Fields.varBytes(in, "node signature 2");
        Bytes bitcoin1 = Fields.varBytes(in, "bitcoin signature 1");
        Bytes bitcoin2 = Fields.varBytes(in, "bitcoin signature 2");
        return weAreFirst ? LndGraph.announcement(node2, bitcoin2) : LndGraph.announcement(node1, bitcoin1);
    }

    private static RelayPolicy policy(WireReader in) throws MalformedMessage {
        Fields.varBytes(in, "signature");
        in.skip(8 + 8, "short channel id and time");
        boolean hasMaxHtlc = (in.u8("message flags") & HAS_MAX_HTLC) != 0;
        in.skip(1, "channel flags");
        int cltvDelta = in.u16("CLTV delta");
        long minHtlcMsat = Fields.count(in, "min HTLC");
        long baseMsat = Fields.count(in, "base fee");
        long ppm = Fields.count(in, "fee rate");
        in.skip(PublicKey.SIZE, "peer");
        WireReader extra = WireReader.of(Fields.varBytes(in, "extra data"));
        return LndGraph.policy(baseMsat, ppm, cltvDelta, minHtlcMsat,
                hasMaxHtlc ? OptionalLong.of(Fields.count(extra, "max HTLC")) : OptionalLong.empty(),
                InboundFee.decode(extra.rest()));
    }
}
