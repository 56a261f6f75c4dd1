package lnhub.protocol.offer;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvCodec;

/** Why a request gets no invoice (BOLT 12, "Invoice Errors"). */
public final class InvoiceError {
    private static final long ERROR = 5;
    private static final int MAX_SHOWN = 200;

    private InvoiceError() {
    }

    public static Bytes encode(String cause) {
        return new TlvBuilder().put(ERROR, out -> Rules.text(out, cause)).encode();
    }

    /** A stranger's words: the first of them, in printable ASCII. */
    public static String decode(Bytes error) {
        return TlvCodec.records(error).flatMap(records -> records.get(ERROR))
                .map(text -> new String(text.unsafeArray(), 0, Math.min(text.length(), MAX_SHOWN),
                        StandardCharsets.US_ASCII).replaceAll("[^ -~]", "?")).orElse("no reason given");
    }
}
