package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.node.config.NodeConfig;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.seed.TypedSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "hub init" and "hub seed encrypt", without a terminal. */
@Tag("ci")
class InitCommandTest {
    private static final Passphrase NONE = new Passphrase(Optional.empty(), Optional.empty(), Optional::empty);

    @TempDir
    private Path folder;
    private Path data;
    private Path secret;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void name() throws IOException {
        data = folder.resolve("my \"data\" $HOME");
        secret = Files.writeString(folder.resolve("passphrase"), UUID.randomUUID() + "\n");
    }

    private int run(String... words) {
        return HubCommand.commandLine(null, null, null).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute(Stream.concat(Stream.of(words),
                        Stream.of("--data-folder", data.toString())).toArray(String[]::new));
    }

    private static NodeConfig settings(Path folder) {
        NodeConfig config = NodeConfig.of(NodeConfig.read(folder.resolve("node.conf")));
        assertThat(config.dataFolder()).isEqualTo(folder);
        return config;
    }

    private List<String> shownWords() throws IOException {
        String shown = out.toString().lines().filter(line -> line.matches(" +[0-9].*"))
                .collect(Collectors.joining("\n"));
        return TypedSeed.parse(shown, Optional.empty(), NONE).open(NONE).toMnemonic();
    }

    @Test
    void itShowsTheWordsOfTheSeedThatItWrites() throws IOException {
        assertThat(run("init", "--alias", "Node #1 \"\u26a1\"")).as(err.toString()).isZero();

        SeedFile seed = SeedFile.read(data.resolve("seed.txt"));
        assertThat(seed.open(NONE).toMnemonic()).isEqualTo(shownWords()).hasSize(24);
        assertThat(out.toString()).contains(seed.made().orElseThrow().toString(), "is not encrypted");
        assertThat(Files.getPosixFilePermissions(data.resolve("seed.txt")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(settings(data).alias()).isEqualTo("Node #1 \"\u26a1\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seed encrypt", "import-lnd key", "import-lnd run --lnddir missing"})
    void whatNeedsTheSeedSaysThatTheSignerHasIt(String command) throws IOException {
        Files.createFile(Files.createDirectory(data).resolve("hub-keys.txt"));

        assertThat(run(command.split(" "))).isEqualTo(1);
        assertThat(err.toString()).contains("the node's validating signer has the seed");
        assertThat(data.resolve("seed.txt")).doesNotExist();
    }

    @Test
    void withAPassphraseTheSettingsOpenTheSeed() throws IOException {
        assertThat(run("init", "--network", "mainnet", "--passphrase-file", secret.toString())).isZero();

        SeedFile seed = SeedFile.read(data.resolve("seed.txt"));
        assertThat(seed.isEncrypted()).isTrue();
        assertThat(seed.open(Passphrase.of(settings(data).passphraseFile())).toMnemonic()).isEqualTo(shownWords());
        assertThat(settings(data).journal().kind()).isEqualTo(NodeConfig.JournalKind.POSTGRES);
    }

    @ParameterizedTest
    @CsvSource({"testnet, testnet3, 18332", "testnet4, testnet4, 48332", "signet, signet, 38332"})
    void bitcoindIsExpectedWhereItRunsForThatNetwork(String network, String itsFolder, int port) {
        assertThat(run("init", "--network", network)).as(err.toString()).isZero();

        NodeConfig.Chain chain = settings(data).chain();
        assertThat(chain.rpcUrl()).hasPort(port);
        assertThat(chain.cookieFile().orElseThrow()).endsWithRaw(Path.of(".bitcoin", itsFolder, ".cookie"));
    }

    @Test
    void aClusterHasOneSeedOneAuthorityAndACertificateForEachProcess() throws IOException {
        assertThat(run("init", "--cluster", "2")).as(err.toString()).isZero();

        // Reading the settings checks each certificate against its key and the authority.
        NodeConfig first = settings(data.resolve("hub1"));
        NodeConfig second = settings(data.resolve("hub2"));
        assertThat(first.cluster().address()).isNotEqualTo(second.cluster().address());
        assertThat(first.health()).isPresent().isNotEqualTo(second.health());
        assertThat(first.api().isOnlyHere()).as("whether plaintext-here counts").isFalse();
        for (String same : List.of("seed.txt", "authority.crt")) {
            assertThat(data.resolve("hub1/" + same)).hasSameBinaryContentAs(data.resolve("hub2/" + same));
        }
        assertThat(data.resolve("hub1/cluster.key")).content()
                .isNotEqualTo(Files.readString(data.resolve("hub2/cluster.key")));
        assertThat(data.resolve("authority.key")).exists();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            seed.txt      | init           | a seed is never overwritten
            seed.txt      | init --restore | a seed is never overwritten
            seed.txt      | init --cluster | a seed is never overwritten
            hub3/seed.txt | init --cluster | a seed is never overwritten
            authority.key | init --cluster | is not overwritten
            hub.mv.db     | init           | the folder has a journal
            other         | seed encrypt   | does not exist
            seed.txt      | seed encrypt   | there is no passphrase
            """)
    void whatIsThereStays(String file, String command, String error) throws IOException {
        Files.createDirectories(data.resolve(file).getParent());
        Files.writeString(data.resolve(file), "kept");

        assertThat(run(command.split(" "))).isEqualTo(1);

        assertThat(err.toString().lines()).singleElement().asString().contains(error);
        try (Stream<Path> files = Files.walk(data)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(data.resolve(file));
        }
        assertThat(data.resolve(file)).hasContent("kept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --network bitcoin              | 1 | hub.network must be one of
            --jdbc postgres://db/hub       | 1 | like jdbc:postgresql://host:5432/database
            --passphrase-file /nonexistent | 1 | is missing or cannot be read
            --cluster 0                    | 2 | 1 to 9 processes
            --cluster 10.0.0.1:25520       | 2 | without ports
            --cluster 0.0.0.0              | 2 | reach each other
            --seed-date 2026-01-01         | 2 | goes with --restore
            """)
    void aWrongOptionMakesNothing(String options, int status, String error) {
        assertThat(run(("init " + options).split(" "))).isEqualTo(status);

        assertThat(err.toString()).contains(error);
        assertThat(data).doesNotExist();
    }

    /** Only root can give a file away; for others the mode is checked. */
    @ParameterizedTest
    @CsvSource({"0, 4321, rw-r-----", "4321, 4321, r--------"})
    void anEncryptedSeedKeepsOwnerGroupAndMode(int owner, int group, String mode) throws IOException {
        Path file = Files.createDirectories(data).resolve("seed.txt");
        SeedFile.generate(new SecureRandom()).write(file);
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            Files.setAttribute(Files.setAttribute(file, "unix:uid", owner), "unix:gid", group);
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
        Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode");

        assertThat(run("seed", "encrypt", "--passphrase-file", secret.toString())).as(err.toString()).isZero();

        assertThat(SeedFile.read(file).isEncrypted()).isTrue();
        assertThat(Files.readAttributes(file, "unix:uid,gid,mode")).isEqualTo(before);
    }

    @Test
    void anExistingSeedIsEncryptedOnceAndKeepsItsDate() throws IOException {
        Path file = Files.createDirectories(data).resolve("seed.txt");
        List<String> words = SeedFile.generate(new SecureRandom()).open(NONE).toMnemonic();
        Files.writeString(file, String.join(" ", words) + "\n2026-03-01\n");

        assertThat(run("seed", "encrypt", "--passphrase-file", secret.toString())).as(err.toString()).isZero();

        String encrypted = Files.readString(file);
        assertThat(encrypted).startsWith("encrypted-v1:").endsWith("\n2026-03-01\n");
        assertThat(SeedFile.read(file).open(Passphrase.of(Optional.of(secret))).toMnemonic()).isEqualTo(words);
        assertThat(run("seed", "encrypt", "--passphrase-file", secret.toString())).isEqualTo(1);
        assertThat(file).content().isEqualTo(encrypted);
    }
}
