package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.transactions.CommitmentHtlc;

/**
 * HTLCs of the peer's revoked commitments that are to be remembered outside the channel's state, since there is no end
 * to them. They leave in chunks, so that each costs little more than its own bytes.
 *
 * @param stored how many have left for good
 * @param pending those after them, in order
 */
public record RevokedQueue(long stored, List<RevokedHtlc> pending) {
    /** HTLCs per chunk. */
    public static final int CHUNK = 64;
    /** Above it no HTLC is taken on until the store has caught up. */
    static final int MAX_PENDING = 64 * CHUNK;
    /** Those that are failed back for that come here too. Above it none is heard any more. */
    public static final int MAX_HEARD = 4 * MAX_PENDING;

    static final RevokedQueue EMPTY = new RevokedQueue(0, List.of());

    public static RevokedHtlc entry(Htlc htlc, long lastNumber) {
        boolean offeredByPeer = htlc instanceof Htlc.Received;
        return RevokedHtlc.of(new CommitmentHtlc(offeredByPeer, htlc.id(), htlc.amountMsat(), htlc.paymentHash(),
                htlc.cltvExpiry()), htlc.since(), Math.max(htlc.since(), lastNumber));
    }

    RevokedQueue with(List<RevokedHtlc> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<RevokedHtlc> all = new ArrayList<>(pending.size() + more.size());
        all.addAll(pending);
        all.addAll(more);
        return new RevokedQueue(stored, all);
    }

    /** @param upTo how many are stored now */
    RevokedQueue storedUpTo(long upTo) {
        if (upTo <= stored) {
            return this;
        }
        int leaving = Math.toIntExact(Math.min(upTo - stored, pending.size()));
        return new RevokedQueue(stored + leaving, List.copyOf(pending.subList(leaving, pending.size())));
    }

    /** Without HTLCs whose last commitment is below this number. Full chunks stay: they are on their way. */
    RevokedQueue pruned(long belowNumber) {
        int inChunks = pending.size() / CHUNK * CHUNK;
        return new RevokedQueue(stored, Stream.concat(pending.stream().limit(inChunks),
                pending.stream().skip(inChunks).filter(htlc -> htlc.lastNumber() >= belowNumber)).toList());
    }

    /** Whether a chunk that waits ends here. One of records that a failover has lost says nothing of what waits now. */
    public boolean awaits(long upTo) {
        return upTo > stored && upTo <= stored + pending.size();
    }

    /**
     * Whether a chunk before the one that ends here is not known to be stored: its write may have failed. Then both are
     * stored again.
     *
     * @param heard up to where the store has confirmed all, which is not recorded yet
     */
    public boolean leavesGap(long upTo, long heard) {
        return upTo - CHUNK > Math.max(stored, heard);
    }

    /** Nothing of this channel has ever been stored, or all of it is to be forgotten. */
    public boolean isEmpty() {
        return stored == 0 && pending.isEmpty();
    }

    public boolean isFull() {
        return pending.size() >= MAX_PENDING;
    }

    /** Far more than wait while the store does its work. */
    public boolean isLong() {
        return pending.size() >= 4 * CHUNK;
    }

    /** The full chunks, each with the index of its first HTLC. @param from those before are on their way already */
    public List<Effect.StoreRevoked> chunks(long from) {
        List<Effect.StoreRevoked> chunks = new ArrayList<>();
        for (int i = 0; i + CHUNK <= pending.size(); i += CHUNK) {
            if (stored + i >= from) {
                chunks.add(new Effect.StoreRevoked(stored + i, List.copyOf(pending.subList(i, i + CHUNK))));
            }
        }
        return chunks;
    }
}
