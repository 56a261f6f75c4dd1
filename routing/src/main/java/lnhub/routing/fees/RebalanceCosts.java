package lnhub.routing.fees;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import lnhub.protocol.crypto.PublicKey;

/** What rebalancing has cost lately: in all, and for each peer. */
public final class RebalanceCosts {
    /** An older price says little about the next. */
    public static final Duration REMEMBERED_FOR = Duration.ofDays(7);

    private final Map<PublicKey, Long> paidPpm = new HashMap<>();
    private final Set<PublicKey> open = new HashSet<>();
    private long todayMsat;

    /** A rebalancing that has not failed. @param feeMsat empty while its outcome is not known */
    public record Cost(long atMs, Rebalance rebalance, OptionalLong feeMsat) {
    }

    /** @param costs the oldest first */
    public RebalanceCosts(List<Cost> costs, long nowMs) {
        for (Cost cost : costs) {
            if (cost.feeMsat.isEmpty()) {
                open.add(cost.rebalance.target());
            }
            if (cost.feeMsat.isEmpty() || nowMs - cost.atMs < Flow.DAY_MS) {
                todayMsat += cost.feeMsat.orElse(cost.rebalance.maxFeeMsat());
            }
            if (nowMs - cost.atMs < REMEMBERED_FOR.toMillis()) {
                cost.feeMsat.ifPresent(fee ->
                        paidPpm.put(cost.rebalance.target(), fee * 1_000_000 / cost.rebalance.amountMsat()));
            }
        }
    }

    /** In the last 24 hours. An open payment counts with its fee limit, however old it is. */
    public long todayMsat() {
        return todayMsat;
    }

    /** Whether a payment to refill this peer is under way. While it is held up, the peer still looks empty. */
    boolean isOpen(PublicKey peer) {
        return open.contains(peer);
    }

    /** The latest price of refilling this peer. */
    public OptionalLong paidPpm(PublicKey peer) {
        Long ppm = paidPpm.get(peer);
        return ppm == null ? OptionalLong.empty() : OptionalLong.of(ppm);
    }
}
