package lnhub.node.lnd.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.LndFolder;

/**
 * Folders that lnd 0.21.99 made on regtest, each with what lncli printed just before lnd stopped. The channels have
 * names here, in names.json.
 */
public enum LndFixture {
    /**
     * On bbolt, with its wallet: anchors-ours, anchors-theirs, static-ours-upfront, static-theirs, alias-private,
     * zero-conf (private), unused (with the peer's upfront shutdown script), and closed. revoked.json has a signed
     * commitment of the peer of anchors-ours with two HTLC outputs each way, which the peer has revoked since.
     */
    AT_REST("at-rest"),
    /** The same node later, without its wallet: htlcs, shutdown, closing, pending, unconfirmed, taproot, unswept. */
    OBSTACLES("obstacles"),
    /** Another node, with native SQL and without its wallet: anchors-ours, static-theirs, alias-private, zero-conf. */
    SQLITE("sqlite"),
    /**
     * lnd 0.21.2 as {@code InteropBusyImportIT} leaves it, with its wallet. The channels have their peers' names.
     * blocks.txt in the folder is its chain.
     */
    BUSY("busy");

    private final String folder;

    LndFixture(String folder) {
        this.folder = folder;
    }

    /** Fills {@code lnddir}, which is returned. */
    public Path unpack(Path lnddir) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(open("lnddir.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = lnddir.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        return lnddir;
    }

    /** Unpacks, and opens for reading. */
    public LndDatabase read(Path lnddir) throws IOException {
        return LndDatabase.read(LndFolder.of(unpack(lnddir), Optional.empty(), Optional.empty()));
    }

    /** The 24 aezeed words, between spaces. */
    public String words() throws IOException {
        return seedLine(0);
    }

    public String passphrase() throws IOException {
        return seedLine(1);
    }

    private String seedLine(int line) throws IOException {
        try (InputStream in = open("words.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")[line];
        }
    }

    /** @param name of a command of lncli, such as listchannels */
    public JsonNode json(String name) throws IOException {
        try (InputStream in = open(name + ".json")) {
            return new ObjectMapper().readTree(in);
        }
    }

    public String channelPoint(String name) throws IOException {
        return json("names").required(name).asText();
    }

    public LndChannel channel(LndNode node, String name) throws IOException {
        String channelPoint = channelPoint(name);
        return node.all().stream().filter(channel -> channel.channelPoint().equals(channelPoint)).findFirst()
                .orElseThrow();
    }

    private InputStream open(String file) {
        return Objects.requireNonNull(LndFixture.class.getResourceAsStream(folder + "/" + file), file);
    }
}
