package lnhub.actors.gossip;

import java.util.List;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.WrittenText;

/**
 * What the node says of itself to everybody (BOLT 7, node_announcement).
 *
 * @param alias     1 to 32 bytes of UTF-8
 * @param rgbColor  0xRRGGBB
 * @param addresses where others can connect to it, as host:port; IPv6 in brackets
 */
public record AnnouncementFields(String alias, int rgbColor, List<String> addresses) {
    public static final int MAX_ALIAS_BYTES = 32;

    public AnnouncementFields {
        addresses = List.copyOf(addresses);
    }

    /** @throws IllegalArgumentException if the alias cannot be announced, saying why */
    public static String checkedAlias(String alias) {
        if (alias.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        return WrittenText.checked(alias, MAX_ALIAS_BYTES);
    }

    /** The addresses as they are announced. @throws IllegalArgumentException naming the wrong one */
    public Bytes descriptors() {
        return AnnouncedAddresses.encode(addresses);
    }
}
