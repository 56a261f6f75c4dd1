package lnhub.node.wallet;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import lnhub.actors.chain.Block;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** Told of each transaction that concerns the wallet, and again when it gets into a block or out of it. */
interface LedgerListener {
    LedgerListener NOBODY = new LedgerListener() { };

    /** What comes now is in this block. */
    default void reading(Block block) {
    }

    /** @param height of its block, 0 while it is in none @param own which outputs are ours, spent or not */
    default void put(ChainTransaction tx, int height, Function<OutPoint, Optional<OwnOutput>> own) {
    }

    /** It stays as it is listed, but is in no block. */
    default void unmined(Bytes32 txid) {
    }

    /** What is listed in no block or above this height, each with whether it is a payment. */
    default void recall(int height, BiConsumer<ChainTransaction, Boolean> each) {
    }

    /** Whether it is listed in a block. */
    default boolean isMined(Bytes32 txid) {
        return false;
    }

    /** It is listed no longer. */
    default void gone(Bytes32 txid) {
    }
}
