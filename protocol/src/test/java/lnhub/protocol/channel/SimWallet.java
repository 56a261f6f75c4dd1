package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.ReturnTransaction;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The wallet of a simulated node: what the chain has for its script, some of it reserved for claims. */
final class SimWallet {
    private final TestNode node;
    private final Bytes script;
    private final Ledgerbook book;
    private final SimLedger ledger;
    private CoinTurns turns = new CoinTurns();
    private final Map<Bytes32, List<OutPoint>> reserved = new HashMap<>();
    SimChainFault fault = SimChainFault.NONE;

    SimWallet(TestNode node, Ledgerbook book, SimLedger ledger) {
        this.node = node;
        this.script = node.coinScript();
        this.book = book;
        this.ledger = ledger;
    }

    Optional<Command> reserve(Effect.ReserveCoins wanted, int height) {
        CoinTurns.Turn turn = turns.turnOf(wanted, height);
        if (turn == CoinTurns.Turn.GIVE_BACK) {
            release(wanted.purpose());
        }
        if (turn != CoinTurns.Turn.ASK) {
            return Optional.empty();
        }
        List<FeeInput> given = reserve(wanted);
        turns.answered(wanted, given, height);
        return given.isEmpty() ? Optional.empty() : Optional.of(new Command.CoinsReserved(wanted.purpose(), given));
    }

    long inBlocksSat() {
        return book.unspentSat(script).values().stream().mapToLong(Long::longValue).sum();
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
                .filter(coin -> !isReserved(coin) && ledger.waitingSpends(List.of(coin)).isEmpty()).toList();
        boolean anew = given.isEmpty();
        if (anew || !FeeCoins.isEnough(inputs(given, coins), inputs(free, coins), wanted.amountSat(),
                wanted.feeratePerKw())) {
            given.addAll(coins.keySet().stream().sorted()
                    .filter(coin -> !isReserved(coin) && paysFor(coin, wanted.purpose())).toList());
        }
        List<FeeInput> kept = inputs(given, coins);
        List<FeeInput> missing = anew
                ? FeeCoins.missingAnew(kept, inputs(free, coins), wanted.amountSat(), wanted.feeratePerKw())
                : FeeCoins.missing(kept, inputs(free, coins), wanted.amountSat(), wanted.feeratePerKw());
        missing.forEach(coin -> given.add(coin.outPoint()));
        if (!wanted.takesOnlyFreeCoins()
                && !FeeCoins.isEnough(inputs(given, coins), List.of(), wanted.amountSat(), wanted.feeratePerKw())) {
            bringBack(wanted.purpose(), coins);
        }
        return inputs(given, coins);
    }

    /** As the node's wallets do: another claim that has fallen behind, and has given its coins back, is replaced. */
    private void bringBack(Bytes32 purpose, Map<OutPoint, Long> coins) {
        int perKw = node.context(node.ref(0)).feerateWithin().applyAsInt(1);
        for (SimMempool.Entry stuck : ledger.waitingBelow(perKw)) {
            List<OutPoint> own = stuck.parsed().inputs().stream().skip(1).map(ChainTransaction.Input::outPoint)
                    .filter(coins::containsKey).toList();
            if (!own.isEmpty() && own.stream().noneMatch(this::isReserved)
                    && !FeeCoins.isFor(purpose, stuck.parsed())) {
                ReturnTransaction.of(inputs(own, coins), stuck.feeSat(), script, perKw).ifPresent(this::publish);
            }
        }
    }

    private void publish(Bytes unsigned) {
        Bytes signed = TestChain.signCoins(unsigned, node.key, book::paidSat);
        book.madeBy(ChainTransaction.parse(signed).txid(), node);
        ledger.publish(List.of(signed));
    }

    private boolean isReserved(OutPoint coin) {
        return reserved.values().stream().anyMatch(taken -> taken.contains(coin));
    }

    /** As in the node's wallets, a coin that a claim spends in the mempool is given to that one only. */
    private boolean paysFor(OutPoint coin, Bytes32 purpose) {
        return ledger.waitingSpends(List.of(coin)).stream().anyMatch(waiting -> FeeCoins.isFor(purpose, waiting));
    }

    private static List<FeeInput> inputs(List<OutPoint> outPoints, Map<OutPoint, Long> coins) {
        return outPoints.stream().map(coin -> new FeeInput(coin, coins.get(coin), FeeInput.P2WPKH_WITNESS_SIZE))
                .toList();
    }

    /** Whose turn it is a process has in its memory only. */
    void restarts() {
        turns = new CoinTurns();
    }

    void release(Bytes32 purpose) {
        if (fault != SimChainFault.KEEPS_COINS) {
            reserved.remove(purpose);
        }
    }

    void release(Effect.ReleaseLeftCoins left) {
        reserved.getOrDefault(left.purpose(), new ArrayList<>())
                .removeIf(coin -> left.coins().contains(coin) && ledger.waitingSpends(List.of(coin)).isEmpty());
    }

    /** One that is kept for a claim, and in no block yet. */
    Optional<FeeInput> reservedCoin() {
        Map<OutPoint, Long> coins = book.unspentSat(script);
        return inputs(reserved.values().stream().flatMap(List::stream).filter(coins::containsKey).sorted().toList(),
                coins).stream().findFirst();
    }
}
