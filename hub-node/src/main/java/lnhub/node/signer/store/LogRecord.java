package lnhub.node.signer.store;

import java.util.List;
import lnhub.node.signer.codec.Codec;
import lnhub.protocol.signer.rules.Row;

/** The rows of one commit, with at most one for each key. */
public record LogRecord(List<Row> rows) {
    /** Raised, with a way to read the former one, when the shape of a stored record changes. */
    static final int FORMAT = 1;
    static final Codec<LogRecord> CODEC = new Codec<>(LogRecord.class);
}
