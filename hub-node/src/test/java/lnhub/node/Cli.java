package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.Arguments;
import lnhub.ops.command.Verbs;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Types commands to a node that runs in this process. */
record Cli(HubNode node) {
    /** What a command has left behind. */
    record Result(int status, String out, String err) {
    }

    @Command(name = "hub")
    private static final class Root {
    }

    /** @param line words with single spaces between them */
    Result run(String line) {
        return run(node.grpcAddress(), node.dataFolder(), line);
    }

    /** To a node in any process. */
    static Result run(InetSocketAddress api, Path dataFolder, String line) {
        return run(api, dataFolder, line.split(" "));
    }

    static Result run(InetSocketAddress api, Path dataFolder, String[] words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine hub = new CommandLine(new Root());
        Verbs.all().forEach(hub::addSubcommand);
        Stream<String> target = Stream.of("--rpcserver=" + NodeFile.text(api), "--data-folder=" + dataFolder);
        int status = Arguments.readAsTyped(hub).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
                .execute(Stream.concat(target, Arrays.stream(words)).toArray(String[]::new));
        return new Result(status, out.toString(), err.toString());
    }

    /** The answer to a command that must succeed. */
    JsonNode ask(String line) {
        return json(line, run(line));
    }

    /** Of whichever process answers. */
    static JsonNode ask(LocalCluster cluster, String line) {
        return json(line, run(cluster.api(), cluster.folder(cluster.size() - 1), line));
    }

    static JsonNode json(String line, Result result) {
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        try {
            return new ObjectMapper().readTree(result.out());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String invoice(String options) {
        return ask("addinvoice " + options).path("payment_request").asText();
    }

    String uri() {
        return node.nodeId() + "@" + NodeFile.text(node.lightningAddress());
    }

    /** As lookupinvoice shows it once its HTLCs are final, which is after their payer has the preimage. */
    static JsonNode finalInvoice(Function<String, JsonNode> payee, String paymentHash) {
        return Await.value("the invoice's HTLCs to be final",
                () -> Optional.of(payee.apply("lookupinvoice " + paymentHash))
                        .filter(invoice -> !invoice.path("state").asText().equals("ACCEPTED")));
    }
}
