package lnhub.node.wallet;

import static lnhub.node.wallet.BitcoindWallet.await;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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

/** Finds coins of bitcoind's wallet for the fees of claims. For one thread at a time. */
final class BitcoindFeeCoins {
    private final Chain chain;
    private final BitcoindWalletRpc rpc;
    private final ReservedCoins reservedCoins;
    private final BitcoindLocks locks;
    private final BitcoindSpends spends;

    BitcoindFeeCoins(Chain chain, BitcoindWalletRpc rpc, ReservedCoins reservedCoins, BitcoindLocks locks,
            BitcoindSpends spends) {
        this.chain = chain;
        this.rpc = rpc;
        this.reservedCoins = reservedCoins;
        this.locks = locks;
        this.spends = spends;
    }

    /** As {@link lnhub.actors.wallet.FeeUtxos#feeUtxos}. */
    List<FeeInput> utxos(long reserveSat) throws InterruptedException {
        locks.set();
        Set<FeeInput> all = new LinkedHashSet<>(locks.freeForFees());
        for (FeeInput kept : reservedCoins.fees()) {
            if (await(chain.unspentOutput(kept.outPoint())).isPresent()) {
                all.add(kept);
            }
        }
        if (FeeCoinSelection.isShort(all, reserveSat)) {
            all.addAll(ofDisplaced());
            // A force close must be able to replace a splice that has taken the wallet's last UTXO.
            for (OutPoint coin : reservedCoins.leased().ofSplices()) {
                await(chain.unspentOutput(coin)).filter(output -> FeeCoins.isSpentByClaims(output.scriptPubkey()))
                        .ifPresent(output -> all.add(FeeCoinSelection.of(coin, output.amountSat())));
            }
        }
        return List.copyOf(all);
    }

    /**
     * As {@link lnhub.actors.wallet.FeeUtxos#keepForFees}. bitcoind takes coins for spent by a claim that its mempool
     * has dropped, until that is abandoned: another claim may need them before the next block.
     */
    Set<OutPoint> keep(List<FeeInput> wanted) throws InterruptedException {
        Set<OutPoint> taken = reservedCoins.all();
        taken.removeAll(reservedCoins.feeCoins());
        taken.retainAll(outPoints(wanted));
        if (!taken.isEmpty()) {
            taken.removeAll(outPoints(utxos(Long.MAX_VALUE)));
        }
        List<FeeInput> released =
                locks.keepForFees(wanted.stream().filter(coin -> !taken.contains(coin.outPoint())).toList());
        if (!released.isEmpty()) {
            spends.givenBack(outPoints(released), await(chain.tip()));
        }
        return taken;
    }

    private static Set<OutPoint> outPoints(List<FeeInput> coins) {
        return coins.stream().map(FeeInput::outPoint).collect(Collectors.toSet());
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
                    .filter(coin -> coin.confirmations() > 0 && FeeCoins.isSpentByClaims(coin.scriptPubkey()))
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
}
