package lnhub.protocol.channel.simulation;

import java.util.List;
import lnhub.protocol.channel.Capacity;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;

/**
 * A channel between the hub and a peer that judges each message by {@link LdkRules}. Payments, their outcomes,
 * signatures, fee rates, lost connections and orders to close come in any order. The peer is played by the hub's own
 * code, which may sign later than an LDK would.
 */
final class LdkSimulation {
    private static final int STEPS = 250;
    private static final int[] FEERATES = {253, 500, 1_000, 2_500};
    /** After so many steps in which nobody pays any more, a close that is not agreed on never will be. */
    private static final int PATIENCE = 3_000;
    private static final long LEAST_OUTPUT_MSAT = 354_000;
    private static final Pair ROOMY = opened(Pair.drainable().alice.node.policy);
    private static final Pair TIGHT = opened(Records.with(Records.with(ChannelPolicy.DEFAULT,
            "maxHtlcValueInFlightPerMillion", 200_000), "maxAcceptedHtlcs", 5));

    private final Schedule schedule;
    private final Fault fault;
    private final Pair pair;
    private final End hub;
    private final End ldk;
    private final LdkRules rules;
    /** In some schedules many payments are too small for outputs. */
    private final boolean small;
    private final boolean closes;
    /** How many of the peer's messages its rules know of. */
    private int noted;
    private long payments;

    LdkSimulation(Schedule schedule, Fault fault) {
        this.schedule = schedule;
        this.fault = fault;
        this.pair = (schedule.percent(70) ? ROOMY : TIGHT).copy();
        this.hub = schedule.percent(50) ? pair.alice : pair.bob;
        this.ldk = pair.peerOf(hub);
        this.rules = new LdkRules(ldk);
        this.small = schedule.percent(30);
        this.closes = schedule.percent(50);
    }

    private static Pair opened(ChannelPolicy policy) {
        Pair pair = new Pair();
        pair.announced = false;
        pair.checksTransactions = false;
        List.of(pair.alice, pair.bob).forEach(end -> end.node.policy = policy);
        return pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
    }

    /** @return how many payments have succeeded @throws AssertionError when LDK, or another peer, closes the channel */
    long run() {
        pair.connect();
        int closing = closes ? schedule.below(STEPS) : STEPS;
        for (int i = 0; i < STEPS; i++) {
            schedule.nextStep();
            if (i == closing || i > closing && schedule.percent(2)) {
                close(schedule.percent(50) ? hub : ldk);
            }
            step();
        }
        for (int i = 0; closes && !isAgreed(); i++) {
            schedule.nextStep();
            check(i < PATIENCE, "no close is agreed on", hub.state().name() + ", " + ldk.state().name());
            goOn();
        }
        return pair.outcomes.values().stream().filter(Settlement::isFulfilled).count();
    }

    private static void check(boolean holds, String invariant, String what) {
        if (!holds) {
            Invariants.fail(invariant, what);
        }
    }

    private boolean isAgreed() {
        return hub.state() instanceof Closing && ldk.state() instanceof Closing;
    }

    private void step() {
        int dice = schedule.below(100);
        End end = schedule.percent(50) ? hub : ldk;
        if (dice < 60) {
            deliver(end);
        } else if (dice < 72) {
            pay(end);
        } else if (dice < 84) {
            sign(end);
        } else if (dice < 96) {
            pair.settle(end);
        } else if (dice < 99) {
            changeFees();
        } else {
            reconnect();
        }
        look();
    }

    /** Whatever is left to do; else time passes. */
    private void goOn() {
        if (!deliver(hub) && !deliver(ldk) && !pair.settle(hub) && !pair.settle(ldk) && !sign(hub) && !sign(ldk)) {
            for (End end : List.of(hub, ldk)) {
                end.node.nowMs += 5_000;
                end.tell(new Command.PayDebts());
            }
        }
        look();
    }

    /** After each step. */
    private void look() {
        note();
        for (End end : List.of(hub, ldk)) {
            boolean open = end.state() instanceof Normal
                    || closes && (end.state() instanceof NegotiatingClose || end.state() instanceof Closing);
            check(open, "no channel is closed by force", end.node + " is " + end.state().name());
        }
        if (hub.wantsDisconnect || ldk.wantsDisconnect) {
            reconnect();
            note();
        }
    }

