package lnhub.protocol.channel.commitment;

import java.util.List;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.Trimming;

/**
 * The sums of one commitment before its limits are checked: a side that proposed too much is below zero here. Asked
 * for with each HTLC added, so it is counted without building the commitment. While a splice is pending each
 * side has the least that any funding gives it, since an update must be valid for all (BOLT 2, "Splice Completion").
 */
public final class Tally {
    private final ChannelParams params;
    private final boolean local;
    private final long dustLimitSat;
    private final long otherDustLimitSat;
    private final int feeratePerKw;
    private long toHolderMsat;
    private long toOtherMsat;
    private int otherHtlcs;
    private long otherHtlcsMsat;
    private long inFlightMsat;
    private int untrimmed;
    private int holderUntrimmed;
    private int otherUntrimmed;
    private long dustMsat;
    private long otherDustMsat;
    private long claimFeesMsat;

    private Tally(Commitments commitments, View view, int feeratePerKw) {
        this.params = commitments.params();
        this.local = view.isLocal();
        this.dustLimitSat = (local ? params.local() : params.remote()).dustLimitSat();
        this.otherDustLimitSat = (local ? params.remote() : params.local()).dustLimitSat();
        this.feeratePerKw = feeratePerKw;
        long localMsat = Long.MAX_VALUE;
        long remoteMsat = Long.MAX_VALUE;
        for (Funding funding : commitments.fundings()) {
            localMsat = Math.min(localMsat, commitments.localMsatOn(funding));
            remoteMsat = Math.min(remoteMsat, commitments.remoteMsatOn(funding));
        }
        this.toHolderMsat = local ? localMsat : remoteMsat;
        this.toOtherMsat = local ? remoteMsat : localMsat;
    }

    /**
     * @param proposed updates that no commitment_signed covers yet: those of the side that does not hold the
     *     commitment, since only the other side's signature brings them into it
     */
    public static Tally of(Commitments commitments, View view, List<Update> proposed) {
        int feerate = commitments.feerate(view);
        for (Update update : proposed) {
            feerate = update instanceof Update.Fee fee ? fee.feeratePerKw() : feerate;
        }
        Tally tally = new Tally(commitments, view, feerate);
        tally.offered(commitments, view);
        tally.received(commitments, view);
        for (Update update : proposed) {
            tally.propose(commitments, update);
        }
        return tally;
    }

    private void offered(Commitments commitments, View view) {
        for (Htlc.Offered htlc : commitments.offered().htlcs()) {
            if (view.carries(htlc)) {
                add(local, htlc.amountMsat());
            } else if (view.hasPaid(htlc)) {
                pay(local, htlc.amountMsat());
            }
        }
    }

    private void received(Commitments commitments, View view) {
        for (Htlc.Received htlc : commitments.received().htlcs()) {
            if (view.carries(htlc)) {
                add(!local, htlc.amountMsat());
            } else if (view.hasPaid(htlc)) {
                pay(!local, htlc.amountMsat());
            }
        }
    }

    private void propose(Commitments commitments, Update update) {
        switch (update) {
            case Update.Add add -> add(false, add.amountMsat());
            case Update.Remove remove -> {
                HtlcTable<? extends Htlc> table = local ? commitments.offered() : commitments.received();
                long amountMsat = table.get(remove.id()).orElseThrow().amountMsat();
                count(true, amountMsat, -1);
                toHolderMsat += amountMsat;
                if (remove.settlement().isFulfilled()) {
                    pay(true, amountMsat);
                }
            }
            case Update.Fee fee -> { }
        }
    }

    private void add(boolean byHolder, long amountMsat) {
        if (byHolder) {
            toHolderMsat -= amountMsat;
        } else {
            toOtherMsat -= amountMsat;
        }
        count(byHolder, amountMsat, 1);
    }

    private void pay(boolean byHolder, long amountMsat) {
        toHolderMsat += byHolder ? -amountMsat : amountMsat;
        toOtherMsat += byHolder ? amountMsat : -amountMsat;
    }

