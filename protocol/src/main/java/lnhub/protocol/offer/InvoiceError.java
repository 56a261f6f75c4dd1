package lnhub.protocol.offer;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.VisibleText;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvCodec;

/** Why a request gets no invoice (BOLT 12, "Invoice Errors"). */
public final class InvoiceError {
    private static final long ERROR = 5;
    private static final int MAX_SHOWN = 500;
    /** Core Lightning quotes the whole request before it gives the reason. */
    private static final Pattern LONG_WORD = Pattern.compile("([0-9a-z]{12})[0-9a-z]{60,}+");

    private InvoiceError() {
    }

    public static Bytes encode(String cause) {
        return new TlvBuilder().put(ERROR, out -> Rules.text(out, cause)).encode();
    }

    /** The issuer's text, fit for a terminal. Of a long one the start and the end are kept. */
    public static String decode(Bytes error) {
        return TlvCodec.records(error).flatMap(records -> records.get(ERROR))
                .map(text -> new String(text.unsafeArray(), StandardCharsets.UTF_8))
                .map(text -> shortened(VisibleText.escape(LONG_WORD.matcher(text).replaceAll("$1..."))))
                .orElse("no reason given");
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_SHOWN ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN / 2)) + "..."
                        + text.substring(text.offsetByCodePoints(text.length(), 3 - MAX_SHOWN / 2));
    }
}
