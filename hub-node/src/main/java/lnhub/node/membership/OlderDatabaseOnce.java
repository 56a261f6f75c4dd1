package lnhub.node.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.ops.access.DataFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets {@code hub.journal.older-database = recover} or {@code trust} hold for one start. Its use is recorded in the
 * data folder, since the next older database would lack the record.
 */
public final class OlderDatabaseOnce {
    static final String FILE = "older-database-used";
    /** The end of a refusal that names the setting. */
    static final String ADVICE = ". The setting holds for one start: to use it again, delete " + FILE
            + " in the data folder";
    private static final Logger LOG = LoggerFactory.getLogger(OlderDatabaseOnce.class);

    private final Path file;
    private final OlderDatabase policy;

    private OlderDatabaseOnce(Path file, OlderDatabase policy) {
        this.file = file;
        this.policy = policy;
    }

    /**
     * The record ends with a start that has another value, and with the file {@code epoch}: without that an older
     * database is not recognised, so an ignored {@code recover} would let its revoked commitments be published.
     */
    public static OlderDatabaseOnce read(Path folder, OlderDatabase configured) throws IOException {
        Path file = folder.resolve(FILE);
        if (DatabaseEpoch.hasRunIn(folder) && DataFiles.isThere(file)
                && Files.readString(file).strip().equals(word(configured))) {
            LOG.warn("hub.journal.older-database = {} is ignored, since an earlier start has used it{}",
                    word(configured), ADVICE);
            return new OlderDatabaseOnce(file, OlderDatabase.REFUSE);
        }
        Files.deleteIfExists(file);
        return new OlderDatabaseOnce(file, configured);
    }

    /** What holds for this start. */
    public OlderDatabase policy() {
        return policy;
    }

    /** Uses {@code trust} up before anything is signed: the database is accepted, whatever becomes of this start. */
    public void databaseAccepted() throws IOException {
        recordUse(OlderDatabase.TRUST);
    }

    /** Uses {@code recover} up. A start that ends earlier keeps it, since it has asked no peer for its backup. */
    public void started() throws IOException {
        recordUse(OlderDatabase.RECOVER);
    }

    private void recordUse(OlderDatabase used) throws IOException {
        if (policy == used) {
            DataFiles.write(file, (word(used) + "\n").getBytes(StandardCharsets.UTF_8), false);
        }
    }

    private static String word(OlderDatabase policy) {
        return policy.name().toLowerCase(Locale.ROOT);
    }
}
