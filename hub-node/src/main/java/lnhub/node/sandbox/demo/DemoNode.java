package lnhub.node.sandbox.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import lnhub.node.NodeFile;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.command.NodeClient;
import lnhub.protocol.crypto.PublicKey;

/** A node of the demonstration as its user knows it: an address to connect to, and an API with its files. */
record DemoNode(String alias, PublicKey nodeId, InetSocketAddress lightning, InetSocketAddress grpc, Path folder,
        NodeClient client) {

    /** Its client waits for a node that is slow. */
    static DemoNode retrying(String alias, PublicKey nodeId, InetSocketAddress lightning, InetSocketAddress grpc,
            Path folder) throws IOException {
        return new DemoNode(alias, nodeId, lightning, grpc, folder, NodeClient.retrying(grpc, ClientAccess.of(folder)));
    }

    String address() {
        return NodeFile.text(lightning);
    }
}
