package lnhub.node.lnd.records;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.node.config.Networks;
import lnhub.node.lnd.records.ChannelInfo.Type;
import lnhub.node.lnd.records.Fields.Decoder;
import lnhub.node.lnd.records.LndChannel.Commit;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.WireReader;

/**
 * Reads the channels in {@code open-chan-bucket}, which is nested by peer, chain and funding output, and joins each
 * with what other buckets and the graph have on it. Those that lnd still sweeps have the same records.
 */
final class OpenChannels {
    private static final String OPEN = "open-chan-bucket";
    private static final int OUTPOINT_CLOSED = 1;
    /** The first state of lnd's funding manager: confirmed, and channel_ready not yet sent. */
    private static final int MARKED_OPEN = 0;

    private final Bucket root;
    private final LndGraph graph;
    private final PublicKey self;
    private final String network;
    private final Map<ShortChannelId, ShortChannelId> aliasByBaseId = new HashMap<>();

    OpenChannels(Bucket root, LndGraph graph, PublicKey self, String network) {
        this.root = root;
        this.graph = graph;
        this.self = self;
        this.network = network;
    }

    static Bucket bucket(Bucket root, LndChannel channel) throws IOException {
        Bucket peer = nested(nested(root, Bucket.key(OPEN)), Fields.key(channel.peer()));
        for (Bytes chain : peer.bucketKeys()) {
            Optional<Bucket> found = nested(peer, chain).bucket(Fields.key(channel.funding()));
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw missing(channel.funding());
    }

    private static IOException missing(OutPoint funding) {
        return Fields.damaged("in " + OPEN + " of channel " + LndChannel.channelPoint(funding), "it is missing");
    }

    private static Bucket nested(Bucket parent, Bytes key) throws IOException {
        return parent.bucket(key).orElseThrow(() -> Fields.damaged(OPEN, "a bucket is missing"));
    }

    /** lnd keeps a closed channel as it was last, without its revocation log. */
    LndChannel closed(ClosedChannels.Summary summary, OptionalInt lastBlock) throws IOException {
        Bucket bucket = nested(root, Bucket.key("historical-chan-bucket")).bucket(Fields.key(summary.funding()))
                .orElseThrow(() -> Fields.damaged("in historical-chan-bucket of channel "
                        + LndChannel.channelPoint(summary.funding()), "it is missing"));
        return new Records(bucket, summary.funding()).channel(Optional.of(summary), lastBlock);
    }

    List<LndChannel> read() throws IOException {
        readAliases();
        Map<OutPoint, Boolean> closed = readOutpointIndex();
        List<LndChannel> channels = new ArrayList<>();
        Bucket open = nested(root, Bucket.key(OPEN));
        for (Bytes peerKey : open.bucketKeys()) {
            Bucket peer = nested(open, peerKey);
            for (Bytes chainKey : peer.bucketKeys()) {
                Bucket chain = nested(peer, chainKey);
                for (Bytes key : chain.bucketKeys()) {
                    OutPoint funding = Fields.decode("key in " + OPEN, Optional.of(key), Fields::outPoint);
                    // On SQL, lnd 0.21 leaves the bucket of a closed channel, and only marks it in the index.
                    if (!Boolean.TRUE.equals(closed.remove(funding))) {
                        channels.add(new Records(nested(chain, key), funding).channel(Optional.empty(),
                                OptionalInt.empty()));
                    }
                }
            }
        }
        // Such a channel would stay behind unnoticed.
        for (Map.Entry<OutPoint, Boolean> rest : closed.entrySet()) {
            if (!rest.getValue()) {
                throw missing(rest.getKey());
            }
        }
        return channels;
    }

    /** Whether each channel that lnd ever had is closed. */
    private Map<OutPoint, Boolean> readOutpointIndex() throws IOException {
        Map<OutPoint, Boolean> closed = new HashMap<>();
        Fields.forEach(root.bucket("outpoint-bucket"), (key, value) -> {
            OutPoint funding = Fields.decode("key in outpoint-bucket", Optional.of(key), Fields::outPoint);
            closed.put(funding, Fields.decode("in outpoint-bucket of channel " + LndChannel.channelPoint(funding),
                    Optional.of(value), in -> Fields.required(TlvCodec.anyRecords(in.rest()), 0, "status")
                            .u8("status") == OUTPOINT_CLOSED));
        });
        return closed;
    }

    /** lnd numbers its aliases upwards, and sends a channel's first one in channel_ready. */
    private void readAliases() throws IOException {
        Fields.forEach(root.bucket("alias-bucket"), (alias, base) -> aliasByBaseId.putIfAbsent(id(base), id(alias)));
    }

    private static ShortChannelId id(Bytes value) throws IOException {
        return Fields.decode("in alias-bucket", Optional.of(value), in -> in.shortChannelId("short channel id"));
    }

    private static Commit commit(WireReader in) throws MalformedMessage {
        long height = Fields.count(in, "height");
        long localLogIndex = Fields.count(in, "local log index");
        long localHtlcIndex = Fields.count(in, "local HTLC index");
        long remoteLogIndex = Fields.count(in, "remote log index");
        long remoteHtlcIndex = Fields.count(in, "remote HTLC index");
        long localMsat = Fields.count(in, "local balance");
        long remoteMsat = Fields.count(in, "remote balance");
        in.skip(8, "fee");
        return new Commit(height, localLogIndex, localHtlcIndex, remoteLogIndex, remoteHtlcIndex, localMsat, remoteMsat,
                Fields.count(in, "feerate"), Fields.transaction(in, "transaction"),
                Fields.withSighashAll(Fields.varBytes(in, "signature")), LndHtlc.decodeAll(in));
    }

    /** The records of one channel. */
    private final class Records {
        private final Bucket bucket;
        private final OutPoint funding;
        private final String name;

        Records(Bucket bucket, OutPoint funding) {
            this.bucket = bucket;
            this.funding = funding;
            this.name = "channel " + LndChannel.channelPoint(funding);
        }

        LndChannel channel(Optional<ClosedChannels.Summary> summary, OptionalInt lastBlock) throws IOException {
            ChannelInfo info = info();
            Commit local = info.restored() ? Commit.NONE : commit(0, "our");
            Commit remote = info.restored() ? Commit.NONE : commit(1, "the peer's");
            RevocationState revocation = required("revocation-state-key", RevocationState::decode);
            Optional<LndChannel.Close> close = summary.isEmpty() ? Optional.empty()
                    : Optional.of(ClosedChannels.close(root, summary.get(), local, remote));
            ChannelObstacles checks = new ChannelObstacles(info, local, remote,
                    indexed("channelOpeningState", Fields.key(funding), in -> in.u16("state") != MARKED_OPEN)
                            .orElse(true), revocation.nextPoint().isPresent(),
                    bucket.get("shutdown-info-key").isPresent(), bucket.get("commit-diff-key").isPresent(),
                    bucket.bucket("revocation-log-key").isPresent());
            List<Obstacle> obstacles = close.isEmpty() ? checks.all()
                    : checks.ofClosed(close.get(), summary.get().balanceSat(), lastBlock);
            Optional<LndGraph.Node> peer = graph.node(info.peer());
            LndGraph.Edge edge = edge(info);
            return new LndChannel(info.peer(), peer.map(LndGraph.Node::alias).orElse(""), funding, info.capacitySat(),
                    info.confirmedId(), info.initiator(), info.announced(), info.typeName(),
                    info.is(Type.SCID_ALIAS_TYPE), info.is(Type.ZERO_CONF), info.minimumDepth(), info.sentMsat(),
                    info.receivedMsat(), info.local(), info.remote(), local, remote, revocation.currentPoint(),
                    revocation.nextPoint(), revocation.root(), info.shachainKeyIndex(), revocation.secrets(),
                    optional("last-was-revoke", in -> Fields.bool(in, "flag")).orElse(false),
                    Optional.ofNullable(aliasByBaseId.get(info.baseId())), remoteAlias(),
                    edge.policy(), edge.remoteAnnouncement(), LndAddresses.bestFirst(connectedAddresses(info.peer()),
                            peer.map(LndGraph.Node::addresses).orElse(List.of())), info.baseId(), close, obstacles);
        }

        private ChannelInfo info() throws IOException {
            Optional<Bytes> ours = optional("local-upfront-shutdown-key", in -> Fields.varBytes(in, "script"));
            Optional<Bytes> theirs = optional("remote-upfront-shutdown-key", in -> Fields.varBytes(in, "script"));
            ChannelInfo info = required("chan-info-key", in -> ChannelInfo.decode(in, ours, theirs));
            if (!info.funding().equals(funding)) {
                throw Fields.damaged("chan-info-key of " + name, "it is of another funding output");
            }
            if (!info.chainHash().equals(Networks.of(network).chainHash())) {
                throw new IOException("lnd's " + name + " is not on " + network + ", but on the chain of block "
                        + info.chainHash().reversed().toHex() + ": name lnd's network with --network");
            }
            return info;
        }

        private Commit commit(int side, String whose) throws IOException {
            return Fields.decode("chan-commitment-key (" + whose + " commitment) of " + name,
                    bucket.get("chan-commitment-key" + (char) side), OpenChannels::commit);
        }

        /** The edge of a zero-conf channel stays under its alias until it is announced. */
        private LndGraph.Edge edge(ChannelInfo info) throws IOException {
            Optional<LndGraph.Edge> confirmed = graph.edge(info.confirmedId(), self, name);
            return confirmed.isPresent() ? confirmed.get()
                    : graph.edge(info.baseId(), self, name).orElse(LndGraph.Edge.NONE);
        }

        private Optional<ShortChannelId> remoteAlias() throws IOException {
            return indexed("invoice-alias-bucket", ChannelParams.channelId(funding).toBytes(),
                    in -> in.shortChannelId("alias"));
        }

        private List<String> connectedAddresses(PublicKey peer) throws IOException {
            return indexed("nib", Fields.key(peer), in -> {
                in.skip(4 + PublicKey.SIZE + 8, "network, node id and time");
                return LndAddresses.decode(in, in.u32("number of addresses"));
            }).orElse(List.of());
        }

        private <T> T required(String key, Decoder<T> decoder) throws IOException {
            return Fields.decode(key + " of " + name, bucket.get(key), decoder);
        }

        private <T> Optional<T> optional(String key, Decoder<T> decoder) throws IOException {
            return Fields.decodeIfPresent(key + " of " + name, bucket.get(key), decoder);
        }

        /** From a top-level bucket. */
        private <T> Optional<T> indexed(String index, Bytes key, Decoder<T> decoder) throws IOException {
            return Fields.decodeIfPresent("in " + index + " of " + name, Fields.get(root, Bucket.key(index), key),
                    decoder);
        }
    }
}
