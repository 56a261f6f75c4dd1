package lnhub.actors.chain;

import java.util.List;
import lnhub.protocol.claims.ChainBlock;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A block with all its transactions, in block order (so that the position is a short channel id's txIndex).
 *
 * @param hash         in internal byte order
 * @param previousHash the parent's hash, in internal byte order
 * @param timeSeconds  the header's time, seconds since 1970
 */
public record Block(
        int height, Bytes32 hash, Bytes32 previousHash, long timeSeconds, List<ChainTransaction> transactions) {

    public Block {
        transactions = List.copyOf(transactions);
    }

    public Tip tip() {
        return new Tip(height, hash);
    }

    /** The parent's place in the chain. Not for the genesis block. */
    public Tip parent() {
        return new Tip(height - 1, previousHash);
    }

    /**
     * Reads a block as bitcoin's wire has it, witnesses included.
     *
     * @throws IllegalArgumentException when the bytes are not a whole block and nothing more
     */
    public static Block parse(int height, Bytes raw) {
        ChainBlock block = ChainBlock.parse(raw);
        return new Block(height, block.hash(), block.previousHash(), block.timeSeconds(), block.transactions());
    }
}
