package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import lnhub.node.config.NodeConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Files of settings as operators write them, through "hub config check". In the rows ; stands for a new line. */
class ConfigCheckTest {
    private static final String CHAIN = "hub.chain { user = u, password = hunter2 }\n";

    @TempDir
    private Path folder;
    private final StringWriter said = new StringWriter();

    private Path file(String lines, Charset encoding) throws IOException {
        return Files.writeString(folder.resolve("node.conf"), lines.replace(";", "\n") + "\n", encoding);
    }

    private int check(Path file) {
        return new CommandLine(new ConfigCommand.Check()).setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true)).setExecutionExceptionHandler((refusal, _, _) -> {
                    said.append(refusal.getMessage());
                    return 1;
                }).execute(file.toString());
    }

    private NodeConfig read(String lines) throws IOException {
        return NodeConfig.of(NodeConfig.read(file(CHAIN + lines, StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        hub.relay.fee-proportional-millionths = 0.0001 | 0.0001 as a rate is 100
        hub.relay.fee-proportional-millionths = "2.5"  | must be a whole number, got 2.5
        hub.relay.fee-base-msat = 1.000                | got 1.000
        hub.chain.longest-outage-minutes = 10d         | got 10d
        relay.cltv-expiry-delta = 144                  | write hub.relay.cltv-expiry-delta
        Hub { alias = "x" }                            | write hub.alias
        hbu.listen.port = 1                            | write hub.listen.port
        data_folder = "x"                              | write hub.data-folder
        hub.alias = Node #1                            | has an unquoted #
        hub { journal.password = hunter2#x;}           | has an unquoted #
        hub.alias = one//two                           | has an unquoted //
        include "missing.conf"                         | "missing.conf" is missing
        include file("missing.conf")                   | "missing.conf" is missing
        hub.rest.port = 10009                          | hub.rest.port must be another port than hub.rpc.port
        hub.listen { host = "0.0.0.0", port = 8080 }   | hub.rest.port must be another port than hub.listen.port
        hub.data-folder = "~alice/hub"                 | hub.data-folder must be a path in which
        hub.data-folder = "$DATA/hub"                  | hub.data-folder must be a path in which
        hub.alias = “Shop”                             | node.conf: 2) is in curly or single quotes
        hub.alias = „Shop“                             | curly
        hub.alias = “Shop"                             | curly
        'hub.journal.password = ''hunter2'''           | single quotes
        hub.rpc.names = ["a", «b»]                     | curly
        hub.journal.url = “jdbc:postgresql://db/hub”   | curly
        '# a comment\rhub.alias = Shop'                | bare CR
        hub {;color = #ff9900;alias = x;}              | color (
        hub {;color = #ff9900;}                        | has an unquoted #
        hub.relay.fee-base-msat = 1,000                | has a comma in its number
        hub.relay.fee-base = 5                         | the nearest is hub.relay.fee-base-msat
        hub.relay.cltv_expiry_delta = 144              | the nearest is hub.relay.cltv-expiry-delta
        hub.cltv-expiry-delta = 144                    | the nearest is hub.relay.cltv-expiry-delta
        hub.colour = "#ff9900"                         | the nearest is hub.color
        hub.log.level = loud                           | hub.log.level must be trace, debug
        hub.chain { user = "", cookie-file = "gone" }  | gone is missing or cannot be read
        hub.journal { kind = postgres, url = "postgres://hub:hunter2@db/hub" }        | like jdbc:postgresql://
        hub.journal { kind = postgres, url = "jdbc:postgresql://hub:hunter2@db/hub" } | the login in hub.journal.user
        hub.journal.url = "jdbc:postgresql://db/hub?password=hunter2"                 | password=***
        """)
    void aRefusalNamesItsCause(String lines, String message) throws IOException {
        assertThat(check(file(CHAIN + lines, StandardCharsets.UTF_8))).isEqualTo(1);
        assertThat(said.toString()).contains(message).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hub.relay.fee-base-msat = 1e3", "hub.relay.fee-base-msat = 100.0",
        "hub.listen.port = 9736 #another", "hub.alias = Node # the name", "hub.alias = \"Node #1\" #the name",
        "# alias = Node #1", "alias = \"x\";hub.alias = ${alias}", "relay.fee-base-msat = 5;hub.relay = ${relay}",
        "akka.cluster.log-info = off", "my-dispatcher.type = Dispatcher", "hub.log.level = \"WARN,peer=debug\"",
        "hub.alias = \"“Shop”: ‘A’\"", "hub.alias = Bob’s “Shop” # or: “Store”", "hub.alias = Shop\r\r",
        "hub { listen.port = 0, rpc.port = 0 }", "hub.rest { host = \"127.0.0.2\", port = 10009 }"})
    void whatIsMeantAsItIsReadIsRight(String lines) throws IOException {
        assertThat(check(file(CHAIN + lines, StandardCharsets.UTF_8))).as(said.toString()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        UTF-8      | ''     | hub.alias = "Zürich" | 0 | Zürich on regtest
        UTF-8      | \uFEFF | hub.alias = "Zürich" | 0 | Zürich on regtest
        ISO-8859-1 | ''     | '# Zürich'           | 0 | is right
        ISO-8859-1 | ''     | hub.alias = "Zürich" | 1 | Latin-1
        UTF-16     | ''     | hub.alias = "Zürich" | 1 | UTF-16
        UTF-16LE   | \uFEFF | hub.alias = "Zürich" | 1 | UTF-16
        """)
    void anEncodingIsReadOrNamed(String encoding, String mark, String line, int status, String message)
            throws IOException {
        assertThat(check(file(mark + CHAIN.replace("\n", "\r\n") + line, Charset.forName(encoding)))).isEqualTo(status);
        assertThat(said.toString()).contains(message);
    }

    /** The check looks up no name and connects to nothing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        //db.invalid/hub?password=hunter2                | 1 | with an sslmode, since db.invalid
        //192.0.2.1:5432/hub                             | 1 | with an sslmode, since 192.0.2.1
        //localhost:5432,db.invalid:5432/hub             | 1 | with an sslmode, since db.invalid
        //127.0.0.1.invalid/hub                          | 1 | with an sslmode
        //localhost/hub?host=db.invalid                  | 1 | with an sslmode
        //db.invalid/hub?sslMode=verify-full             | 1 | with an sslmode
        //db.invalid/hub?ssl=false&options=sslmode       | 1 | with an sslmode
        //db.invalid/hub?sslmode=verify_full             | 1 | Invalid sslmode value
        //db.invalid:5432?password=hunter2               | 1 | like jdbc:postgresql://
        //db.invalid/hub?sslmode=verify-full             | 0 | is right
        //db.invalid/hub?socketTimeout=9&sslmode=disable | 0 | is right
        //db.invalid/hub?ssl=true                        | 0 | is right
        //LOCALHOST:5432,127.0.0.2:5432,[::1]:5432/hub   | 0 | is right
        hub                                              | 0 | is right
        """)
    void aDatabaseOnAnotherMachineNeedsAnSslmode(String url, int status, String message) throws IOException {
        assertThat(check(file(CHAIN + "hub.journal { kind = postgres, url = \"jdbc:postgresql:" + url + "\" }",
                StandardCharsets.UTF_8))).as(said.toString()).isEqualTo(status);
        assertThat(said.toString()).contains(message).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[Application Options];alias=mine;[Bitcoin];bitcoin.mainnet=true",
        "alias=mine;bitcoin.active=1", "rpclisten=0.0.0.0:10009"})
    void anLndConfIsRecognised(String lines) throws IOException {
        assertThat(check(file(lines, StandardCharsets.UTF_8))).isEqualTo(1);
        assertThat(said.toString()).contains("looks like an lnd.conf", "from-lnd.md");
    }

    /** A restore needs it for one start, so the check passes. */
    @ParameterizedTest
    @CsvSource({"recover, close all channels", "trust, lacks commits"})
    void aSettingForARestoreIsToBeRemoved(String policy, String risk) throws IOException {
        assertThat(check(file(CHAIN + "hub.journal.older-database = " + policy, StandardCharsets.UTF_8))).isZero();
        assertThat(said.toString()).contains("warning: hub.journal.older-database = " + policy, "Remove it", risk);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        '# padding;' | 500000 | ''  | larger than 4 MiB
        'a {'        | 20000  | '}' | nested deeper than 64 levels
        'a = [{'     | 20000  | ''  | nested deeper than 64 levels
        'a.'         | 200000 | ''  | nested deeper than 64 levels
        """)
    void aLimitIsNamedAlsoForAnIncludedFile(String opening, int times, String closing, String limit)
            throws IOException {
        Path file = file(opening.repeat(times) + "b = 1" + closing.repeat(times), StandardCharsets.UTF_8);
        for (String include : List.of("\"node\"", "file(\"" + file + "\")")) {
            assertThat(check(Files.writeString(folder.resolve("outer.conf"), "include " + include))).isEqualTo(1);
        }
        assertThat(check(file)).isEqualTo(1);
        assertThat(said.toString().split(limit, -1)).hasSize(4);
        assertThat(said.toString()).hasSizeLessThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# %s", "note = \"\\\"%s\"", "note = \"\"\";%s;\"\"\""})
    void bracesInCommentsAndStringsAreNoNesting(String line) throws IOException {
        assertThat(check(file(CHAIN + line.formatted("{".repeat(100)), StandardCharsets.UTF_8)))
                .as(said.toString()).isZero();
    }

    @Test
    void includedFilesAreCheckedToo() throws IOException {
        Files.writeString(folder.resolve("empty.conf"), "");
        Files.writeString(folder.resolve("more.conf"), "hub.alias = Node #1\ninclude \"gone.conf\"\n");
        assertThat(check(file(CHAIN + "include \"empty.conf\";include \"more.conf\"", StandardCharsets.UTF_8))).isOne();
        assertThat(said.toString().lines()).satisfiesExactly(
                first -> assertThat(first).contains("more.conf: 1", "unquoted #"),
                second -> assertThat(second).contains("gone.conf"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/hub", "$HOME/hub", "${HOME}/hub"})
    void theHomeFolderMayBeAbbreviated(String path) throws IOException {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        assertThat(read("hub.data-folder = \"" + path + "\"").dataFolder()).isEqualTo(Path.of(home, "hub"));
    }

    @ParameterizedTest
    @CsvSource({"'', 2552", "'listen.port = 2553', 2553"})
    void aClusterListensOnItsPortUnlessAnotherIsNamed(String more, int port) throws IOException {
        assertThat(read("hub.journal { kind = postgres, url = \"jdbc:postgresql://localhost/hub\" };hub.cluster {;"
                + "enabled = true;port = 2552;listen.host = \"127.0.0.2\";" + more + ";}").cluster().listen())
                .contains(new InetSocketAddress("127.0.0.2", port));
    }
}
