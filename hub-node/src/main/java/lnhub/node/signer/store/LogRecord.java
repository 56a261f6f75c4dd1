package lnhub.node.signer.store;

import java.util.List;
import lnhub.node.signer.codec.Codec;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes;

/** The rows of one commit, with at most one for each key. Each is encoded by itself, so that its size is known. */
public record LogRecord(List<Bytes> rows) {
    /** Raised, with a way to read the former one, when the shape of a stored record changes. */
    static final int FORMAT = 1;
    static final Codec<LogRecord> CODEC = new Codec<>(LogRecord.class);
    static final Codec<Row> ROW = new Codec<>(Row.class);
}
