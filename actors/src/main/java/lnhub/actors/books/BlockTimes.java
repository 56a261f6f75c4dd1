package lnhub.actors.books;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.services.Refusals;

/** Dates what the wallet has no transaction for, by the block's header, which a pruned bitcoind has too. Blocks. */
record BlockTimes(Chain chain) {
    /** After the version and two hashes. */
    private static final int TIME_OFFSET = 4 + 32 + 32;

    /** Empty above the tip: a reorganisation has taken the block, and its channel is about to say so. */
    Optional<Long> ms(int height) {
        try {
            return chain.blockHash(height).toCompletableFuture().join()
                    .map(hash -> chain.rawBlock(hash, true).toCompletableFuture().join())
                    .map(header -> 1000 * Integer.toUnsignedLong(
                            ByteBuffer.wrap(header.toArray()).order(ByteOrder.LITTLE_ENDIAN).getInt(TIME_OFFSET)));
        } catch (CompletionException failed) {
            throw Refusals.unavailable("the books wait for bitcoind to tell the time of block " + height + ": "
                    + StageFailure.cause(failed).getMessage());
        }
    }
}
