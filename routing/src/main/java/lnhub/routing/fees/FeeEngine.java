package lnhub.routing.fees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.protocol.crypto.PublicKey;

/** One round of fee decisions for all peers. The outbound fee is a {@link Margin} plus a {@link Premium}. */
public final class FeeEngine {
    /** How often a round is to run. */
    public static final Duration INTERVAL = Duration.ofHours(1);
    /** How long a policy that the engine has replaced is to be accepted: some payers' gossip is hours old. */
    public static final Duration FORMER_ACCEPTED_FOR = Duration.ofHours(6);

    /** @param atMs the time of the round that has left this state, since 1970; 0 before the first */
    public record State(long atMs, Map<PublicKey, PeerState> peers) {
        public static final State FIRST = new State(0, Map.of());
    }

    /** @param decisions to be applied in the mode {@code AUTO}, and else only shown */
    public record Round(State state, List<FeeDecision> decisions, List<Rebalance> rebalances) {
    }

    private FeeEngine() {
    }

    /** Whether so long has passed. A time far in the future counts too: the clock was wrong then, and is set back. */
    public static boolean isOver(long durationMs, long sinceMs, long nowMs) {
        return Math.abs(nowMs - sinceMs) >= durationMs;
    }

    /** @param peers all that have an open channel; the new state has no others */
    public static Round round(State before, List<PeerSignals> peers, RebalanceCosts costs, FeeSettings settings,
            long nowMs) {
        boolean auto = settings.mode() == FeeSettings.Mode.AUTO;
        Map<PublicKey, PeerState> states = new HashMap<>();
        for (PeerSignals signals : peers) {
            states.put(signals.peer(), before.peers.getOrDefault(signals.peer(), PeerState.FIRST)
                    .after(Math.max(0, nowMs - before.atMs), signals.traffic()));
        }
        List<PeerSignals> managed = peers.stream()
                .filter(signals -> signals.online() && !signals.reviewed(settings.mode()).isEmpty()).toList();
        List<FeeDecision> decisions = new ArrayList<>();
        for (PeerSignals signals : managed) {
            Review review = Review.of(states.get(signals.peer()), signals, settings, nowMs);
            states.put(signals.peer(), review.state());
            decisions.addAll(review.decisions());
        }
        List<Rebalance> rebalances = auto && settings.rebalance()
                ? Rebalancing.plan(managed, states, costs, settings.dailyBudgetMsat(), nowMs) : List.of();
        rebalances.forEach(one -> states.put(one.target(), states.get(one.target()).rebalanced(nowMs)));
        return new Round(new State(nowMs, states), decisions, rebalances);
    }
}
