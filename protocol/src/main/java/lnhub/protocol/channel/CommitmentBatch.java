package lnhub.protocol.channel;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.wire.CommitmentSigned;

/**
 * The peer's commitment_signed messages since its start_batch (BOLT 2, "Batching channel messages").
 *
 * @param size how many were announced; 0 outside a batch
 */
public record CommitmentBatch(int size, List<CommitmentSigned> received) {
    public static final CommitmentBatch NONE = new CommitmentBatch(0, List.of());
    public static final int MAX_SIZE = 20;

    public boolean isOpen() {
        return size > 0;
    }

    public boolean isFull() {
        return received.size() == size;
    }

    public CommitmentBatch with(CommitmentSigned next) {
        return new CommitmentBatch(size, Stream.concat(received.stream(), Stream.of(next)).toList());
    }
}
