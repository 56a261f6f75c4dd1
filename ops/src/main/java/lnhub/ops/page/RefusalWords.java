package lnhub.ops.page;

import java.util.Map;
import lnhub.actors.api.HtlcEvent;

/** Why a payment failed, for people. Codes are those of BOLT 4, "Failure Messages". */
public final class RefusalWords {
    /** Another node has refused it, after us; the reason is only for the sender to read. */
    public static final int FURTHER_ON = 0;
    private static final int BADONION = 0x8000;
    private static final int PERM = 0x4000;
    private static final int NODE = 0x2000;
    private static final int UPDATE = 0x1000;

    private static final Map<Integer, String> WORDS = Map.ofEntries(
            Map.entry(FURTHER_ON, "Refused by a node further on"),
            Map.entry(UPDATE | 7, "The channel could not take it just then"),
            Map.entry(PERM | 8, "The channel is closing"),
            Map.entry(PERM | 10, "The hub has no such channel, or its peer is away"),
            Map.entry(UPDATE | 11, "Smaller than the channel carries"),
            Map.entry(UPDATE | 12, "Paid less than our fee: the sender may know an older one"),
            Map.entry(UPDATE | 13, "Left the hub too few blocks: the sender may know an older setting"),
            Map.entry(UPDATE | 14, "Came too close to its deadline"),
            Map.entry(UPDATE | 20, "The channel is switched off"),
            Map.entry(21, "Its deadline is too far away"),
            Map.entry(NODE | 2, "The hub had too much to do, or had just started"),
            Map.entry(PERM | 15, "Meant for this node, which has no such invoice"),
            Map.entry(18, "Meant for this node, with another deadline than agreed"),
            Map.entry(19, "Meant for this node, with another amount than agreed"),
            Map.entry(PERM | 22, "What the sender had written for the hub made no sense"),
            Map.entry(23, "Meant for this node, and its other parts did not come"));

    private RefusalWords() {
    }

    public static String of(int code, HtlcEvent.Cause cause) {
        return switch (cause) {
            case OTHER -> of(code);
            case PEER_OFFLINE -> "The next peer is offline, or its channel is not in use";
            case ABOVE_MAXIMUM -> "Larger than the channel carries";
            case NO_SLOT -> "Too many payments under way";
            case INSUFFICIENT_BALANCE -> "Not enough balance on our side";
        };
    }

    /** @param code may be any: other nodes make them, too */
    public static String of(int code) {
        return (code & BADONION) != 0 ? "What the sender had written for the hub could not be read"
                : WORDS.getOrDefault(code, String.format("Failure code %#06x of BOLT 4", code));
    }
}