    private void count(boolean byHolder, long amountMsat, int by) {
        inFlightMsat += by * amountMsat;
        if (!byHolder) {
            otherHtlcs += by;
            otherHtlcsMsat += by * amountMsat;
        }
        if (isTrimmed(byHolder, amountMsat)) {
            dustMsat += by * amountMsat;
        } else {
            untrimmed += by;
            holderUntrimmed += byHolder ? by : 0;
            // What the peer has offered we claim on our own commitment, with the heavier transaction.
            claimFeesMsat += by * Trimming.htlcTxFeeSat(params.format(), byHolder && local, feeratePerKw) * 1000;
        }
        if (isTrimmedByOther(byHolder, amountMsat)) {
            otherDustMsat += by * amountMsat;
        } else {
            otherUntrimmed += by;
        }
    }

    private boolean isTrimmed(boolean byHolder, long amountMsat) {
        return Trimming.isTrimmed(params.format(), byHolder, amountMsat, feeratePerKw, dustLimitSat);
    }

    private boolean isTrimmedByOther(boolean byHolder, long amountMsat) {
        return Trimming.isTrimmed(params.format(), !byHolder, amountMsat, feeratePerKw, otherDustLimitSat);
    }

    /** What is left to the commitment's holder, before fees. */
    public long toHolderMsat() {
        return toHolderMsat;
    }

    public long toOtherMsat() {
        return toOtherMsat;
    }

    public int feeratePerKw() {
        return feeratePerKw;
    }

    /** In the HTLCs of both directions. */
    public long inFlightMsat() {
        return inFlightMsat;
    }

    /** HTLCs that the side which does not hold the commitment has offered: those its limits are about. */
    public int otherHtlcs() {
        return otherHtlcs;
    }

    public long otherHtlcsMsat() {
        return otherHtlcsMsat;
    }

    /** HTLCs that have an output, each with a signature of its own. */
    public int untrimmed() {
        return untrimmed;
    }

    /**
     * Value that no output carries: it would be lost to fees (BOLT 2, max_dust_htlc_exposure_msat). Were the same HTLCs
     * in the other side's commitment, whose dust limit is another, it might be more: either may be published.
     */
    public long dustMsat() {
        return Math.max(dustMsat, otherDustMsat);
    }

    /** What the miner gets, in the dearer of the two commitments: the dust and the fee. */
    public long feeExposureMsat() {
        return Math.max(dustMsat + Trimming.commitmentFeeSat(params.format(), feeratePerKw, untrimmed) * 1000,
                otherDustMsat + Trimming.commitmentFeeSat(params.format(), feeratePerKw, otherUntrimmed) * 1000);
    }

    /** In either commitment: much dust in one says nothing of what the other gets. @param before of the same side */
    public boolean addsDustBeyond(long mostMsat, Tally before) {
        return dustMsat > Math.max(before.dustMsat, mostMsat)
                || otherDustMsat > Math.max(before.otherDustMsat, mostMsat);
    }

    /** What HTLC transactions pay at this rate where it is signed in advance, without anchors: it is lost too. */
    public long claimFeesMsat() {
        return claimFeesMsat;
    }

    /** Whether an HTLC that the side offers which does not hold the commitment is part of {@link #dustMsat}. */
    public boolean isDust(long amountMsat) {
        return isTrimmed(false, amountMsat) || isTrimmedByOther(false, amountMsat);
    }

    /** What the funder pays: the fee, and both anchors. @param extraHtlcs to leave room for */
    public long feesMsat(int factor, int extraHtlcs) {
        return feesMsat(params.format(), feeratePerKw, untrimmed + extraHtlcs, factor);
    }

    /** The same without the holder's HTLCs: the other side may not have known of them when it added its own. */
    public long feesWithoutHoldersHtlcsMsat() {
        return feesMsat(1, -holderUntrimmed);
    }

    /** The fee of a commitment, and both anchors. @param untrimmed how many HTLCs have an output */
    public static long feesMsat(CommitmentFormat format, int feeratePerKw, int untrimmed, int factor) {
        return (factor * Trimming.commitmentFeeSat(format, feeratePerKw, untrimmed) + format.anchorsSat()) * 1000;
    }
}
