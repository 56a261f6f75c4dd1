package lnhub.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.ops.access.DataFiles;
import lnhub.ops.command.NodeClient;
import lnhub.protocol.crypto.PublicKey;

/**
 * The file node.json in a data folder: who the node is and where it listens, for whoever started it with port 0.
 * It is there while the node runs, and replaced in one piece, so a reader never sees half of it.
 *
 * @param folder the data folder, which is not written down
 */
public record NodeFile(PublicKey nodeId, InetSocketAddress lightning, InetSocketAddress grpc, InetSocketAddress rest,
        long pid, Path folder) {
    private static final String NAME = "node.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    public void write() throws IOException {
        var json = JSON.createObjectNode().put("nodeId", nodeId.toHex()).put("address", text(lightning))
                .put("rpc", text(grpc)).put("rest", text(rest)).put("pid", pid);
        DataFiles.write(folder.resolve(NAME),
                (JSON.writeValueAsString(json) + "\n").getBytes(StandardCharsets.UTF_8), false);
    }

    /** A new client, which may do everything. */
    public NodeClient client() {
        return NodeClient.of(grpc, folder);
    }

    /** Empty while there is none. @throws IOException when it cannot be read or is not what we write */
    public static Optional<NodeFile> read(Path dataFolder) throws IOException {
        Path file = dataFolder.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode json = JSON.readTree(Files.readString(file));
            return Optional.of(new NodeFile(PublicKey.fromHex(json.path("nodeId").asText()),
                    address(json.path("address").asText()), address(json.path("rpc").asText()),
                    address(json.path("rest").asText()), json.path("pid").asLong(), dataFolder));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    public static void delete(Path dataFolder) throws IOException {
        Files.deleteIfExists(dataFolder.resolve(NAME));
    }

    /** That of another process that runs stays: a second start in its folder is refused. */
    public static void deleteIfLeftBehind(Path dataFolder) throws IOException {
        boolean inUse;
        try {
            inUse = read(dataFolder).flatMap(file -> ProcessHandle.of(file.pid()))
                    .filter(process -> !process.equals(ProcessHandle.current())).isPresent();
        } catch (IOException damaged) {
            inUse = false; // a process that runs has written it in one piece
        }
        if (!inUse) {
            delete(dataFolder);
        }
    }

    /** host:port, with an IPv6 address in brackets. */
    public static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("expected host:port, got \"" + text + "\"");
        }
        String host = text.substring(0, colon);
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        return new InetSocketAddress(bare, Integer.parseInt(text.substring(colon + 1)));
    }
}
