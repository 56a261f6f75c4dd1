package lnhub.protocol.channel;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What a channel has been told of the chain and does not record.
 *
 * @param height up to which block this channel has been told what concerns it; empty while that is looked up. The
 *     tip may be further on, and what the blocks up to there hold, or have undone, not told yet
 * @param spend the transaction that was last seen in the mempool to spend the funding output
 * @param unfunded whether the funding transaction was found not to be deep in the chain, which it may then never be
 * @param expiring HTLCs of ours whose outcome upstream waits for, each with the height at which that was asked
 *     first: it is answered when this channel has been told as much of the chain
 * @param rivals what somebody else was seen to take there
 * @param haste what the operator wants a commitment to pay there
 * @param closing the height at which a commitment began to wait for a block, as far as this process knows
 * @param refused the first outputs of claims that have had coins in vain, in the order of their turns
 * @param tooDear the first outputs of claims that gave their coins back, each with the rate that its budget paid
 * @param belowMinimum claims by txid, each with the last height at which it paid less than the mempool asked for, or
 *     waited for far less than is due now
 */
public record Hearsay(OptionalInt height, Optional<Seen> spend, boolean unfunded, Map<Origin, Integer> expiring,
        Rivals rivals, Optional<Command.Hasten> haste, OptionalInt closing, List<OutPoint> refused,
        Map<OutPoint, Long> tooDear, Map<Bytes32, Integer> belowMinimum) {
    static final Hearsay UNKNOWN = new Hearsay(OptionalInt.empty(), Optional.empty(), false, Map.of(), Rivals.NONE,
            Optional.empty(), OptionalInt.empty(), List.of(), Map.of(), Map.of());

    Hearsay at(OptionalInt height) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, tooDear, belowMinimum);
    }

    Hearsay with(Optional<Seen> spend) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, tooDear, belowMinimum);
    }

    Hearsay unfunded(boolean unfunded) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, tooDear, belowMinimum);
    }

    Hearsay with(Map<Origin, Integer> expiring) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, tooDear, belowMinimum);
    }

    Hearsay with(Rivals rivals) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, tooDear, belowMinimum);
    }

    Hearsay with(Command.Hasten wanted) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, Optional.of(wanted), closing, refused,
                tooDear, belowMinimum);
    }

    Hearsay closing(int since) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, OptionalInt.of(since), refused, tooDear,
                belowMinimum);
    }

    /** The blocks up to this height count neither for a commitment nor for its children. */
    Hearsay waitingAnew(List<PublishedClaim> children, int since) {
        Map<Bytes32, Integer> more = new HashMap<>(belowMinimum);
        children.forEach(child -> more.merge(child.txid(), since - 1, Math::max));
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, OptionalInt.of(since), refused, tooDear,
                Map.copyOf(more));
    }

    /** A commitment whose child has room in the mempool again waits anew. @param claims all that are published */
    Hearsay comparing(List<PublishedClaim> claims, Context context) {
        Map<Bytes32, Integer> now = new HashMap<>();
        int roomSince = 0;
        for (PublishedClaim claim : claims) {
            if (claim.feeratePerKw() < context.feerates().mempoolMinimum()) {
                now.put(claim.txid(), context.blockHeight());
            } else if (belowMinimum.containsKey(claim.txid())) {
                now.put(claim.txid(), belowMinimum.get(claim.txid()));
                roomSince = Math.max(roomSince, Math.min(now.get(claim.txid()) + 1, context.blockHeight()));
            }
        }
        OptionalInt since = closing.isEmpty() ? closing : OptionalInt.of(Math.max(closing.getAsInt(), roomSince));
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, since, refused, tooDear, Map.copyOf(now));
    }

    /**
     * For how many blocks its fee was found too low. Once the mempool has room for it again, those in which it had
     * none say nothing: it would leap to its whole budget just when fees have fallen.
     */
    int waited(PublishedClaim claim, Context context) {
        boolean hasRoom = claim.feeratePerKw() >= context.feerates().mempoolMinimum();
        return context.blocksWaited(hasRoom ? belowMinimum.getOrDefault(claim.txid(), claim.height() - 1) + 1
                : claim.height());
    }

    /** What waits for its turn keeps its place: it may have failed with what the one before it had left. */
    Hearsay refusing(OutPoint first) {
        return refused.contains(first) ? this : withLast(first);
    }

    private Hearsay withLast(OutPoint first) {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing,
                Stream.concat(refused.stream().filter(other -> !other.equals(first)), Stream.of(first)).toList(),
                tooDear, belowMinimum);
    }

    Hearsay tooDear(ClaimBatch batch, long paidPerKw) {
        Map<OutPoint, Long> more = new HashMap<>(tooDear);
        more.put(first(batch), paidPerKw);
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, Map.copyOf(more),
                belowMinimum).refusing(first(batch));
    }

    /** It has a new transaction: what it paid with former coins says nothing any more. */
    Hearsay paying(ClaimBatch batch) {
        Map<OutPoint, Long> less = new HashMap<>(tooDear);
        less.remove(first(batch));
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, refused, Map.copyOf(less),
                belowMinimum);
    }

    /**
     * A block has taken an output, so another claim has had its turn. A peer can have any HTLC refused once, together
     * with a small one: it would wait behind all that expire later, however little they are worth.
     */
    Hearsay withoutRefusals() {
        return new Hearsay(height, spend, unfunded, expiring, rivals, haste, closing, List.of(), tooDear,
                belowMinimum);
    }

    /**
     * What has had coins in vain has them again in the moment in which the next claim asks. So all such ask last, and
     * take turns: however many claims a peer keeps out of the mempool, each of the others is the first in its time.
     */
    Comparator<ClaimBatch> failedLast(Context context) {
        return Comparator.comparingInt(batch -> hasFailed(batch, context) ? 1 + refused.indexOf(first(batch)) : -1);
    }

    /** These ask in this order: the first of those that take turns has had its own. */
    Hearsay asking(List<ClaimBatch> batches, Context context) {
        return batches.stream().filter(batch -> hasFailed(batch, context)).findFirst()
                .map(batch -> withLast(first(batch))).orElse(this);
    }

    /**
     * Too dear, until fees have fallen to what it paid with the coins that it got; or refused. Not an HTLC that nobody
     * else was seen to take: it was refused for another in its transaction, or since the mempool asked for more than
     * was known, and what is worth far less would keep its coin.
     */
    private boolean hasFailed(ClaimBatch batch, Context context) {
        return isTooDear(batch, context) || refused.contains(first(batch)) && mayBeKeptOut(batch.claims());
    }

    boolean isTooDear(ClaimBatch batch, Context context) {
        return tooDear.getOrDefault(first(batch), Long.MAX_VALUE) < batch.leastWorthACoin(context);
    }

    private boolean mayBeKeptOut(List<Claim> claims) {
        return claims.getFirst().kind() == Claim.Kind.ANCHOR
                || rivals.hasAny(claims.stream().map(Claim::outPoint).toList());
    }

    private static OutPoint first(ClaimBatch batch) {
        return batch.claims().getFirst().outPoint();
    }

    /**
     * A transaction of the mempool: it may be gone since.
     *
     * @param height of the tip when it was seen, or the first of those whose place it has taken
     */
    public record Seen(Bytes transaction, int height) {
    }
}
