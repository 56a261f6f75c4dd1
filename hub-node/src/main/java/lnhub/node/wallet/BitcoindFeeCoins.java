package lnhub.node.wallet;

import static lnhub.node.wallet.BitcoindWallet.await;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import lnhub.actors.chain.Chain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** Finds coins of bitcoind's wallet for the fees of claims. For one thread at a time. */
final class BitcoindFeeCoins {
    private final Chain chain;
    private final BitcoindWalletRpc rpc;
    private final ReservedCoins reservedCoins;
    private final BitcoindLocks locks;
    private final StuckCoins stuck;
    private final BitcoindSpends spends;
    /** Of what waits, the outputs that are ours: each costs a call. */
    private final Map<Bytes32, Set<OutPoint>> ownOutputs = new HashMap<>();

    BitcoindFeeCoins(Chain chain, BitcoindWalletRpc rpc, ReservedCoins reservedCoins, BitcoindLocks locks,
            StuckCoins stuck, BitcoindSpends spends) {
        this.chain = chain;
        this.rpc = rpc;
        this.reservedCoins = reservedCoins;
        this.locks = locks;
        this.stuck = stuck;
        this.spends = spends;
    }

    /** As {@link lnhub.actors.chain.Wallet#reserveForFees}. @param bringsBack false: only what is free */
    List<FeeInput> reserve(Bytes32 purpose, long amountSat, int feeratePerKw, long worthSat, boolean bringsBack)
            throws InterruptedException {
        FeeCoinSelection.checkRequest(amountSat, feeratePerKw);
        locks.set();
        Set<OutPoint> inChain = inChain(reservedCoins.feeCoins(purpose));
        List<FeeInput> all = new ArrayList<>(reservedCoins.fees(purpose));
        all.removeIf(coin -> !inChain.contains(coin.outPoint()));
        List<FeeInput> free = new ArrayList<>(locks.freeForFees());
        if (!FeeCoins.isEnough(all, free, amountSat, feeratePerKw)) {
            free.addAll(ofDisplaced());
        }
        boolean lacks = !FeeCoins.isEnough(all, free, amountSat, feeratePerKw);
        boolean anew = all.isEmpty();
        // Without the coins that it still spends, a claim is taken for gone, and is not outbid.
        if (lacks || anew) {
            List<ChainTransaction> waiting = spends.waiting(await(chain.tip()));
            List<FeeInput> again = payingFor(purpose, waiting);
            // Those of a claim that was displaced are free.
            again.removeAll(free);
            // What is spent cannot be locked.
            reservedCoins.keep(purpose, again);
            all.addAll(again);
            if (lacks && bringsBack) {
                stuck.bringBack(purpose, amountSat, feeratePerKw,
                        rpc.idle(waiting, StuckCoins.leftAlone(reservedCoins), stuck::isGivenUp));
                stuck.change().hurry(amountSat, worthSat, change(waiting), reservedCoins);
            }
        }
        List<FeeInput> missing = FeeCoinSelection.missing(all, free, amountSat, feeratePerKw, anew);
        locks.keep(purpose, missing);
        all.addAll(missing);
        return List.copyOf(all);
    }

    /** The other coins of what a rival has kept out of the mempool. Had bitcoind seen it, it would offer them. */
    private List<FeeInput> ofDisplaced() throws InterruptedException {
        Set<OutPoint> inputs = new HashSet<>();
        for (ChainTransaction tx : unseen(entry -> true)) {
            Set<OutPoint> own = inputs(tx);
            // A mempool that is being loaded gives no answer, and the claim must get what is free meanwhile.
            List<ChainTransaction> spenders = await(chain.unconfirmedSpends(own).exceptionally(unknown -> List.of()));
            if (spenders.stream().anyMatch(rival -> !rival.txid().equals(tx.txid())) || isAnySpentInABlock(own)) {
                inputs.addAll(own);
            }
        }
        inputs.removeAll(reservedCoins.promised());
        List<FeeInput> coins = new ArrayList<>();
        for (OutPoint input : inputs) {
            await(FeeCoinSelection.dueNow(chain, input))
                    .filter(coin -> coin.confirmations() > 0 && FeeCoins.isP2wpkh(coin.scriptPubkey()))
                    .ifPresent(coin -> coins.add(FeeCoinSelection.of(input, coin.amountSat())));
        }
        if (!coins.isEmpty()) {
            // bitcoind does not lock what it takes for spent by a claim that its mempool has dropped.
            spends.givenBack(coins.stream().map(FeeInput::outPoint).collect(Collectors.toSet()), await(chain.tip()));
        }
        return coins;
    }

    private static Set<OutPoint> inputs(ChainTransaction tx) {
        return tx.inputs().stream().map(ChainTransaction.Input::outPoint).collect(Collectors.toSet());
    }

