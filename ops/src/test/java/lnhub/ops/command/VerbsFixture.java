package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.ops.api.ApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs as a user types them, against a node that answers from memory over real gRPC. */
abstract class VerbsFixture {
    @TempDir
    Path folder;
    final FakeNode node = new FakeNode();
    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();
    ApiServer server;

    @Command(name = "hub")
    static final class Root { }

    @BeforeEach
    void start() throws Exception {
        server = TestAccess.serve(node, folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    int run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--rpcserver");
        all.add("127.0.0.1:" + server.address().getPort());
        all.add("--data-folder");
        all.add(folder.toString());
        return plain(all.toArray(String[]::new));
    }

    int plain(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        CommandLine hub = new CommandLine(new Root());
        Verbs.all().forEach(hub::addSubcommand);
        Verbs.cluster().forEach(hub::addSubcommand);
        return Arguments.readAsTyped(hub).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    JsonNode json(String... arguments) throws Exception {
        assertThat(run(arguments)).as(err.toString()).isZero();
        return new ObjectMapper().readTree(out.toString());
    }
}
