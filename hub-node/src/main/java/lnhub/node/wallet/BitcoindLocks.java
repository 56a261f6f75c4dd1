package lnhub.node.wallet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.wallet.WalletState.Funded;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has exactly the reserved coins locked in bitcoind's wallet. A coin is locked before it is reserved, and the
 * reservation decides: whatever ends halfway, the locks are compared with the reservations before coins are chosen
 * again.
 */
final class BitcoindLocks {
    private static final Logger LOG = LoggerFactory.getLogger(BitcoindLocks.class);

    private final ReservedCoins reservedCoins;
    private final BitcoindWalletRpc rpc;
    private final Stranded stranded;
    private boolean known;

    BitcoindLocks(ReservedCoins reservedCoins, BitcoindWalletRpc rpc) {
        this.reservedCoins = reservedCoins;
        this.rpc = rpc;
        this.stranded = new Stranded(reservedCoins);
    }

    /**
     * To be called before coins are chosen. bitcoind takes the lock of a coin away when it sees a transaction that
     * spends it, and does not give it back when that transaction is replaced: so with coins kept for fees, which are
     * spent by what will be replaced, the locks are never known.
     */
    void set() throws InterruptedException {
        known &= !reservedCoins.leased().forgetOver();
        Set<OutPoint> reserved = reservedCoins.promised();
        if (known && reserved.isEmpty()) {
            return;
        }
        for (Funded entry : reservedCoins.funded()) {
            if (rpc.confirmations(entry.tx().txid()).isEmpty()) {
                reserved.addAll(ReservedCoins.inputs(entry));
            }
        }
        Set<OutPoint> locked = rpc.locked();
        Set<OutPoint> orphans = new HashSet<>(locked);
        orphans.removeAll(reserved);
        if (!orphans.isEmpty()) {
            // They may be another process's by now.
            reservedCoins.requireHeld();
        }
        known = false;
        if (unlockOnly(orphans)) {
            reserved.removeAll(locked);
        }
        if (!reserved.isEmpty()) {
            // Most are spent by their claims. With a call for each, hundreds of channels would get no answer in time.
            reserved.retainAll(rpc.unlocked(true).stream().map(BitcoindWalletRpc.Listed::outPoint)
                    .collect(Collectors.toSet()));
        }
        for (OutPoint coin : reserved) {
            lockUnlessSpent(coin);
        }
        known = true;
    }

    /**
     * The same before a payment is made. bitcoind abandons a transaction together with a claim whose output it spends,
     * and offers its other coins again. Both may come back: only claims get those coins, so they are locked just until
     * the locks are compared the next time.
     */
    void setForPayment() throws InterruptedException {
        set();
        Set<OutPoint> offered = reservedCoins.spent();
        if (!offered.isEmpty()) {
            offered.retainAll(rpc.unlocked(false).stream().map(BitcoindWalletRpc.Listed::outPoint)
                    .collect(Collectors.toSet()));
        }
        known &= offered.isEmpty();
        for (OutPoint coin : offered) {
            lockUnlessSpent(coin);
        }
    }

    /**
     * A coin stays locked when a transaction spends it that bitcoind's wallet has seen before: a claim that was out of
     * the mempool for a while. What is spent bitcoind refuses to unlock by its name, and all that is named with it.
     *
     * @return false when all others had to be unlocked with them
     */
    private boolean unlockOnly(Set<OutPoint> coins) throws InterruptedException {
        try {
            rpc.unlock(coins);
            return true;
        } catch (RpcError error) {
            if (error.code() != RpcError.INVALID_PARAMETER) {
                throw error;
            }
            rpc.unlockAll();
            return false;
        }
    }

    /**
     * Which of the coins are reserved. bitcoind offers such a coin when a process that did not know yet that it is not
     * the owner any more has taken its lock away. Then the locks are compared again before the next choice.
     */
    Set<OutPoint> overlooked(Set<OutPoint> coins) throws InterruptedException {
        Set<OutPoint> reserved = reservedCoins.promised();
        for (Funded entry : reservedCoins.funded()) {
            List<OutPoint> inputs = ReservedCoins.inputs(entry);
            if (!Collections.disjoint(inputs, coins) && rpc.confirmations(entry.tx().txid()).isEmpty()) {
                reserved.addAll(inputs);
            }
        }
        reserved.retainAll(coins);
        known &= reserved.isEmpty();
        return reserved;
    }

    List<FeeInput> freeForFees() throws InterruptedException {
        List<FeeInput> free = new ArrayList<>(rpc.unlocked(false).stream()
                .filter(coin -> coin.confirmations() > 0 && FeeCoins.isSpentByClaims(coin.script()))
                .map(coin -> FeeCoinSelection.of(coin.outPoint(), coin.amountSat())).toList());
        Set<OutPoint> taken = overlooked(free.stream().map(FeeInput::outPoint).collect(Collectors.toSet()));
        free.removeIf(coin -> taken.contains(coin.outPoint()));
        return free;
    }