    private void note() {
        for (; noted < ldk.sent.size(); noted++) {
            Message message = ldk.sent.get(noted);
            schedule.trace(() -> "ldk: " + Trace.of(message));
            rules.sent(message);
        }
    }

    // --- what happens ---

    private boolean deliver(End from) {
        if (from.wire.isEmpty()) {
            return false;
        }
        if (from == hub) {
            Message message = End.decode(hub.wire.peek());
            schedule.trace(() -> "hub: " + Trace.of(message));
            rules.received(message);
            pair.deliver(hub);
            if (message instanceof CommitmentSigned) {
                requireThatTheReserveIsLeft();
            }
        } else {
            pair.deliver(ldk);
        }
        return true;
    }

    /** For less lnd closes the channel, and Core Lightning's process ends. */
    private void requireThatTheReserveIsLeft() {
        ChannelParams params = ldk.commitments().params();
        Tally signed = Tally.of(ldk.commitments(), View.LOCAL, List.of());
        long leftMsat = signed.toOtherMsat() - signed.feesMsat(1, 0);
        check(params.funder() || leftMsat >= params.local().channelReserveSat() * 1000,
                "the funder keeps its reserve", leftMsat + " msat with " + signed.untrimmed() + " HTLCs");
    }

    private static boolean sign(End end) {
        boolean asked = end.signRequested;
        if (asked) {
            end.sign();
        }
        return asked;
    }

    private void close(End by) {
        schedule.trace(() -> by.node + " is told to close");
        by.tell(new Command.Close());
        look();
    }

    private void reconnect() {
        schedule.trace(() -> "reconnects");
        pair.disconnect();
        rules.disconnected();
        hub.wantsDisconnect = false;
        ldk.wantsDisconnect = false;
        pair.connect();
    }

    /** Both have the same estimates. */
    private void changeFees() {
        int feerate = FEERATES[schedule.below(FEERATES.length)];
        int weekly = Math.min(feerate, FEERATES[0] + schedule.below(800));
        for (End end : List.of(hub, ldk)) {
            end.node.feeratePerKw = feerate;
            end.node.weeklyPerKw = weekly;
        }
        schedule.trace(() -> "fees are " + feerate);
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref))
                .ifPresent(pair.alice::tell);
    }

    private void pay(End from) {
        if (!(from.state() instanceof Normal normal)) {
            return;
        }
        payments++;
        if (schedule.percent(33)) {
            pair.failures.put(payments, new FailureMessage.TemporaryNodeFailure());
        }
        long mostMsat = Capacity.of(normal).sendableMsat();
        if (from == hub && fault == Fault.BOLTS_ALONE) {
            payByTheBolts();
        } else if (mostMsat > 0) {
            long amountMsat = amountMsat(mostMsat);
            // LDK has a limit of its own for the rest, which the hub cannot know.
            pair.pay(from, payments, from == hub ? amountMsat : Math.max(amountMsat, LEAST_OUTPUT_MSAT));
        }
    }

    private long amountMsat(long mostMsat) {
        return switch (small ? 3 : schedule.below(5)) {
            case 0 -> mostMsat;
            case 1 -> Math.max(1, mostMsat / 2);
            case 2 -> 1_000_000;
            case 3 -> LEAST_OUTPUT_MSAT - 1_000 + schedule.below(3_000);
            default -> 1 + schedule.below((int) mostMsat);
        };
    }

    /** All that the next commitment leaves above the fee and the reserve, and the peer's limits allow. */
    private void payByTheBolts() {
        ChannelParams params = hub.commitments().params();
        Tally next = Tally.of(hub.commitments(), View.REMOTE_NEXT, hub.entity.link.proposed());
        long leftMsat = next.toOtherMsat() - params.remote().channelReserveSat() * 1000
                - (params.funder() ? next.feesMsat(1, 1) : 0);
        long amountMsat = Math.min(leftMsat, params.remote().maxHtlcValueInFlightMsat() - next.otherHtlcsMsat());
        if (amountMsat >= LEAST_OUTPUT_MSAT && next.otherHtlcs() < params.remote().maxAcceptedHtlcs()
                && hub.entity.link.takesHtlcs()
                && !((Live) hub.state()).funded().isShuttingDown()) {
            pair.payUnchecked(hub, payments, amountMsat);
        }
    }
}
