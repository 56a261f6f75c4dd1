package lnhub.routing.fees;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.routing.fees.PeerSignals.Channel;
import lnhub.routing.fees.PeerSignals.Control;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/**
 * Decides on the channels with one peer. Nodes drop updates that come too often (BOLT 7, "The channel_update Message"),
 * so regular ones are twelve hours apart, and there is at most one more in a day.
 */
record Review(PeerState state, List<FeeDecision> decisions) {
    private static final long REGULAR_MS = Flow.DAY_MS / 2;

    static Review of(PeerState state, PeerSignals signals, FeeSettings settings, long nowMs) {
        boolean auto = settings.mode() == FeeSettings.Mode.AUTO;
        Inputs inputs = state.inputs(signals);
        // Suggestions use up no updates.
        boolean regular = auto && !state.margin().isInForce()
                || FeeEngine.isOver(REGULAR_MS, state.decidedMs(), nowMs);
        boolean emergency = !regular && state.sold() && FeeEngine.isOver(Flow.DAY_MS, state.emergencyMs(), nowMs)
                && inputs.daysLeft() * Flow.DAY_MS < state.decidedMs() + REGULAR_MS - nowMs;
        boolean due = regular || emergency;
        long margin = settings.bounded(state.margin().ppm());
        Premium wanted = due ? Premium.next(state.premiumPpm(), margin, state.sold(), inputs)
                : new Premium(state.premiumPpm(), Optional.empty());
        long premium = settings.bounded(margin + wanted.ppm()) - margin;
        long discount = Discount.ppm(premium, inputs);

        List<Rule> rules = new ArrayList<>();
        state.margin().news().ifPresent(rules::add);
        wanted.rule().ifPresent(rules::add);
        if (emergency) {
            rules.add(Rule.EMERGENCY);
        }
        if (discount < premium) {
            rules.add(Rule.DISCOUNT);
        }
        if (margin != state.margin().ppm() || premium != wanted.ppm()) {
            rules.add(Rule.BOUNDS);
        }
        List<FeeDecision> decisions = new ArrayList<>();
        for (Channel channel : signals.channels()) {
            // A new channel does not wait: at the default fee it would be drained, and its peer's others undercut.
            if (channel.control() == Control.DEFAULT && auto || channel.control() != Control.PINNED && due) {
                RelayPolicy after = policy(channel, margin + premium, discount);
                if (!after.equals(channel.policy())) {
                    decisions.add(new FeeDecision(channel.ref(), signals.peer(), reasons(rules, channel, after), inputs,
                            margin, premium, channel.policy(), after));
                }
            }
        }
        if (decisions.isEmpty()) {
            return new Review(state, decisions);
        }
        // A suggestion changes no flow. If the next built on it, they would climb to the ceiling.
        PeerState decided = state.decided(nowMs, emergency);
        return new Review(auto ? decided.announced(premium) : decided, decisions);
    }

    private static RelayPolicy policy(Channel channel, long ppm, long discountPpm) {
        RelayPolicy now = channel.policy();
        return new RelayPolicy(now.feeBaseMsat(), ppm, now.cltvExpiryDelta(), now.htlcMinimumMsat(),
                Valve.htlcMaximumMsat(channel), new InboundFee(0, (int) -discountPpm));
    }

    private static List<Rule> reasons(List<Rule> ofPeer, Channel channel, RelayPolicy after) {
        List<Rule> rules = new ArrayList<>(ofPeer);
        boolean valve = after.htlcMaximumMsat() != channel.policy().htlcMaximumMsat();
        if (valve) {
            rules.add(Rule.VALVE);
        }
        if (rules.isEmpty() && after.feeProportionalMillionths() == channel.policy().feeProportionalMillionths()) {
            rules.add(Rule.DISCOUNT);
        }
        if (!rules.contains(Rule.START) && (channel.control() == Control.DEFAULT || rules.isEmpty())) {
            rules.addFirst(Rule.START);
        }
        return List.copyOf(rules);
    }
}
