package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.node.lnd.records.LndChannel.Close;
import lnhub.node.lnd.records.LndChannel.ClosedBy;
import lnhub.node.lnd.records.LndChannel.Commit;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;

/** lnd's summaries of channels whose close has confirmed. */
public final class ClosedChannels {
    private static final String BUCKET = "closed-chan-bucket";

    /** @param pending whether lnd has not swept all of its outputs yet */
    public record Summary(OutPoint funding, ShortChannelId id, Bytes32 chainHash, Bytes32 closingTxid, int height,
            PublicKey peer, long capacitySat, long balanceSat, boolean pending) {
    }

    private ClosedChannels() {
    }

    static List<Summary> read(Bucket root) throws IOException {
        List<Summary> all = new ArrayList<>();
        Fields.forEach(root.bucket(BUCKET), (key, value) -> {
            OutPoint funding = Fields.decode("key in " + BUCKET, Optional.of(key), Fields::outPoint);
            all.add(Fields.decode("in " + BUCKET + " of channel " + LndChannel.channelPoint(funding),
                    Optional.of(value), ClosedChannels::summary));
        });
        return all;
    }

    private static Summary summary(WireReader in) throws MalformedMessage {
        OutPoint funding = Fields.outPoint(in);
        ShortChannelId id = in.shortChannelId("short channel id");
        Bytes32 chainHash = in.bytes32("chain hash");
        Bytes32 closingTxid = in.bytes32("closing transaction");
        int height = (int) in.u32("height");
        PublicKey peer = in.point("peer");
        long capacitySat = Fields.count(in, "capacity");
        long balanceSat = Math.max(in.u64("settled balance"), in.u64("time-locked balance"));
        in.skip(1, "kind of close");
        return new Summary(funding, id, chainHash, closingTxid, height, peer, capacitySat, balanceSat,
                Fields.bool(in, "pending"));
    }

    /** Tells the commitment by its txid. Of the peer's next one lnd keeps only the HTLCs, for its sweeps. */
    static Close close(Bucket root, Summary summary, Commit local, Commit remote) throws IOException {
        Bytes32 txid = summary.closingTxid;
        if (local.has(txid) || remote.has(txid)) {
            return new Close(txid, summary.height, local.has(txid) ? ClosedBy.OURS : ClosedBy.PEERS,
                    (local.has(txid) ? local : remote).htlcs());
        }
        Bytes scope = Bytes.wrap(ByteBuffer.allocate(Bytes32.SIZE + Fields.OUT_POINT_SIZE)
                .put(summary.chainHash.unsafeArray()).put(Fields.key(summary.funding).unsafeArray()).array());
        Optional<List<LndHtlc>> next = Fields.decodeIfPresent("commit-set of channel "
                        + LndChannel.channelPoint(summary.funding), Fields.get(root, scope, Bucket.key("commit-set")),
                ClosedChannels::ofPeersNext).flatMap(htlcs -> htlcs);
        return new Close(txid, summary.height, next.isPresent() ? ClosedBy.PEERS_NEXT : ClosedBy.UNKNOWN,
                next.orElse(List.of()));
    }

    /** The record names the commitment that has confirmed, and then has the HTLCs of each. */
    private static Optional<List<LndHtlc>> ofPeersNext(WireReader in) throws MalformedMessage {
        if (!isPeersNext(in)) {
            return Optional.empty();
        }
        for (int left = in.u8("number of commitments"); left > 0; left--) {
            boolean wanted = isPeersNext(in);
            List<LndHtlc> htlcs = LndHtlc.decodeAll(in);
            if (wanted) {
                return Optional.of(htlcs);
            }
        }
        return Optional.empty();
    }

    private static boolean isPeersNext(WireReader in) throws MalformedMessage {
        return Fields.bool(in, "remote") & Fields.bool(in, "pending");
    }
}
