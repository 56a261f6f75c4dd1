package lnhub.actors.api;

import java.time.Duration;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.Features;

/** A connected peer. */
public record Peer(PublicKey nodeId, String host, int port, boolean inbound, long bytesSent, long bytesReceived,
        long satSent, long satReceived, Duration pingTime, int reconnects, Features features) {
}
