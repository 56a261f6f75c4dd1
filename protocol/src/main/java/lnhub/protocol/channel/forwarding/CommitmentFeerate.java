package lnhub.protocol.channel.forwarding;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.FeeExposure;
import lnhub.protocol.channel.limits.Limits;
import lnhub.protocol.transactions.CommitmentFormat;

/**
 * What commitments of channels that we have opened should pay (BOLT 2, "Updating Fees"). Peers close a channel whose
 * commitment would not enter their mempool, and cannot use one that pays far more than the network asks for.
 */
public final class CommitmentFeerate {
    /** With anchors the rest is paid when it is needed: 10 satoshi per virtual byte, as lnd has it. */
    private static final int HIGHEST_WITH_ANCHORS = 2_500;
    /**
     * What is paid in advance is lost when the channel closes. Where a mempool asks for more than 100 satoshi per
     * virtual byte, a child can pay the rest.
     */
    private static final int HIGHEST_FOR_MEMPOOLS = 25_000;
    /** A difference of less is not worth a round of signatures. */
    private static final int WORTHWHILE_PERCENT = 10;
    private static final int BLOCKS_OF_A_WEEK = 1008;
    private static final int BLOCKS_OF_SLOWEST_ESTIMATE = 100;
    /** Of the mempool's minimum, what at most a transaction pays that may wait for a week. */
    private static final long CREDIBLE_PERCENT = 250;
    /**
     * So many HTLCs of the peer's we could still pay for after a raise. Without that it could offer none, since nobody
     * offers what the funder cannot pay for, and lnd closes the channel when they cross the raise: as many as the parts
     * that it makes of a payment.
     */
    private static final int ROOM_HTLCS = 16;
    /** What we pay above what peers ask for at least; more than the difference that we leave alone. */
    private static final int MARGIN_PERCENT = 25;

    private CommitmentFeerate() {
    }

    /** Enough for a mempool like ours, and no more than needed. */
    static int wanted(CommitmentFormat format, Context context) {
        int needed = needed(format, context);
        return format.allowsCpfp()
                ? Math.max(Math.min(context.feeratePerKw(), HIGHEST_WITH_ANCHORS), needed) : needed;
    }

    /**
     * For open_channel. Core Lightning refuses one that pays less than half of its estimate for 100 blocks, though it
     * takes any update_fee that mempools do: once the channel is open, {@link #due} lowers it as usual.
     */
    public static int opening(CommitmentFormat format, Context context) {
        if (!format.funderPaysFee()) {
            return 0;
        }
        int accepted = withMargin(context.feerates().feerateWithin(BLOCKS_OF_SLOWEST_ESTIMATE) / 2);
        return Math.max(wanted(format, context), Math.min(accepted, context.policy().maxFeeratePerKw()));
    }

    /**
     * What peers may close a channel for when it pays less. With anchors that is what confirms within a week: an LDK
     * without a bitcoind of its own takes that for the minimum of mempools. Estimates differ a little, and one that is
     * many times the minimum is none to pay for in advance.
     */
    private static int needed(CommitmentFormat format, Context context) {
        if (format.allowsCpfp()) {
            long credible = context.feerates().mempoolMinimum() * CREDIBLE_PERCENT / 100;
            return (int) Math.min(withinAWeek(context), Math.max(HIGHEST_WITH_ANCHORS, credible));
        }
        return Math.min(Math.max(context.feeratePerKw(), minimum(context)), context.policy().maxFeeratePerKw());
    }

    /**
     * Full mempools differ a little, and their minimum moves all the time: LDK closes a channel at once when an
     * update_fee is below the minimum that it knows. All that are not full ask for the same.
     */
    private static int minimum(Context context) {
        int minimum = context.feerates().mempoolMinimum();
        return minimum <= context.policy().minFeeratePerKw() ? minimum : withMargin(minimum);
    }

    private static int withinAWeek(Context context) {
        return Math.min(withMargin(context.feerates().feerateWithin(BLOCKS_OF_A_WEEK)), HIGHEST_FOR_MEMPOOLS);
    }

    private static int withMargin(int feeratePerKw) {
        return (int) Math.min(feeratePerKw + (long) feeratePerKw * MARGIN_PERCENT / 100, Integer.MAX_VALUE);
    }

    /** The change that a new block or new estimates make necessary: to what is wanted, or as near as can be paid. */
    public static Optional<Command.ChangeFeerate> due(ChannelState state, Context context) {
        if (!(state instanceof Normal normal) || !normal.funded().params().setsFeerate()) {
            return Optional.empty();
        }
        Commitments commitments = normal.funded().commitments();
        int current = commitments.feeratePerKw();
        int wanted = wanted(commitments.params().format(), context);
        int needed = needed(commitments.params().format(), context);
        boolean careless = wanted < current && !context.feerates().areCurrent();
        if (careless || !isWorthwhile(current, wanted) || needed <= current && FeeExposure.mayAlarm(commitments)) {
            return Optional.empty();
        }
        // A bitcoind that has restarted knows its estimates, but not what its mempool asked for. Others' still do.
        int payable = wanted < current ? Math.min(current, Math.max(wanted, withinAWeek(context)))
                : highestPayable(commitments, wanted, needed, context.policy());
        return isWorthwhile(current, payable) ? Optional.of(new Command.ChangeFeerate(payable)) : Optional.empty();
    }

    /**
     * With anchors the room for HTLCs is given up only where that is enough: whoever closes for less would close all
     * the same, and the rest is paid when it is needed.
     */
    private static int highestPayable(Commitments commitments, int wanted, int needed, ChannelPolicy policy) {
        int withRoom = payable(commitments, wanted, ROOM_HTLCS, policy);
        int without = payable(commitments, needed, 0, policy);
        boolean helps = withMargin(without) >= needed || !commitments.params().format().allowsCpfp();
        return helps ? Math.max(withRoom, without) : withRoom;
    }

    /** Whether the peer can still offer some HTLCs at the rate that is proposed. */
    public static boolean leavesRoom(Commitments commitments, List<Update> proposed) {
        return Limits.funderCanPay(commitments, View.REMOTE_NEXT, proposed, ROOM_HTLCS);
    }

    private static boolean isWorthwhile(int current, int next) {
        return Math.abs((long) next - current) * 100 >= (long) current * WORTHWHILE_PERCENT;
    }

    /** @param room for how many more HTLCs */
    private static int payable(Commitments commitments, int wanted, int room, ChannelPolicy policy) {
        int payable = commitments.feeratePerKw();
        int tooHigh = wanted + 1;
        while (tooHigh - payable > 1) {
            int middle = payable + (tooHigh - payable) / 2;
            List<Update> fee = List.of(new Update.Fee(middle));
            if (Limits.funderCanPay(commitments, View.REMOTE_NEXT, fee, room)
                    && isAllowed(commitments, fee, fee, policy)) {
                payable = middle;
            } else {
                tooHigh = middle;
            }
        }
        return payable;
    }

    /** Whether we can pay the proposed rate above our reserve, and the peer will not take fright at it. */
    public static boolean isAllowed(Commitments commitments, List<Update> proposed, List<Update> unsigned,
            ChannelPolicy policy) {
        Tally next = Tally.of(commitments, View.REMOTE_NEXT, proposed);
        return Limits.funderCanPay(commitments, View.REMOTE_NEXT, proposed, 0)
                && !Limits.raisesClaimsTooFar(commitments, next, policy)
                && FeeExposure.isTolerated(commitments, unsigned, next.feeratePerKw(), policy);
    }
}
