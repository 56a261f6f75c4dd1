package lnhub.routing.fees;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.protocol.crypto.PublicKey;

/** Chooses which peers to refill, from which, and what that may cost. */
final class Rebalancing {
    private static final int MAX_IN_A_ROUND = 5;
    private static final int MAX_SOURCES = 8;
    private static final long LEAST_MSAT = 20_000_000;
    /** Larger payments seldom find a route. */
    private static final long MOST_MSAT = 1_000_000_000;
    private static final long PAUSE_MS = Flow.DAY_MS / 8;
    private static final double LOW_SHARE = 0.45;
    /** A refill is to sell within this time at the lasting flow. */
    private static final int DAYS = 14;
    private static final double SHARE_THAT_SELLS = 0.7;

    private record Side(PublicKey peer, PeerState state, Inputs inputs) {
        /** What it has sold for lately, as far as that is still asked; less a share for what will not sell. */
        long resalePpm() {
            return (long) (SHARE_THAT_SELLS
                    * Math.min(inputs.lasting().earnedPpm(), state.margin().ppm() + state.premiumPpm()));
        }

        /** Its premium, and its margin as far as the flow would take the balance within that time. */
        long forgonePpm() {
            return state.premiumPpm() + (long) (state.margin().ppm() * Math.min(1, DAYS / inputs.daysLeft()));
        }

        long surplusMsat() {
            return inputs.balanceMsat() - inputs.capacityMsat() / 2;
        }
    }

    private Rebalancing() {
    }

    /** All fee limits together stay within what is left of the day's budget. */
    static List<Rebalance> plan(List<PeerSignals> managed, Map<PublicKey, PeerState> states, RebalanceCosts costs,
            long budgetMsat, long nowMs) {
        List<Side> sides = managed.stream().map(signals -> new Side(signals.peer(), states.get(signals.peer()),
                states.get(signals.peer()).inputs(signals))).toList();
        List<Side> sources = sides.stream().filter(side -> side.surplusMsat() >= LEAST_MSAT)
                .sorted(Comparator.comparingLong(Side::forgonePpm).thenComparingLong(side -> -side.surplusMsat()))
                .toList();
        List<Side> targets = sides.stream().filter(side -> side.inputs.balanceShare() < LOW_SHARE
                        && !costs.isOpen(side.peer) && FeeEngine.isOver(PAUSE_MS, side.state.rebalancedMs(), nowMs))
                .sorted(Comparator.comparingLong(side -> -side.resalePpm())).toList();
        List<Rebalance> plan = new ArrayList<>();
        Map<PublicKey, Long> takenMsat = new HashMap<>();
        long leftMsat = budgetMsat - costs.todayMsat();
        for (Side target : targets) {
            long sellsMsat = DAYS * target.inputs.lasting().drainMsat() - target.inputs.balanceMsat();
            long amountMsat = Math.min(Math.min(sellsMsat, -target.surplusMsat()), MOST_MSAT);
            if (amountMsat < LEAST_MSAT || plan.size() == MAX_IN_A_ROUND) {
                continue;
            }
            List<Side> able = sources.stream().filter(side -> side.forgonePpm() < target.resalePpm() / 2
                    && side.surplusMsat() - takenMsat.getOrDefault(side.peer, 0L) >= amountMsat)
                    .limit(MAX_SOURCES).toList();
            long forgonePpm = able.isEmpty() ? target.resalePpm() : able.getLast().forgonePpm();
            long maxFeeMsat = Math.min(leftMsat, amountMsat * (target.resalePpm() - forgonePpm) / 1_000_000);
            if (maxFeeMsat > 0) {
                plan.add(new Rebalance(target.peer, able.stream().map(Side::peer).toList(), amountMsat,
                        target.resalePpm(), forgonePpm, maxFeeMsat));
                leftMsat -= maxFeeMsat;
                // Any of them may carry all of it.
                able.forEach(side -> takenMsat.merge(side.peer, amountMsat, Long::sum));
            }
        }
        return plan;
    }
}
