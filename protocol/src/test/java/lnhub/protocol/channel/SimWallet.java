package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The wallet of a simulated node: what the chain has for its script, some of it reserved for claims. */
final class SimWallet {
    private final Bytes script;
    private final Ledgerbook book;
    private final CoinTurns turns = new CoinTurns();
    private final Map<Bytes32, List<OutPoint>> reserved = new HashMap<>();
    SimChainFault fault = SimChainFault.NONE;
    /** Where it is known, as to the node's wallets, a coin that another claim spends there is not free. */
    Optional<SimLedger> mempool = Optional.empty();

    SimWallet(Bytes script, Ledgerbook book) {
        this.script = script;
        this.book = book;
    }

    Optional<Command> reserve(Effect.ReserveCoins wanted, int height) {
        if (turns.mustWait(wanted, height)) {
            release(wanted.purpose());
            return Optional.empty();
        }
        List<FeeInput> given = reserve(wanted);
        turns.answered(wanted, given, height);
        return given.isEmpty() ? Optional.empty() : Optional.of(new Command.CoinsReserved(wanted.purpose(), given));
    }

    /** The same coins as before, unless they are spent, and more while they are not enough and there are any. */
    private List<FeeInput> reserve(Effect.ReserveCoins wanted) {
        Map<OutPoint, Long> coins = book.unspentSat(script);
        coins.keySet().removeIf(coin -> fault == SimChainFault.COIN_FOR_EACH && !book.isPaidOut(coin));
        List<OutPoint> given = reserved.computeIfAbsent(wanted.purpose(), purpose -> new ArrayList<>());
        if (fault == SimChainFault.SPENT_COIN) {
            given.forEach(coin -> coins.put(coin, book.paidSat(coin)));
        }
        given.retainAll(coins.keySet());
        List<OutPoint> free = coins.keySet().stream().sorted()
                .filter(coin -> reserved.values().stream().noneMatch(taken -> taken.contains(coin)))
                .filter(coin -> !isSpentByAnother(coin, wanted.purpose())).toList();
        FeeCoins.missing(inputs(given, coins), inputs(free, coins), wanted.amountSat(), wanted.feeratePerKw())
                .forEach(coin -> given.add(coin.outPoint()));
        return inputs(given, coins);
    }

    private boolean isSpentByAnother(OutPoint coin, Bytes32 purpose) {
        return mempool.stream().flatMap(ledger -> ledger.waitingSpends(List.of(coin)).stream())
                .anyMatch(waiting -> !FeeCoins.isFor(purpose, waiting));
    }

    private static List<FeeInput> inputs(List<OutPoint> outPoints, Map<OutPoint, Long> coins) {
        return outPoints.stream().map(coin -> new FeeInput(coin, coins.get(coin), FeeInput.P2WPKH_WITNESS_SIZE))
                .toList();
    }

    void release(Bytes32 purpose) {
        if (fault != SimChainFault.KEEPS_COINS) {
            reserved.remove(purpose);
        }
    }

    /** One that is kept for a claim, and in no block yet. */
    Optional<FeeInput> reservedCoin() {
        Map<OutPoint, Long> coins = book.unspentSat(script);
        return inputs(reserved.values().stream().flatMap(List::stream).filter(coins::containsKey).sorted().toList(),
                coins).stream().findFirst();
    }
}
