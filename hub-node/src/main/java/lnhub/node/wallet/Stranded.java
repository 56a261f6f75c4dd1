package lnhub.node.wallet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import lnhub.node.wallet.WalletState.Funded;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Transactions of a wallet of which a reorganisation has taken a coin away. Where that is for good they are never
 * buried, and would keep their other coins for ever. The coin gets a day to come back, but a claim cannot wait so long.
 * For one thread at a time.
 */
final class Stranded {
    private final ReservedCoins reservedCoins;
    /** The height at which one of its coins was first missed; a restart counts again. */
    private final Map<Bytes32, Integer> since = new HashMap<>();
    private final Set<Bytes32> lost = new HashSet<>();

    Stranded(ReservedCoins reservedCoins) {
        this.reservedCoins = reservedCoins;
    }

    /** To be called with each block. @param mined whether a block has the coin, spent or not */
    List<Funded> find(Predicate<OutPoint> mined, int tipHeight) {
        List<Funded> found = reservedCoins.funded().stream()
                .filter(entry -> !ReservedCoins.inputs(entry).stream().allMatch(mined)).toList();
        since.keySet().retainAll(new HashSet<>(found.stream().map(entry -> entry.tx().txid()).toList()));
        found.forEach(entry -> since.putIfAbsent(entry.tx().txid(), tipHeight));
        lost.retainAll(since.keySet());
        return found;
    }

    boolean isDayOver(Funded entry, int tipHeight) {
        return tipHeight - since.getOrDefault(entry.tx().txid(), tipHeight) >= ReservedCoins.ABANDONED;
    }

    /** @param isLost what {@link LostCoins} says @return whether that holds: the coin may be back since it was asked */
    boolean judge(Funded entry, boolean isLost) {
        lost.remove(entry.tx().txid());
        return isLost && since.containsKey(entry.tx().txid()) && lost.add(entry.tx().txid());
    }

    boolean isLost(Bytes32 txid) {
        return lost.contains(txid);
    }

    /**
     * All reserved coins but those that only what is lost spends, or what is displaced.
     *
     * @param displaced whether the mempool or a block has another transaction with one of its coins
     */
    Set<OutPoint> keptFromClaims(Predicate<ChainTransaction> displaced) {
        Set<OutPoint> coins = reservedCoins.promised();
        reservedCoins.funded().stream().filter(entry -> !isLost(entry.tx().txid()))
                .filter(entry -> !displaced.test(entry.tx()))
                .forEach(entry -> coins.addAll(ReservedCoins.inputs(entry)));
        return coins;
    }
}
