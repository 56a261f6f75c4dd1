package lnhub.routing.fees;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
        List<Channel> channels = signals.reviewed(settings.mode());
        OptionalLong start = startPpm(state, channels, signals.othersPpm(), settings);
        // Suggestions use up no updates.
        boolean regular = auto && start.isPresent() || FeeEngine.isOver(REGULAR_MS, state.decidedMs(), nowMs);
        boolean emergency = !regular && state.sold() && FeeEngine.isOver(Flow.DAY_MS, state.emergencyMs(), nowMs)
                && inputs.daysLeft() * Flow.DAY_MS < state.decidedMs() + REGULAR_MS - nowMs;
        boolean due = regular || emergency;
        long marginBefore = start.orElse(state.margin().ppm());
        long premiumBefore = start.isPresent() ? 0 : state.premiumPpm();
        long bounded = settings.bounded(marginBefore);
        Premium wanted = due ? Premium.next(premiumBefore, bounded, state.sold(), inputs)
                : new Premium(premiumBefore, Optional.empty());
        long risePpm = wanted.rule().equals(Optional.of(Rule.SCARCE))
                ? settings.bounded(bounded + Premium.aboveRefillShare(premiumBefore, inputs)) - bounded : 0;
        long margin = start.isPresent() || wanted.rule().isPresent() ? bounded + risePpm
                : settings.bounded(Margin.next(bounded, inputs, state, nowMs));
        long premium = settings.bounded(margin + wanted.ppm() - risePpm) - margin;
        long discount = Discount.ppm(premium, inputs);

        List<Rule> rules = new ArrayList<>();
        start.ifPresent(_ -> rules.add(Rule.START));
        wanted.rule().ifPresent(rules::add);
        if (margin < bounded) {
            rules.add(Rule.IDLE);
        }
        if (emergency) {
            rules.add(Rule.EMERGENCY);
        }
        if (discount < premium) {
            rules.add(Rule.DISCOUNT);
        }
        if (bounded != marginBefore || premium != wanted.ppm() - risePpm) {
            rules.add(Rule.BOUNDS);
        }
        List<FeeDecision> decisions = new ArrayList<>();
        for (Channel channel : channels) {
            // A new channel does not wait: at the default fee it would be drained, and its peer's others undercut.
            if (due || auto && channel.control() != Control.ENGINE) {
                RelayPolicy after = policy(channel, margin + premium, discount);
                // Taking a channel over is a decision even where its policy stays.
                if (start.isPresent() || channel.control() != Control.ENGINE || !after.equals(channel.policy())) {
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
        // The margin outlasts a floor or ceiling that is in its way for a while.
        return new Review(auto ? decided.announced(margin == bounded ? marginBefore : margin, premium) : decided,
                decisions);
    }

    /**
     * Where the margin starts: at the highest fee that the channels have of their own, else at what others ask, but
     * not below {@link Margin#LEAST_START_PPM}.
     *
     * @return empty while the engine's margin holds: the operator has set no other fee since
     */
    private static OptionalLong startPpm(PeerState state, List<Channel> channels, OptionalLong othersPpm,
            FeeSettings settings) {
        OptionalLong own = channels.stream().filter(channel -> channel.control() != Control.DEFAULT)
                .mapToLong(channel -> channel.policy().feeProportionalMillionths()).max();
        if (own.isEmpty()) {
            return OptionalLong.of(Math.max(Margin.LEAST_START_PPM, othersPpm.orElse(0)));
        }
        long enginePpm = settings.bounded(state.margin().ppm()) + state.premiumPpm();
        boolean setByOperator = own.getAsLong() != enginePpm && channels.stream()
                .anyMatch(channel -> channel.control() == Control.UNPINNED || channel.control() == Control.PINNED);
        return setByOperator || !state.margin().isInForce() ? own : OptionalLong.empty();
    }

    private static RelayPolicy policy(Channel channel, long ppm, long discountPpm) {
        RelayPolicy now = channel.policy();
        return new RelayPolicy(now.feeBaseMsat(), ppm, now.cltvExpiryDelta(), now.htlcMinimumMsat(),
                HtlcMaximum.htlcMaximumMsat(channel), new InboundFee(0, (int) -discountPpm));
    }

    private static List<Rule> reasons(List<Rule> ofPeer, Channel channel, RelayPolicy after) {
        List<Rule> rules = new ArrayList<>(ofPeer);
        if (after.htlcMaximumMsat() != channel.policy().htlcMaximumMsat()) {
            rules.add(Rule.VALVE);
        }
        if (rules.isEmpty() && after.feeProportionalMillionths() == channel.policy().feeProportionalMillionths()) {
            rules.add(Rule.DISCOUNT);
        }
        if (!rules.contains(Rule.START) && (channel.control() != Control.ENGINE || rules.isEmpty())) {
            rules.addFirst(Rule.START);
        }
        return List.copyOf(rules);
    }
}
