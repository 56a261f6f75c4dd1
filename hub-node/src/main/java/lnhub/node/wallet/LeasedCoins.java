package lnhub.node.wallet;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Lease;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Coins that programs have asked for, each until a moment of its own. Each change is stored before it counts. For one
 * thread at a time.
 */
final class LeasedCoins {
    private static final int MAX_COINS = 2_000;

    private final InstantSource clock;
    private final Runnable save;
    private final Map<OutPoint, Lease> leases = new LinkedHashMap<>();

    LeasedCoins(InstantSource clock, List<Lease> kept, Runnable save) {
        this.clock = clock;
        this.save = save;
        kept.forEach(lease -> leases.put(lease.coin(), lease));
    }

    private boolean isOver(Lease lease) {
        return clock.instant().getEpochSecond() >= lease.untilS();
    }

    /** Those whose time is not over. */
    List<Lease> all() {
        return leases.values().stream().filter(lease -> !isOver(lease)).toList();
    }

    Set<OutPoint> coins() {
        return all().stream().map(Lease::coin).collect(Collectors.toSet());
    }

    /** Those that signed splices spend, see {@link Wallet#UNTIL_SPLICED}. */
    Set<OutPoint> ofSplices() {
        return leases.values().stream().filter(lease -> lease.untilS() == Wallet.UNTIL_SPLICED).map(Lease::coin)
                .collect(Collectors.toSet());
    }

    /** Those without expiry. Nothing else ends them once they are spent. */
    List<Lease> unexpiring() {
        return leases.values().stream().filter(lease -> lease.untilS() == Wallet.NO_EXPIRY).toList();
    }

    /** Stored with the next change. */
    void forget(Lease lease) {
        leases.remove(lease.coin(), lease);
    }

    boolean has(Bytes32 name, OutPoint coin) {
        Lease lease = leases.get(coin);
        return lease != null && lease.name().equals(name) && !isOver(lease);
    }

    /** @return whether the time of any was over */
    boolean forgetOver() {
        return leases.values().removeIf(this::isOver);
    }

    void put(Bytes32 name, Collection<OutPoint> coins, long untilS) {
        forgetOver();
        if (leases.size() + coins.size() > MAX_COINS) {
            throw new IllegalStateException("at most " + MAX_COINS + " coins can be leased at a time");
        }
        change(() -> coins.forEach(coin -> leases.put(coin, new Lease(name, coin, untilS))));
    }

    void end(Bytes32 name, Collection<OutPoint> coins) {
        List<OutPoint> leased = coins.stream().filter(coin -> has(name, coin)).toList();
        if (!leased.isEmpty()) {
            change(() -> leases.keySet().removeAll(leased));
        }
    }

    private void change(Runnable change) {
        List<Lease> before = new ArrayList<>(leases.values());
        change.run();
        try {
            save.run();
        } catch (RuntimeException notKept) {
            leases.clear();
            before.forEach(lease -> leases.put(lease.coin(), lease));
            throw notKept;
        }
    }
}
