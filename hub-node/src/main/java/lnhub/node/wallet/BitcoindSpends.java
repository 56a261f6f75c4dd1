package lnhub.node.wallet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import lnhub.actors.chain.Tip;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What spends coins of bitcoind's wallet and is in no block. It is found among what the wallet has signed, not in
 * bitcoind's lists: those have all that a stranger has ever offered to us, each with all its rivals, and he can make
 * them take longer than a call may. For one thread at a time.
 */
final class BitcoindSpends {
    /** In blocks: so long somebody may publish what was signed for him, or what a mempool has dropped. */
    private static final int FORGET_AFTER = 2_016;

    private final BitcoindWalletRpc rpc;
    private final ReservedCoins reservedCoins;
    /** What bitcoind has in no block, abandoned or not: hundreds of channels that lack coins ask every few seconds. */
    private final Map<Bytes32, ChainTransaction> unconfirmed = new LinkedHashMap<>();
    /** bitcoind does not show that of a transaction which pays nothing but change. */
    private final Set<Bytes32> abandoned = new HashSet<>();
    /** Signed since the last block, and neither seen by bitcoind yet nor given up: each costs a call each time. */
    private final Map<Bytes32, ChainTransaction> expected = new HashMap<>();
    /** The height since which it has not waited; a restart counts again. */
    private final Map<Bytes32, Integer> absentSince = new HashMap<>();
    private Optional<Tip> lookedAt = Optional.empty();

    BitcoindSpends(BitcoindWalletRpc rpc, ReservedCoins reservedCoins) {
        this.rpc = rpc;
        this.reservedCoins = reservedCoins;
    }

    /** A claim is signed anew each time that it is published. */
    Bytes signed(Bytes transaction) {
        ChainTransaction tx = ChainTransaction.parse(transaction);
        Bytes32 txid = tx.txid();
        reservedCoins.signed(txid);
        abandoned.remove(txid);
        absentSince.remove(txid);
        expected.put(txid, tx);
        return transaction;
    }

    /** Whether or not a mempool has them; not those that were abandoned. */
    List<ChainTransaction> waiting(Tip tip) throws InterruptedException {
        Set<Bytes32> unsure = new LinkedHashSet<>();
        reservedCoins.funded().forEach(entry -> unsure.add(entry.tx().txid()));
        if (lookedAt.equals(Optional.of(tip))) {
            unsure.addAll(expected.keySet());
            unsure.removeAll(unconfirmed.keySet());
        } else {
            unsure.addAll(reservedCoins.signed());
            unconfirmed.keySet().retainAll(unsure);
            abandoned.retainAll(unsure);
            expected.keySet().retainAll(unsure);
            absentSince.keySet().retainAll(unsure);
        }
        for (Bytes32 txid : unsure) {
            look(txid, tip.height());
        }
        lookedAt = Optional.of(tip);
        return unconfirmed.values().stream().filter(tx -> !abandoned.contains(tx.txid())).toList();
    }

    private void look(Bytes32 txid, int height) throws InterruptedException {
        OptionalInt confirmations = rpc.confirmations(txid);
        if (!confirmations.equals(OptionalInt.of(0))) {
            unconfirmed.remove(txid);
        } else if (!unconfirmed.containsKey(txid)) {
            rpc.raw(txid).ifPresent(raw -> unconfirmed.put(txid, ChainTransaction.parse(raw)));
        }
        if (unconfirmed.containsKey(txid) && !abandoned.contains(txid)) {
            // The newest again: refused ones give way first. A payment too: once it is given up it must be abandoned.
            reservedCoins.signed(txid);
            absentSince.remove(txid);
        }
        int absentBlocks = height - absentSince.computeIfAbsent(txid, first -> height);
        if (confirmations.isPresent() || absentBlocks > 1) {
            expected.remove(txid);
        }
        // When negative, something else that spends its coins is that deep.
        if (Math.abs(confirmations.orElse(0)) >= ReservedCoins.BURIED || absentBlocks > FORGET_AFTER) {
            reservedCoins.forgetSigned(txid);
        }
    }

    /**
     * When both sides close by force, one commitment never confirms, nor what paid for it. bitcoind's wallet would take
     * that coin for spent for ever. What is to be published again is no such thing.
     */
    void abandonLostClaims(Tip tip) throws InterruptedException {
        reservedCoins.storeSigned();
        waiting(tip);
        // Also those that were abandoned: anybody may have brought one into the mempool again meanwhile.
        for (Bytes32 txid : unconfirmed.keySet()) {
            if (reservedCoins.funded(txid).isEmpty()) {
                // It may be another process's by now, which will publish it again.
                reservedCoins.requireHeld();
                abandon(txid);
            }
        }
    }

    /** What was signed with them and has not come by now was refused; else the next block finds it. */
    void givenBack(Set<OutPoint> coins, Tip tip) throws InterruptedException {
        Predicate<ChainTransaction> spendsAny =
                tx -> tx.inputs().stream().anyMatch(input -> coins.contains(input.outPoint()));
        for (ChainTransaction claim : waiting(tip).stream().filter(spendsAny).toList()) {
            abandon(claim.txid());
        }
        expected.values().removeIf(spendsAny);
    }

    /** Its coins are whole again, unless the mempool or a block has it. @return whether they are */
    boolean abandon(Bytes32 txid) throws InterruptedException {
        if (rpc.abandon(txid)) {
            abandoned.add(txid);
        } else {
            abandoned.remove(txid);
        }
        return abandoned.contains(txid);
    }
}
