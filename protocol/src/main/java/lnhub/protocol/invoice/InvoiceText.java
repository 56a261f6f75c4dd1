package lnhub.protocol.invoice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.protocol.units.PastedText;

/** What people give in place of a bare invoice. */
public final class InvoiceText {
    /** BIP 21 with an invoice beside the address. */
    private static final Pattern IN_BITCOIN_URI = Pattern.compile("(?i)bitcoin:[^?]*\\?(?:.*&)?lightning=([a-z0-9]+)");
    /** The first that fits; each is matched against the start of the text. */
    private static final List<Map.Entry<Pattern, String>> OTHER_KINDS = List.of(
            kind("lno1|bitcoin:[^?]*\\?(.*&)?lno=", "a BOLT 12 offer: pay it with payoffer"),
            kind("lnr1", "a BOLT 12 invoice request, which this node does not answer"),
            kind("lnurl", "an LNURL, which this node does not resolve: ask for a BOLT 11 invoice"),
            kind("0[23][0-9a-f]{64}(@|$)", "a node id"),
            kind("\u20bf[^@]+@", "a BIP 353 name, which this node does not resolve: ask for the offer itself"),
            kind("[^@]+@", "a Lightning address or a BIP 353 name, which this node does not resolve: ask for an"
                    + " invoice or an offer"),
            kind("bitcoin:|(bc|tb|bcrt)1", "an on-chain address"));

    private InvoiceText() {
    }

    /** The invoice alone: without white space, "lightning:" (BOLT 11, "Encoding Overview") or a URI. */
    public static String bare(String pasted) {
        String text = PastedText.joined(PastedText.withoutScheme("lightning", pasted));
        Matcher uri = IN_BITCOIN_URI.matcher(text);
        return uri.lookingAt() ? uri.group(1) : text;
    }

    /** What a text is that is known to be no invoice, such as "a node id". */
    public static Optional<String> otherKind(String bare) {
        return OTHER_KINDS.stream().filter(kind -> kind.getKey().matcher(bare).lookingAt()).map(Map.Entry::getValue)
                .findFirst();
    }

    private static Map.Entry<Pattern, String> kind(String start, String what) {
        return Map.entry(Pattern.compile(start, Pattern.CASE_INSENSITIVE), what);
    }
}
