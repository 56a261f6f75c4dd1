package lnhub.node;

import com.typesafe.config.Config;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import lnhub.node.config.NodeConfig;
import lnhub.ops.command.NodeClient;
import lnhub.protocol.crypto.PublicKey;

/** A node that runs in this process. */
public interface RunningNode {
    PublicKey nodeId();

    /** Where peers connect to, with the port that was taken. */
    InetSocketAddress lightningAddress();

    /** Where the API listens for gRPC, with the port that was taken. */
    InetSocketAddress grpcAddress();

    /** Where it listens for REST, with the port that was taken. */
    InetSocketAddress restAddress();

    /** Where it keeps its files, those for its clients too. */
    Path dataFolder();

    /** A new client, which may do everything. */
    default NodeClient client() {
        return NodeClient.of(grpcAddress(), dataFolder());
    }

    /** Stops it; completes, as {@link #terminated} does, when nothing of it runs any more. */
    CompletionStage<Void> stop();

    /** Completes when the node has stopped, whoever asked for it; fails when that was an error, which is in the log. */
    CompletionStage<Void> terminated();

    /** How a node is started. */
    @FunctionalInterface
    interface Starter {
        /**
         * @param config with all of reference.conf below it; its {@code hub} is read by {@link NodeConfig#of}
         * @param signal completes when the node is to stop: a start then fails, once it has undone what it did
         * @return completes when the node listens and follows the chain
         */
        CompletionStage<? extends RunningNode> start(Config config, CompletionStage<?> signal);
    }
}
