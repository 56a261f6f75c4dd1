package lnhub.protocol.channel.limits;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.transactions.Trimming;

/**
 * What a commitment would leave to miners: its fee, and the HTLCs that are too small for outputs. lnd answers an HTLC
 * or an update_fee that brings it above 500,000 satoshi with an error, whoever pays, and repeats that at every
 * connection: such an update must not be proposed. Our own limit is {@link ChannelPolicy#maxDustExposureMsat}.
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
     * Whether we may offer an HTLC. Dust of the peer's that we fail back keeps none with an output away.
     *
     * @param proposing with the one in question
     */
    static boolean isTolerated(Commitments commitments, UnsignedUpdates proposing, boolean isDust,
            ChannelPolicy policy) {
        List<Update> unsigned = proposing.unsigned();
        int feerate = highestFeerate(commitments, unsigned);
        return isWithin(commitments, unsigned, feerate, policy.maxDustExposureMsat())
                || !isDust && isWithin(commitments, unsigned, feerate, TOLERATED_MSAT)
                        && kept(commitments, proposing, List.of()).msat() <= policy.maxDustExposureMsat();
    }

    /** Whether we may send an update_fee. Our own limit does not stand in the way of a lower rate. */
    public static boolean isTolerated(Commitments commitments, List<Update> unsigned, int feerate, ChannelPolicy policy) {
        return isWithin(commitments, unsigned, feerate,
                feerate > commitments.feeratePerKw() ? policy.maxDustExposureMsat() : TOLERATED_MSAT);
    }

    /** Of the peer's next commitment at the highest rate. @param asked HTLCs of the peer's that are left out */
    public static Kept kept(Commitments commitments, UnsignedUpdates link, List<Htlc.Received> asked) {
        return new Kept(commitments.proposing(link.proposed(), List.of()), View.REMOTE_NEXT,
                highestFeerate(commitments, link.proposed()),
                htlc -> link.isTakenOn(htlc) && asked.stream().noneMatch(other -> other.id() == htlc.id()));
    }

    /** The exposure of the HTLCs that we answer for: those that we offer, and those of the peer's that we take on. */
    public static final class Kept {
        private final Sum local;
        private final Sum remote;

        Kept(Commitments commitments, View view, int feerate, Predicate<Htlc.Received> takenOn) {
            ChannelParams params = commitments.params();
            this.local = new Sum(params, feerate, params.local().dustLimitSat());
            this.remote = new Sum(params, feerate, params.remote().dustLimitSat());
            commitments.offered().htlcs().stream().filter(htlc -> view.carries(htlc) && htlc.removal().isEmpty())
                    .forEach(this::add);
            commitments.received().htlcs().stream().filter(takenOn.and(view::carries)).forEach(this::add);
        }

        private void add(Htlc htlc) {
            local.add(htlc.amountMsat());
            remote.add(htlc.amountMsat());
        }

        /** In the dearer of the two commitments. */
        long msat() {
            return Math.max(local.msat(), remote.msat());
        }

        /** Counts the HTLC, and says whether the limit still holds. */
        public boolean takes(Htlc.Received htlc, ChannelPolicy policy) {
            add(htlc);
            return msat() <= policy.maxDustExposureMsat();
        }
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

    /** As lnd counts: every HTLC that either side still knows of is taken to be in both commitments. */
    private static boolean isWithin(Commitments commitments, List<Update> unsigned, int feerate, long limitMsat) {
        ChannelParams params = commitments.params();
        return Stream.of(params.local(), params.remote())
                .map(side -> sum(commitments, unsigned, feerate, side.dustLimitSat()))
                .allMatch(sum -> sum.msat() <= Math.min(TOLERATED_MSAT, limitMsat));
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
