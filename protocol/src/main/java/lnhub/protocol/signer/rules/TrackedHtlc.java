package lnhub.protocol.signer.rules;

import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.units.Bytes32;

/**
 * An HTLC from its reservation until no commitment that is not revoked has it, or until the chain has ended it.
 *
 * @param offered whether we pay it
 * @param local the commitments of ours that have it
 * @param remote those of the peer's
 * @param fulfilled how it was removed; the first side to remove it decides that for both
 * @param covers whether it is an incoming one that is irrevocably committed on a buried funding, and not failed
 */
public record TrackedHtlc(boolean offered, long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Span local,
        Span remote, boolean fulfilled, boolean covers) {

    /** Commitment numbers. @param until the first that no longer has it */
    public record Span(long from, long until) {
        static final long NEVER = Long.MAX_VALUE;
        static final Span NONE = new Span(NEVER, NEVER);

        boolean has(long number) {
            return from <= number && number < until;
        }

        boolean isAdded() {
            return from != NEVER;
        }

        boolean isRemoved() {
            return until != NEVER;
        }
    }

    /** Each side counts its own ids. */
    record Key(boolean offered, long id) {
    }

    /** In no commitment yet. @param side whose commitment {@code htlc} is worded for */
    static TrackedHtlc of(CommitmentHtlc htlc, Side side) {
        return new TrackedHtlc(side.isOffered(htlc), htlc.id(), htlc.amountMsat(), htlc.paymentHash(),
                htlc.cltvExpiry(), Span.NONE, Span.NONE, false, false);
    }

    Key key() {
        return new Key(offered, id);
    }

    CommitmentHtlc in(Side side) {
        return new CommitmentHtlc(offered == (side == Side.LOCAL), id, amountMsat, paymentHash, cltvExpiry);
    }

    Span span(Side side) {
        return side == Side.LOCAL ? local : remote;
    }

    boolean isReserved() {
        return offered && !local.isAdded() && !remote.isAdded();
    }

    boolean isRemoved() {
        return local.isRemoved() || remote.isRemoved();
    }

    /** Whether that commitment has paid it to its recipient. */
    boolean isPaidIn(Side side, long number) {
        return fulfilled && span(side).until <= number;
    }

    TrackedHtlc with(Side side, Span span, boolean isFulfilled) {
        return new TrackedHtlc(offered, id, amountMsat, paymentHash, cltvExpiry, side == Side.LOCAL ? span : local,
                side == Side.REMOTE ? span : remote, isFulfilled, covers);
    }

    TrackedHtlc covering(boolean isCover) {
        return new TrackedHtlc(offered, id, amountMsat, paymentHash, cltvExpiry, local, remote, fulfilled, isCover);
    }
}
