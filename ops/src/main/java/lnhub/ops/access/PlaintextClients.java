package lnhub.ops.access;

import java.net.SocketAddress;
import lnhub.actors.LogLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs clients that are turned away for speaking without TLS: they see no more than a closed connection. */
public final class PlaintextClients {
    private static final Logger LOG = LoggerFactory.getLogger(PlaintextClients.class);
    /** A client of gRPC tries again by itself, and the port may be open to everybody. */
    private static final LogLimit LIMIT = new LogLimit(10);

    private PlaintextClients() {
    }

    /** @param api "gRPC" or "REST" */
    public static void refused(String api, SocketAddress client) {
        LOG.atLevel(LIMIT.level()).log("refused a {} client at {}: it does not use TLS; give it tls.cert and a macaroon"
                + " from the data folder", api, client);
    }
}
