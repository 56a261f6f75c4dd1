package lnhub.ops.command;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.ops.access.ClientAccess;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Which node a verb asks, and with which files: lncli's options, and its places below the data folder. */
public final class NodeOptions {
    /** The beginning of an address in node.json at which a process listens on all addresses. */
    static final String ALL_ADDRESSES = "^(0\\.0\\.0\\.0|\\[[0:]+]):";
    private static final int DEFAULT_PORT = 10_009;

    @Option(names = "--rpcserver", paramLabel = "HOST:PORT", description = "where the node's API listens (default: what"
            + " node.json in the data folder says, or else 127.0.0.1:10009)")
    private String rpcServer;
    @Option(names = {"--data-folder", "--lnddir"}, paramLabel = "FOLDER",
            defaultValue = "${env:HUB_DATA_FOLDER:-data}", description = "the node's data folder, with its certificate"
                    + " and macaroons (default: what HUB_DATA_FOLDER says, or else data)")
    private Path folder;
    @Option(names = {"-n", "--network"}, paramLabel = "NAME",
            description = "the network, where the folder has been used for several")
    private String network;
    @Option(names = "--tlscertpath", paramLabel = "FILE", description = "the node's certificate, when it is elsewhere")
    private Path certificate;
    @Option(names = "--macaroonpath", paramLabel = "FILE",
            description = "a macaroon, instead of the one for everything")
    private Path macaroon;
    /** What node.json says, once it has been read. */
    private JsonObject listed = new JsonObject();

    /** For a command with options of its own: to the process that runs in that folder, and no other. */
    public static NodeClient connect(Path dataFolder, String network, CommandSpec command) throws IOException {
        NodeOptions options = new NodeOptions();
        options.folder = dataFolder;
        options.network = network;
        options.rpcServer = options.inNodeFile().orElseThrow(() ->
                new IOException("no hub runs in " + dataFolder + ", which has no node.json: start it first"));
        return options.connect(command);
    }

    NodeClient connect(CommandSpec command) throws IOException {
        if (rpcServer == null) {
            rpcServer = inNodeFile().orElse("127.0.0.1:" + DEFAULT_PORT);
        }
        InetSocketAddress address = address(command);
        return isPlaintext() ? NodeClient.plaintext(address) : new NodeClient(address, access());
    }

    /** Where the process listens for gRPC. If that is on all addresses, the certificate has loopback's. */
    private Optional<String> inNodeFile() throws IOException {
        listed = readNodeFile();
        return Optional.ofNullable(listed.get("rpc"))
                .map(rpc -> rpc.getAsString().replaceFirst(ALL_ADDRESSES, "127.0.0.1:"));
    }

    /** The REST address in node.json, if the process that is asked was found by that file. */
    Optional<String> restServer() {
        return Optional.ofNullable(listed.get("rest")).map(JsonElement::getAsString);
    }

    private JsonObject readNodeFile() throws IOException {
        Path file = folder.resolve("node.json");
        try {
            return Files.isReadable(file) ? JsonParser.parseString(Files.readString(file)).getAsJsonObject()
                    : new JsonObject();
        } catch (JsonParseException | IllegalStateException damaged) {
            throw new IOException(file + " is damaged: say with --rpcserver where the node listens", damaged);
        }
    }

    /** A node of this machine may let us in without files; see {@code hub.rpc.plaintext-here}. */
    boolean isPlaintext() {
        return macaroon == null && certificate == null && !Files.exists(certificate())
                && rpcServer.matches("(localhost|127\\.[0-9.]+)(:.*)?");
    }

    String server() {
        return rpcServer;
    }

    Path certificate() {
        return certificate != null ? certificate : folder.resolve("tls.cert");
    }

    private ClientAccess access() throws IOException {
        return macaroon != null ? ClientAccess.of(certificate(), macaroon)
                : new ClientAccess(certificate(), ClientAccess.of(folder, Optional.ofNullable(network)).macaroon());
    }

    private InetSocketAddress address(CommandSpec command) {
        int colon = rpcServer.lastIndexOf(':');
        String host = colon < 0 ? rpcServer : rpcServer.substring(0, colon);
        int port = colon < 0 ? DEFAULT_PORT : port(command, rpcServer.substring(colon + 1));
        return InetSocketAddress.createUnresolved(host, port);
    }

    private int port(CommandSpec command, String text) {
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > 65_535) {
            throw new ParameterException(command.commandLine(),
                    "--rpcserver must be HOST:PORT with a port from 1 to 65535, got " + rpcServer);
        }
        return Integer.parseInt(text);
    }
}