    private void lockUnlessSpent(OutPoint coin) throws InterruptedException {
        try {
            rpc.lock(List.of(coin));
        } catch (RpcError error) {
            if (error.code() != RpcError.INVALID_PARAMETER) {
                throw error;
            }
            LOG.debug("the reserved coin {} is spent: {}", coin, error.getMessage());
        }
    }

    /** Whether this process still keeps the wallet is asked first: a lock without a reservation would be of no use. */
    void put(Funded entry) throws InterruptedException {
        reservedCoins.requireHeld();
        boolean wereKnown = known;
        known = false;
        rpc.lock(ReservedCoins.inputs(entry));
        reservedCoins.put(entry);
        known = wereKnown;
    }

    /**
     * A transaction of somebody who has leased its coins, see {@link ReservedCoins#isMissing}.
     *
     * @param payment as {@link Funded} has it
     */
    void put(Bytes32 name, FundedTransaction transaction, Optional<Bytes32> payment) throws InterruptedException {
        Funded entry = new Funded(transaction, ChainTransaction.parse(transaction.signedTx()), payment);
        if (reservedCoins.isMissing(name, entry)) {
            put(entry);
        }
    }

    void remove(Bytes32 txid) throws InterruptedException {
        known = false;
        if (reservedCoins.remove(txid).isPresent()) {
            set();
        }
    }

    /** The same without a call that could fail: its coins are unlocked before any are chosen or shown. */
    void forget(Bytes32 txid) {
        known = false;
        reservedCoins.remove(txid);
    }

    /** @return as {@link ReservedCoins#keepForFees} */
    List<FeeInput> keepForFees(List<FeeInput> coins) throws InterruptedException {
        if (new HashSet<>(coins).equals(new HashSet<>(reservedCoins.fees()))) {
            return List.of();
        }
        known = false;
        List<FeeInput> released = reservedCoins.keepForFees(coins);
        set();
        return released;
    }

    /** Also where nothing has changed: bitcoind may have carried out a call after it was given up. */
    void setAnew() throws InterruptedException {
        known = false;
        set();
    }

    /**
     * See {@link Stranded}; what is free now is not unlocked yet.
     * bitcoind's wallet knows of a conflict only where it has the very transaction
     * that was replaced: not of a commitment, nor of what came before a deposit.
     */
    void forgetStranded(Chain chain, int tipHeight) throws InterruptedException {
        Set<Bytes32> mined = new HashSet<>();
        for (Bytes32 parent : reservedCoins.funded().stream().flatMap(entry -> ReservedCoins.inputs(entry).stream())
                .map(OutPoint::txid).distinct().toList()) {
            if (rpc.confirmations(parent).orElse(0) > 0) {
                mined.add(parent);
            }
        }
        Set<OutPoint> taken = takenByOthers(chain, mined);
        for (Funded entry : stranded.find(coin -> mined.contains(coin.txid()) && !taken.contains(coin), tipHeight)
                .stream().filter(entry -> stranded.isDayOver(entry, tipHeight)).toList()) {
            Map<Bytes32, Optional<Bytes>> parents = new HashMap<>();
            for (OutPoint coin : ReservedCoins.inputs(entry)) {
                parents.put(coin.txid(), rpc.raw(coin.txid()));
            }
            if (!Collections.disjoint(ReservedCoins.inputs(entry), taken)) {
                known = false;
                reservedCoins.bury(entry, false);
            } else if (BitcoindWallet.await(LostCoins.anyOf(entry, chain, parents::get))) {
                known = false;
                reservedCoins.forgetStranded(entry);
            }
        }
    }

    /** Coins that a block has spent, of transactions that bitcoind has never had: it tells of no conflict with them. */
    private Set<OutPoint> takenByOthers(Chain chain, Set<Bytes32> mined) throws InterruptedException {
        Set<OutPoint> taken = new HashSet<>();
        for (Funded entry : reservedCoins.funded()) {
            if (rpc.confirmations(entry.tx().txid()).isEmpty()) {
                for (OutPoint coin : ReservedCoins.inputs(entry)) {
                    if (mined.contains(coin.txid()) && BitcoindWallet.await(chain.unspentOutput(coin)).isEmpty()) {
                        taken.add(coin);
                    }
                }
            }
        }
        return taken;
    }

    /** @return those that are not free; then nothing has changed */
    List<OutPoint> lease(Bytes32 name, List<OutPoint> coins, long untilS) throws InterruptedException {
        set();
        Set<OutPoint> free = rpc.unlocked(false).stream().filter(coin -> coin.confirmations() > 0)
                .map(BitcoindWalletRpc.Listed::outPoint).collect(Collectors.toSet());
        free.removeAll(overlooked(free));
        free.removeAll(reservedCoins.spent());
        List<OutPoint> taken = coins.stream()
                .filter(coin -> !free.contains(coin) && !reservedCoins.leased().has(name, coin)).toList();
        if (taken.isEmpty()) {
            reservedCoins.requireHeld();
            known = false;
            rpc.lock(coins);
            reservedCoins.leased().put(name, coins, untilS);
        }
        return taken;
    }

    void endLease(Bytes32 name, List<OutPoint> coins) throws InterruptedException {
        reservedCoins.leased().end(name, coins);
        known = false;
        set();
    }
}
