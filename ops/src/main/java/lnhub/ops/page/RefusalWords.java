package lnhub.ops.page;

import java.util.Map;
import lnhub.actors.forward.HtlcEvent;

/** Why a payment failed, for people. Codes are those of BOLT 4, "Failure Messages". */
public final class RefusalWords {
    /** Another node has refused it, after us; the reason is only for the sender to read. */
    public static final int FURTHER_ON = 0;
    private static final int BADONION = 0x8000;
    private static final int PERM = 0x4000;
    private static final int NODE = 0x2000;
    private static final int UPDATE = 0x1000;

    private static final Map<Integer, String> WORDS = Map.ofEntries(
            Map.entry(FURTHER_ON, "Failed by a later node"),
            Map.entry(UPDATE | 7, "Temporary channel failure"),
            Map.entry(PERM | 8, "The channel is closing"),
            Map.entry(PERM | 10, "Unknown next peer"),
            Map.entry(UPDATE | 11, "Below the minimum HTLC size"),
            Map.entry(UPDATE | 12, "Fee too low"),
            Map.entry(UPDATE | 13, "CLTV delta too small"),
            Map.entry(UPDATE | 14, "Expiry too soon"),
            Map.entry(UPDATE | 20, "The channel is disabled"),
            Map.entry(21, "Expiry too far"),
            Map.entry(NODE | 2, "The hub was overloaded or starting"),
            Map.entry(PERM | 15, "Unknown or refused invoice"),
            Map.entry(18, "Payment to us with a wrong expiry"),
            Map.entry(19, "Payment to us with a wrong amount"),
            Map.entry(PERM | 22, "Invalid onion payload"),
            Map.entry(23, "Multi-part payment timed out"));

    private RefusalWords() {
    }

    public static String of(int code, HtlcEvent.Cause cause) {
        return switch (cause) {
            case OTHER -> of(code);
            case PEER_OFFLINE -> "The next peer is offline";
            case ABOVE_MAXIMUM -> "Above the maximum HTLC size";
            case NO_SLOT -> "No free HTLC slot";
            case INSUFFICIENT_BALANCE -> "Insufficient balance";
        };
    }

    /** @param code may be any: other nodes make them, too */
    public static String of(int code) {
        return (code & BADONION) != 0 ? "Invalid onion"
                : WORDS.getOrDefault(code, String.format("Failure code %#06x of BOLT 4", code));
    }
}
