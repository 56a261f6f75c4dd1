package lnhub.protocol.claims;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.core.Block;
import org.bitcoinj.core.ProtocolException;

/** What a serialised block says of itself. Hashes are in internal byte order. */
public record ChainBlock(Bytes32 hash, Bytes32 previousHash, long timeSeconds, List<ChainTransaction> transactions) {

    /**
     * Reads a block as bitcoin's wire has it, witnesses included.
     *
     * @throws IllegalArgumentException when the bytes are not a whole block and nothing more
     */
    public static ChainBlock parse(Bytes raw) {
        ByteBuffer buffer = ByteBuffer.wrap(raw.unsafeArray());
        try {
            Block block = Block.read(buffer);
            if (buffer.hasRemaining()) {
                throw new IllegalArgumentException(buffer.remaining() + " bytes after the end of the block");
            }
            return new ChainBlock(Bytes32.wrap(block.getHash().serialize()),
                    Bytes32.wrap(block.getPrevBlockHash().serialize()), block.time().getEpochSecond(),
                    block.getTransactions().stream()
                            .map(transaction -> ChainTransaction.parse(Bytes.wrap(transaction.serialize()))).toList());
        } catch (BufferUnderflowException | ProtocolException malformed) {
            throw new IllegalArgumentException("not a block: " + malformed.getMessage(), malformed);
        }
    }
}
