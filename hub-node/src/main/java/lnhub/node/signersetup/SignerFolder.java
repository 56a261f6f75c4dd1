package lnhub.node.signersetup;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import lnhub.node.DataFolder;
import lnhub.node.config.Networks;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.seed.HubKeysFile;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.ops.access.DataFiles;
import lnhub.ops.access.SignerCertificates;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.NodeKeys;

/**
 * A signer's folder: its settings, seed and certificates, and in {@value #FOR_HUB} the files that each hub process
 * needs in the place of the seed.
 */
public record SignerFolder(Path path) {

    public static final String SETTINGS = "signer.conf";

    private static final String FOR_HUB = "for-hub";
    private static final String HUB_CA = "signer-ca.crt";
    private static final String HUB_CERTIFICATE = "signer-client.crt";
    private static final String HUB_KEY = "signer-client.key";
    private static final List<String> HUB_FILES = List.of(HUB_CA, HUB_CERTIFICATE, HUB_KEY, HubKeysFile.NAME);

    public SignerFolder {
        path = path.toAbsolutePath().normalize();
    }

    public Path settings() {
        return path.resolve(SETTINGS);
    }

    public Path forHub() {
        return path.resolve(FOR_HUB);
    }

    /** The signer's, with which the operator's commands call it too. */
    public TlsFiles tls() {
        return new TlsFiles(path.resolve("ca.crt"), path.resolve("signer.crt"), path.resolve("signer.key"));
    }

    /** The lines that tell a hub of its signer, to end its settings with. */
    public static String hubSetting(String host, int port) {
        return "\n# The validating signer, which has the seed. Add its standby here.\nhub.signer.address = "
                + ConfigUtil.quoteString((host.contains(":") ? "[" + host + "]" : host) + ":" + port) + "\n";
    }

    /** @return false if the folder has settings already, which stay */
    public boolean writeSettings(SignerProcessConfig.First first) throws IOException {
        Files.createDirectories(forHub(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (Files.exists(settings(), LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        write(settings(), SignerProcessConfig.text(first), true);
        return true;
    }

    /** Under a new authority: no earlier certificate is valid with them. */
    public void writeCertificates() throws IOException, GeneralSecurityException {
        SignerCertificates made = SignerCertificates.generate(TlsFiles.SERVER_NAME, Instant.now());
        Files.createDirectories(forHub());
        write(forHub().resolve(HUB_CA), made.authority(), false);
        write(forHub().resolve(HUB_CERTIFICATE), made.hub().certificate(), false);
        write(forHub().resolve(HUB_KEY), made.hub().key(), true);
        write(tls().certificate(), made.signer().certificate(), false);
        write(tls().key(), made.signer().key(), true);
        write(tls().ca(), made.authority(), false);
    }

    public void writeHubKeys(NodeKeys keys, Optional<LocalDate> seedMade) throws IOException {
        HubKeysFile.write(forHub(), HubKeys.of(keys, seedMade));
    }

    public void copyToHub(Path hubFolder) throws IOException {
        for (String name : HUB_FILES) {
            DataFiles.write(hubFolder.resolve(name), Files.readAllBytes(forHub().resolve(name)),
                    !name.endsWith(".crt"));
        }
    }

    /** Never makes a seed. */
    public NodeKeys keys(Passphrase passphrase, Networks network) throws IOException {
        if (!DataFolder.hasSeed(path)) {
            throw new IOException(path.resolve(SeedFile.NAME) + " does not exist: make the signer's folder with"
                    + " \"hub signer init\" or \"hub signer adopt\"");
        }
        NodeSeed seed = SeedFile.read(path.resolve(SeedFile.NAME)).open(passphrase);
        return new NodeKeys(seed, LndKeyFile.read(path, seed).map(LndKeyFile::rootKey), network.isMainnet());
    }

    private static void write(Path file, String text, boolean secret) throws IOException {
        DataFiles.write(file, text.getBytes(StandardCharsets.UTF_8), secret);
    }
}
