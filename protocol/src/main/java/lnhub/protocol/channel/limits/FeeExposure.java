package lnhub.protocol.channel.limits;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.transactions.Trimming;

/**
 * What a commitment would leave to miners: its fee, and the HTLCs that are too small for outputs. lnd answers an HTLC
 * or an update_fee that brings it above 500,000 satoshi with an error, whoever pays, and repeats that at every
 * connection: such an update must not be proposed.
 */
public final class FeeExposure {
    public static final long TOLERATED_MSAT = 500_000_000L;
    /**
     * LDK closes a channel for any update_fee, a lower one too, while more is in dust than 10,000 msat for each satoshi
     * per 1000 weight units of its highest estimate. That is 253 at least.
     */
    private static final long NEVER_ALARMING_MSAT = 2_500_000L;

    private FeeExposure() {
    }

    /**
     * As lnd counts: every HTLC that either side still knows of is taken to be in both commitments.
     *
     * @param unsigned updates of both sides that are not signed yet, with the one in question
     */
    public static boolean isTolerated(Commitments commitments, List<Update> unsigned) {
        return isTolerated(commitments, unsigned, highestFeerate(commitments, unsigned), TOLERATED_MSAT);
    }

    /**
     * Whether the peer takes an update_fee. Without anchors a higher rate leaves more HTLCs without outputs, and what
     * exceeds its max_dust_htlc_exposure_msat it need not take (BOLT 2, "Updating Fees"): some close the channel, some
     * part from us at every connection. We would lose the same if the channel closed.
     */
    public static boolean isTolerated(Commitments commitments, List<Update> unsigned, int feerate, ChannelPolicy policy) {
        boolean makesDust = commitments.params().format().htlcPaysFee() && feerate > commitments.feeratePerKw();
        return isTolerated(commitments, unsigned, feerate,
                makesDust ? policy.maxDustExposureMsat() : TOLERATED_MSAT);
    }

    /** Whether some peer could close the channel if the rate changed now, whatever it changes to. */
    public static boolean mayAlarm(Commitments commitments) {
        return mayAlarm(commitments, List.of());
    }

    /** @param unsigned updates of both sides that are not signed yet: LDK counts them too */
    public static boolean mayAlarm(Commitments commitments, List<Update> unsigned) {
        ChannelParams params = commitments.params();
        return Stream.of(params.local(), params.remote())
                .map(side -> sum(commitments, unsigned, commitments.feeratePerKw(), side.dustLimitSat()))
                .anyMatch(sum -> sum.dustMsat > NEVER_ALARMING_MSAT);
    }

    private static boolean isTolerated(Commitments commitments, List<Update> unsigned, int feerate, long maxDustMsat) {
        ChannelParams params = commitments.params();
        return Stream.of(params.local(), params.remote())
                .map(side -> sum(commitments, unsigned, feerate, side.dustLimitSat()))
                .allMatch(sum -> sum.msat() <= TOLERATED_MSAT && sum.dustMsat <= maxDustMsat);
    }

    /** Of what is signed and what is proposed. */
    public static int highestFeerate(Commitments commitments, List<Update> unsigned) {
        int highest = commitments.feeratePerKw();
        for (Commitments.StagedFee fee : commitments.fees()) {
            highest = Math.max(highest, fee.feeratePerKw());
        }
        for (Update update : unsigned) {
            highest = update instanceof Update.Fee fee ? Math.max(highest, fee.feeratePerKw()) : highest;
        }
        return highest;
    }

    /** Of what is signed. */
    static int lowestFeerate(Commitments commitments) {
        return commitments.fees().stream().mapToInt(Commitments.StagedFee::feeratePerKw)
                .reduce(commitments.feeratePerKw(), Math::min);
    }

    private static Sum sum(Commitments commitments, List<Update> unsigned, int feerate, long dustLimitSat) {
        Sum sum = new Sum(commitments.params(), feerate, dustLimitSat);
        for (Htlc htlc : commitments.offered().htlcs()) {
            sum.add(htlc.amountMsat());
        }
        for (Htlc htlc : commitments.received().htlcs()) {
            sum.add(htlc.amountMsat());
        }
        for (Update update : unsigned) {
            if (update instanceof Update.Add add) {
                sum.add(add.amountMsat());
            }
        }
        return sum;
    }

    private static final class Sum {
        private final ChannelParams params;
        private final int feerate;
        private final long dustLimitSat;
        private int untrimmed;
        private long dustMsat;

        Sum(ChannelParams params, int feerate, long dustLimitSat) {
            this.params = params;
            this.feerate = feerate;
            this.dustLimitSat = dustLimitSat;
        }

        /** In one commitment its claim is the larger of the two, and the HTLC dust the sooner. */
        void add(long amountMsat) {
            if (Trimming.isTrimmed(params.format(), false, amountMsat, feerate, dustLimitSat)) {
                dustMsat += amountMsat;
            } else {
                untrimmed++;
            }
        }

        long msat() {
            return dustMsat + Trimming.commitmentFeeSat(params.format(), feerate, untrimmed) * 1000;
        }
    }
}
