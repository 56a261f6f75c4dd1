package lnhub.load.calls;

import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.load.flood.ProcessUsage;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalPostgres;

/** A hub or an lnd in a process of its own, with its ports fixed, so that it can be started again. */
final class TimedNode implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 600;

    private final Api.Addresses addresses;
    private final List<String> command;
    private final Optional<LocalPostgres> database;
    private Optional<HubProcess> process = Optional.empty();
    private Optional<Api> api = Optional.empty();

    private TimedNode(Api.Addresses addresses, List<String> command, Optional<LocalPostgres> database) {
        this.addresses = addresses;
        this.command = command;
        this.database = database;
    }

    /** @param database is closed with it; H2 without one */
    static TimedNode hub(Path launcher, Path folder, Regtest chain, Optional<LocalPostgres> database)
            throws IOException {
        String hub = launcher.toAbsolutePath().toString();
        Api.Addresses at = Api.Addresses.free(folder, (rpc, arguments) -> Stream.of(List.of(hub), arguments,
                List.of("--data-folder=" + folder)).flatMap(List::stream).toList());
        Path settings = HubProcess.configure("hub", folder, String.join("\n", chain.hubSettings(),
                "listen.port = " + at.lightning().getPort(), "rpc.port = " + at.grpc().getPort(),
                "rest.port = " + at.rest().getPort(),
                database.map(postgres -> postgres.withoutProxy().settings()).orElse("")));
        return new TimedNode(at, List.of(hub, "start", "--config", settings.toString()), database);
    }

    /** With lnd's defaults, but for its ports, a wallet without a password, and room for all peers at once. */
    static TimedNode lnd(Path programs, Path folder, Regtest chain) throws IOException {
        Files.createDirectories(folder);
        Api.Addresses at = Api.Addresses.free(folder, (rpc, arguments) -> Stream.concat(Stream.of(
                programs.resolve("lncli").toString(), "--lnddir=" + folder, "--network=regtest", "--rpcserver=" + rpc),
                arguments.stream()).toList());
        return new TimedNode(at, Stream.concat(Stream.of(programs.resolve("lnd").toString(), "--lnddir=" + folder,
                "--noseedbackup", "--nobootstrap", "--num-restricted-slots=" + CallsSettings.Size.LARGE.channels,
                "--listen=" + NodeFile.text(at.lightning()), "--rpclisten=" + NodeFile.text(at.grpc()),
                "--restlisten=" + NodeFile.text(at.rest())), chain.lndOptions().stream()).toList(), Optional.empty());
    }

    /** Returns when it answers, and has read the chain. */
    void start() throws IOException, InterruptedException {
        process = Optional.of(HubProcess.start(command, addresses.folder()));
        // A new client each time: gRPC waits for seconds before it tries a refused connection again.
        await("the node to listen", () -> {
            new Socket(addresses.grpc().getAddress(), addresses.grpc().getPort()).close();
            api.ifPresent(Api::close);
            api = Optional.of(new Api(addresses));
            return true;
        });
        await("the node to start", () -> api().ask("State/GetState", "{}").path("state").asText()
                .equals("SERVER_ACTIVE") && info().path("synced_to_chain").asBoolean());
    }

    /** A call that fails counts as "not yet". */
    void await(String what, Await.Condition condition) throws IOException, InterruptedException {
        new Await(PATIENCE_SECONDS).until(what, () -> {
            if (!process.orElseThrow().isAlive()) {
                throw new IOException("the node has ended; its log is " + addresses.folder().resolve("hub.log"));
            }
            try {
                return condition.holds();
            } catch (IOException | StatusRuntimeException notYet) {
                return false;
            }
        });
    }

    void stop() {
        api.ifPresent(Api::close);
        api = Optional.empty();
        process.ifPresent(HubProcess::close);
    }

    Api api() {
        return api.orElseThrow();
    }

    JsonNode info() throws IOException {
        return api().ask("Lightning/GetInfo", "{}");
    }

    String id() throws IOException {
        return info().path("identity_pubkey").asText();
    }

    Api.Addresses addresses() {
        return addresses;
    }

    /** Of the process while it runs, and of its database since that began. */
    long cpuMs() {
        return process.filter(HubProcess::isAlive).map(running -> ProcessUsage.cpuMs(running.pid())).orElse(0L)
                + database.map(postgres -> ProcessUsage.cpuMs(postgres.pid())).orElse(0L);
    }

    /** Without its database. */
    long residentBytes() {
        return ProcessUsage.rssBytes(process.orElseThrow().pid());
    }

    @Override
    public void close() {
        stop();
        database.ifPresent(LocalPostgres::close);
    }
}
