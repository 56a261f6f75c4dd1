package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.Features;

/** @param addresses host:port, IPv6 in brackets */
public record GraphNode(PublicKey nodeId, String alias, int rgbColor, Instant updated, List<String> addresses,
        Features features) {
}
