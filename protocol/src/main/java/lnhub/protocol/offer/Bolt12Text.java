package lnhub.protocol.offer;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.protocol.invoice.Words;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.PastedText;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;

/** The text form of offers and invoices (BOLT 12, "Encoding"): bech32 without a checksum. */
public final class Bolt12Text {
    /** Room for the largest onion message. */
    static final int MAX_LENGTH = 53_000;
    private static final String CHARSET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final Pattern JOINT = Pattern.compile("(?<=[a-z0-9])\\+\\s*(?=[a-z0-9])");
    /** BIP 321. */
    private static final Pattern IN_BITCOIN_URI = Pattern.compile("(?i)bitcoin:[^?]*\\?(?:.*&)?lno=([a-z0-9+]+)");

    private Bolt12Text() {
    }

    /** Without white space, "lightning:" or a URI. */
    public static String bare(String pasted) {
        String text = PastedText.joined(PastedText.withoutScheme("lightning", pasted));
        Matcher uri = IN_BITCOIN_URI.matcher(text);
        return uri.lookingAt() ? uri.group(1) : text;
    }

    static String encode(String prefix, TlvStream records) {
        StringBuilder text = new StringBuilder(prefix).append('1');
        for (byte word : Words.ofBytes(TlvCodec.encode(records).unsafeArray())) {
            text.append(CHARSET.charAt(word));
        }
        return text.toString();
    }

    static TlvStream decode(String prefix, String text) throws MalformedMessage {
        Rules.require(text.length() <= MAX_LENGTH, "it has more than " + MAX_LENGTH + " characters");
        String lower = text.toLowerCase(Locale.ROOT);
        Rules.require(text.equals(lower) || text.equals(text.toUpperCase(Locale.ROOT)),
                "upper and lower case are mixed");
        String joined = JOINT.matcher(lower).replaceAll("");
        Rules.require(joined.startsWith(prefix + "1"), "it does not begin with " + prefix + "1");
        byte[] words = new byte[joined.length() - prefix.length() - 1];
        for (int i = 0; i < words.length; i++) {
            int at = prefix.length() + 1 + i;
            words[i] = (byte) CHARSET.indexOf(joined.charAt(at));
            if (words[i] < 0) {
                throw Rules.broken("character " + (at + 1) + " is not in bech32's alphabet");
            }
        }
        byte[] bytes = Words.toBytes(words, 0, words.length);
        Rules.require(Arrays.equals(Words.ofBytes(bytes), words), "it ends within a byte: it may be cut off");
        return TlvCodec.anyRecords(Bytes.wrap(bytes));
    }
}