    /** Not a coin that a reorganisation has taken away: that may come back, see {@link Stranded}. */
    private boolean isAnySpentInABlock(Set<OutPoint> coins) throws InterruptedException {
        for (OutPoint coin : coins) {
            if (await(chain.unspentOutput(coin)).isEmpty() && rpc.confirmations(coin.txid()).orElse(0) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Also that of payments which no mempool has taken yet: bitcoind knows nothing of them. */
    private List<StuckChange.Change> change(List<ChainTransaction> waiting) throws InterruptedException {
        List<ChainTransaction> all = new ArrayList<>(waiting);
        all.addAll(unseenPayments());
        ownOutputs.keySet().retainAll(all.stream().map(ChainTransaction::txid).collect(Collectors.toSet()));
        for (ChainTransaction tx : all) {
            if (!ownOutputs.containsKey(tx.txid())) {
                ownOutputs.put(tx.txid(), change(tx).keySet());
            }
        }
        return all.stream().flatMap(tx -> StuckChange.Change.of(tx, ownOutputs.get(tx.txid())::contains).stream())
                .toList();
    }

    /** What the wallet publishes with each block, bitcoind has never had, and a block can still take. */
    List<ChainTransaction> unseenPayments() throws InterruptedException {
        List<ChainTransaction> possible = new ArrayList<>();
        for (ChainTransaction tx : unseen(WalletState.Funded::publish)) {
            if (!isAnySpentInABlock(inputs(tx))) {
                possible.add(tx);
            }
        }
        return possible;
    }

    private List<ChainTransaction> unseen(Predicate<WalletState.Funded> which) throws InterruptedException {
        List<ChainTransaction> unseen = new ArrayList<>();
        for (WalletState.Funded entry : reservedCoins.funded()) {
            if (which.test(entry) && rpc.confirmations(entry.tx().txid()).isEmpty()) {
                unseen.add(entry.tx());
            }
        }
        return unseen;
    }

    /** What it pays to the wallet, in satoshi. */
    Map<OutPoint, Long> change(ChainTransaction payment) throws InterruptedException {
        Map<OutPoint, Long> change = new HashMap<>();
        for (int i = 0; i < payment.outputs().size(); i++) {
            if (rpc.isOwn(payment.outputs().get(i).scriptPubkey())) {
                change.put(payment.outPoint(i), payment.outputs().get(i).amountSat());
            }
        }
        return change;
    }

    void release(Bytes32 purpose) throws InterruptedException {
        stuck.givenBack(purpose);
        free(purpose, reservedCoins.feeCoins(purpose));
    }

    void releaseLeft(Bytes32 purpose, List<OutPoint> coins) throws InterruptedException {
        Set<OutPoint> unspent = new HashSet<>();
        for (OutPoint coin : coins) {
            await(chain.spendableOutput(coin)).ifPresent(there -> unspent.add(coin));
        }
        unspent.retainAll(reservedCoins.feeCoins(purpose));
        free(purpose, unspent);
    }

    /**
     * bitcoind takes coins for spent by a claim that its mempool has dropped, until that is abandoned. Another claim
     * may need them before the next block.
     */
    private void free(Bytes32 purpose, Set<OutPoint> released) throws InterruptedException {
        if (!released.isEmpty()) {
            locks.release(purpose, released);
            spends.givenBack(released, await(chain.tip()));
        }
    }

    /** Coins in blocks that nobody has reserved, and that the claim with this purpose spends while it is in none. */
    private List<FeeInput> payingFor(Bytes32 purpose, List<ChainTransaction> waiting) throws InterruptedException {
        Set<OutPoint> spent = new HashSet<>();
        Set<OutPoint> funded = reservedCoins.spent();
        for (ChainTransaction claim : waiting.stream().filter(tx -> FeeCoins.isFor(purpose, tx)).toList()) {
            List<OutPoint> inputs = claim.inputs().stream().skip(1).map(ChainTransaction.Input::outPoint).toList();
            // The coin of a payment or a funding only where the claim has taken its place in the mempool.
            boolean hasAll = inputs.stream().noneMatch(funded::contains)
                    || await(chain.unmined(claim.txid())).isPresent();
            inputs.stream().filter(coin -> hasAll || !funded.contains(coin)).forEach(spent::add);
        }
        spent.removeAll(reservedCoins.promised());
        List<FeeInput> coins = new ArrayList<>();
        for (OutPoint input : spent) {
            await(chain.unspentOutput(input)).filter(coin -> FeeCoins.isP2wpkh(coin.scriptPubkey()))
                    .ifPresent(coin -> coins.add(FeeCoinSelection.of(input, coin.amountSat())));
        }
        return coins;
    }

    Set<OutPoint> inChain(Set<OutPoint> coins) throws InterruptedException {
        Set<OutPoint> found = new HashSet<>();
        for (OutPoint coin : coins) {
            if (await(chain.unspentOutput(coin)).isPresent()) {
                found.add(coin);
            }
        }
        return found;
    }
}
