package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import lnhub.node.config.NodeConfig;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What "hub init" asks at a real terminal, which util-linux's script provides. */
@Tag("proof")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TerminalTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script");
    private static final String URL = "jdbc:postgresql://127.0.0.1:5432/restored";

    @TempDir
    private Path folder;
    private final List<String> words = NodeSeed.of(Bytes.wrap(new SecureRandom().generateSeed(32))).toMnemonic();
    private final String passphrase = UUID.randomUUID() + " \\ ";
    private final StringBuilder screen = new StringBuilder();
    private Process terminal;

    private void run(String command) throws IOException {
        assumeTrue(Files.isExecutable(SCRIPT) && Files.exists(Path.of("/proc/self")), "it needs script, on Linux");
        Files.writeString(folder.resolve("words"), String.join(" ", words));
        ProcessBuilder shell = new ProcessBuilder(SCRIPT.toString(), "-qec", "hub() { \"$JAVA\""
                + " -XX:TieredStopAtLevel=1 " + Hub.class.getName() + " \"$@\" --data-folder data; }; " + command,
                "/dev/null").directory(folder.toFile()).redirectErrorStream(true);
        shell.environment().put("SHELL", "/bin/bash");
        shell.environment().put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        terminal = shell.start();
    }

    @AfterEach
    void end() {
        if (terminal != null) {
            terminal.descendants().forEach(ProcessHandle::destroyForcibly);
            terminal.destroyForcibly();
        }
    }

    private void answer(String question, String line) throws IOException {
        InputStream shown = terminal.getInputStream();
        int from = screen.length();
        while (screen.indexOf(question, from) < 0) {
            int next = shown.read();
            assertThat(next).as("the question \"%s\" in: %s", question, screen).isNotNegative();
            screen.append((char) next);
        }
        terminal.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        terminal.getOutputStream().flush();
    }

    private SeedFile finished() throws IOException, InterruptedException {
        screen.append(new String(terminal.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertThat(terminal.waitFor()).as(screen.toString()).isZero();
        return SeedFile.read(folder.resolve("data/seed.txt"));
    }

    private Passphrase typed() {
        return new Passphrase(Optional.empty(), Optional.empty(), () -> Optional.of(_ -> Optional.of(passphrase)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hub init", "hub init | tail", "hub init > log 2>&1"})
    void aNewSeedIsEncryptedWhereverTheOutputGoes(String command) throws Exception {
        run(command);
        answer("Passphrase to encrypt", passphrase);
        answer("Once more", passphrase);

        SeedFile seed = finished();
        assertThat(seed.isEncrypted()).isTrue();
        assertThat(seed.open(typed()).toMnemonic()).hasSize(24);
        assertThat(screen).doesNotContain(passphrase.strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"hub init --restore", "hub init --restore | tail", "hub init --restore < words"})
    void aRestoreAsksForWhatItLacks(String command) throws Exception {
        run(command);
        answer("network", "signet");
        answer("database", URL);
        if (!command.contains("<")) {
            answer("24 words", String.join(" ", words));
        }
        answer("seed's date", "1/3/2026");
        answer("year first", "2026-03-01");
        answer("Passphrase to encrypt", "");

        SeedFile seed = finished();
        assertThat(seed.open(typed()).toMnemonic()).isEqualTo(words);
        assertThat(seed.made()).contains(LocalDate.of(2026, 3, 1));
        NodeConfig config = NodeConfig.of(NodeConfig.read(folder.resolve("data/node.conf")));
        assertThat(config.network()).isEqualTo("signet");
        assertThat(config.journal().url()).isEqualTo(URL);
        assertThat(screen).doesNotContain(String.join(" ", words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hub init < /dev/null", "set -m; hub init > log & wait $!"})
    void aScriptOrABackgroundJobIsNotAsked(String command) throws Exception {
        run(command);

        assertThat(finished().isEncrypted()).isFalse();
    }

    @Test
    void aRestoreWithoutATerminalNamesTheDefaultsThatItTakes() throws Exception {
        run("hub init --restore < words 2>&1 | cat");

        assertThat(finished().open(typed()).toMnemonic()).isEqualTo(words);
        assertThat(screen).contains("no --network is given, so it is regtest", "the database is H2", "has no date");
    }
}
