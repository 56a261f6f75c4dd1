package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.init.FirstSettings;
import lnhub.node.init.NewFolders;
import lnhub.node.seed.HubKeysFile;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.node.signersetup.SignerFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "hub signer init", without a terminal. */
@Tag("ci")
class SignerInitTest {

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

    @TempDir
    private Path folder;
    private final StringWriter err = new StringWriter();

    private int run(String command) {
        return HubCommand.commandLine(null, null, null).setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err, true)).execute(Stream.concat(Stream.of(command.split(" ")),
                        Stream.of("--data-folder", data().toString())).toArray(String[]::new));
    }

    private Path data() {
        return folder.resolve("data");
    }

    private static X509Certificate certificate(Path file) throws Exception {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    @ParameterizedTest
    @CsvSource({"signer init, hub", "signer init --cluster 1, hub1"})
    void onlyTheSignerGetsTheSeed(String command, String name) throws Exception {
        Path secret = Files.writeString(folder.resolve("passphrase"), UUID.randomUUID().toString());
        assertThat(run(command + " --signer-port 9900 --passphrase-file " + secret)).as(err.toString()).isZero();

        SignerFolder signer = new SignerFolder(data().resolve("signer"));
        SignerProcessConfig config = SignerProcessConfig.read(signer.settings());
        Path hub = data().resolve(name);
        assertThat(config.listen().getPort()).isEqualTo(9900);
        assertThat(SeedFile.read(signer.path().resolve("seed.txt")).isEncrypted()).isTrue();
        assertThat(HubKeysFile.read(hub, false).nodeKey())
                .isEqualTo(signer.keys(Passphrase.of(config.passphraseFile()), config.network()).nodeKey());
        assertThat(hub.resolve("seed.txt")).doesNotExist();
        assertThat(hub.resolve("node.conf")).content().contains("hub.signer.address = \"127.0.0.1:9900\"")
                .doesNotContain(secret.toString());

        X509Certificate client = certificate(hub.resolve("signer-client.crt"));
        client.verify(certificate(signer.tls().ca()).getPublicKey());
        assertThat(client.getBasicConstraints()).as("whether it may sign certificates").isNegative();
        assertThat(client.getExtendedKeyUsage()).doesNotContain(SERVER_AUTH);
        assertThat(client.getSubjectAlternativeNames()).noneMatch(each -> each.contains(TlsFiles.SERVER_NAME));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            signer/seed.txt  | signer init | a seed is never overwritten
            hub/seed.txt     | signer init | a seed is never overwritten
            hub/hub-keys.txt | signer init | belongs to a node with a signer
            hub-keys.txt     | init        | belongs to a node with a signer
            other            | signer init --signer-jdbc postgres://db/s | signer.database.url must be like
            other            | signer init --signer-port 70000           | signer.listen.port must be
            """)
    void aRefusalWritesNothing(String file, String command, String error) throws IOException {
        Files.createDirectories(data().resolve(file).getParent());
        Files.writeString(data().resolve(file), "kept");

        assertThat(run(command)).isEqualTo(1);

        assertThat(err.toString()).contains(error);
        try (Stream<Path> files = Files.walk(data())) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(data().resolve(file));
        }
    }

    @Test
    void theWordsAloneLeadBackFromASignerThatIsLost() throws Exception {
        assertThat(run("signer init")).as(err.toString()).isZero();
        NewFolders hub = new NewFolders(data().resolve("hub"),
                new FirstSettings("regtest", "hub", Optional.empty(), Optional.empty(), Optional.empty()), List.of(),
                Optional.empty());
        SeedFile seed = SeedFile.read(data().resolve("signer/seed.txt"));

        hub.check(true);
        hub.write(seed, seed.open(Passphrase.of(Optional.empty())));

        assertThat(data().resolve("hub/seed.txt")).hasSameBinaryContentAs(data().resolve("signer/seed.txt"));
    }
}
