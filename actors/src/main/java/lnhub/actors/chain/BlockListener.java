package lnhub.actors.chain;

import java.util.concurrent.CompletionStage;
import lnhub.protocol.claims.ChainTransaction;

/**
 * Follows the chain. Calls come one at a time and in order: each connected block is the child of the one before it,
 * and before a block of another branch is connected every block of the abandoned one is disconnected, tip first.
 *
 * <p>The stage each call returns is the back-pressure: the next block comes when it has completed. When it fails, or
 * the call throws, the same block comes again after a pause, so a listener must bear repetition; no block is skipped.
 */
public interface BlockListener {

    CompletionStage<?> connected(Block block);

    CompletionStage<?> disconnected(Block block);

    /**
     * A transaction is in the mempool. A hint and no more: it may come late, more than once or not at all (a crowded
     * mempool is not watched), and the transaction may never confirm.
     */
    default void unconfirmed(ChainTransaction transaction) {
    }

    /**
     * The chain has been asked just now and has no block that this listener was not told of. Comes again and again.
     *
     * @param recent whether its last block is the network's: else bitcoind has no peers or lacks the blocks of an
     *     outage, or our clock is wrong
     */
    default void upToDate(boolean recent) {
    }

    /** More blocks are to come than the next one: the chain has their headers, up to this height. */
    default void behind(int height) {
    }

    /** The chain could not be reached or made no sense. The subscription goes on trying by itself. */
    default void interrupted(ChainException cause) {
    }
}
