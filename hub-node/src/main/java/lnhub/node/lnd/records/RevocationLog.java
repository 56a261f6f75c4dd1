package lnhub.node.lnd.records;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.node.lnd.store.Bucket;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;

/**
 * Streams a channel's revocation log. lnd lists the HTLC outputs of every commitment that the peer has revoked; the hub
 * keeps one record for all consecutive commitments that have an HTLC. Only the HTLCs of one commitment are in memory.
 */
public final class RevocationLog {
    private static final int COMMITMENT_TXID = 2;
    private static final int PAYMENT_HASH = 0;
    private static final int EXPIRY = 1;
    private static final int INCOMING = 3;

    /** Takes what is read. */
    public interface Sink {
        /** Called in the order of {@code lastNumber}. */
        void accept(RevokedHtlc htlc) throws IOException;

        /** Called after each state, with the number of the channel's states that have been read. */
        default void progress(long states) {
        }
    }

    /** HTLCs that are equal in these have one script, and one record finds all their outputs. */
    private record Htlc(Bytes32 paymentHash, long cltvExpiry, boolean incoming) {
    }

    private final String name;
    private final Sink sink;
    private final Map<Htlc, Long> firstStates = new LinkedHashMap<>();
    private long next;

    private RevocationLog(LndChannel channel, Sink sink) {
        this.name = "revocation-log of channel " + channel.channelPoint();
        this.sink = sink;
    }

    /**
     * @param channel a movable one
     * @throws IOException if a state before the peer's current commitment is missing or unreadable; the sink may have
     *         taken records by then
     */
    public static void read(LndDatabase database, LndChannel channel, Sink sink) throws IOException {
        read(database.channels(), channel, sink);
    }

    static void read(Bucket root, LndChannel channel, Sink sink) throws IOException {
        RevocationLog log = new RevocationLog(channel, sink);
        Fields.forEach(OpenChannels.bucket(root, channel).bucket("revocation-log"), log::add);
        if (log.next != channel.remoteCommit().height()) {
            throw Fields.damaged(log.name, "it has " + log.next + " states, and the peer has revoked "
                    + channel.remoteCommit().height());
        }
        log.endAllBut(Set.of());
    }

    private void add(Bytes key, Bytes value) throws IOException {
        if (Fields.decode(name, Optional.of(key), in -> in.u64("key")) != next) {
            throw Fields.damaged(name, "state " + next + " is missing");
        }
        Set<Htlc> htlcs = Fields.decode(name + ", state " + next, Optional.of(value), RevocationLog::htlcs);
        endAllBut(htlcs);
        htlcs.forEach(htlc -> firstStates.putIfAbsent(htlc, next));
        sink.progress(++next);
    }

    private void endAllBut(Set<Htlc> remaining) throws IOException {
        for (Map.Entry<Htlc, Long> entry : firstStates.entrySet()) {
            Htlc htlc = entry.getKey();
            if (!remaining.contains(htlc)) {
                sink.accept(new RevokedHtlc(Bytes.wrap(Hashes.ripemd160(htlc.paymentHash().unsafeArray())),
                        htlc.cltvExpiry(), htlc.incoming(), entry.getValue(), next - 1));
            }
        }
        firstStates.keySet().retainAll(remaining);
    }

    /** A state is a TLV stream of the commitment, and one for each HTLC, each after its length. */
    private static Set<Htlc> htlcs(WireReader in) throws MalformedMessage {
        Fields.required(stream(in), COMMITMENT_TXID, "txid");
        Set<Htlc> htlcs = new HashSet<>();
        while (!in.isAtEnd()) {
            TlvStream htlc = stream(in);
            // A hash of zeros is stored as an empty value.
            WireReader hash = Fields.required(htlc, PAYMENT_HASH, "payment hash");
            long expiry = Fields.required(htlc, EXPIRY, "expiry").u32("expiry");
            boolean incoming = Fields.bool(Fields.required(htlc, INCOMING, "direction"), "direction");
            // lnd commits to a peer's HTLC whatever its expiry, and that expiry is in no script of the commitment
            // (BOLT 3, "Offered HTLC Outputs").
            if (expiry >= CommitmentHtlc.CLTV_EXPIRY_LIMIT && !incoming) {
                throw in.malformed("expiry: not a block height");
            }
            htlcs.add(new Htlc(hash.isAtEnd() ? Bytes32.ZEROES : hash.bytes32("payment hash"),
                    Math.min(expiry, CommitmentHtlc.CLTV_EXPIRY_LIMIT - 1), incoming));
        }
        return htlcs;
    }

    private static TlvStream stream(WireReader in) throws MalformedMessage {
        return TlvCodec.anyRecords(in.bytes(Fields.length(in, in.bigSize("length"), "length"), "TLV stream"));
    }
}
