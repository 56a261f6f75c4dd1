package lnhub.ops.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The macaroons of root key 0 in the data folder. Each process writes its own again when that key is rotated. */
public final class MacaroonFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MacaroonFiles.class);
    /** The generation of root key 0 that has signed the files; missing until the first rotation. */
    private static final String GENERATION = "macaroon-generation";

    private final Path folder;
    private final Bakery bakery;
    private final InstantSource clock;
    private int written;
    private boolean failing;

    private MacaroonFiles(Path folder, Bakery bakery, InstantSource clock, int written) {
        this.folder = folder;
        this.bakery = bakery;
        this.clock = clock;
        this.written = written;
    }

    /** Writes those that are missing or revoked, and follows later rotations. */
    static MacaroonFiles open(Path folder, Bakery bakery, InstantSource clock) throws IOException {
        MacaroonFiles files = new MacaroonFiles(Files.createDirectories(folder), bakery, clock,
                generationIn(folder.resolve(GENERATION)));
        // A restored database may lack a rotation, and would let the leaked macaroons in again.
        if (files.written > bakery.keys().defaultGeneration()) {
            bakery.keys().rotateTo(files.written);
        }
        for (Role role : Role.values()) {
            if (!DataFiles.isThere(folder.resolve(role.fileName()))) {
                files.write(role);
            }
        }
        files.follow();
        bakery.keys().afterEachRead(files::follow);
        return files;
    }

    private static int generationIn(Path file) throws IOException {
        try {
            return DataFiles.isThere(file) ? Integer.parseInt(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException damaged) {
            throw new IOException(file + " is damaged: delete it, and run \"hub rotatemacaroons\" after the start");
        }
    }

    /**
     * Revokes every macaroon of root key 0, and writes new files.
     *
     * @throws IOException when the database does not answer
     * @return whether the files are written; if not, the log says why, and they are tried again
     */
    public boolean rotate() throws IOException {
        // The minute, so that a rotation after a restore repeats no key that the database has forgotten.
        bakery.keys().rotate(Math.toIntExact(TimeUnit.MILLISECONDS.toMinutes(clock.millis())));
        return follow();
    }

    private synchronized boolean follow() {
        int generation = bakery.keys().defaultGeneration();
        if (generation <= written) {
            return true;
        }
        try {
            for (Role role : Role.values()) {
                write(role);
            }
            DataFiles.write(folder.resolve(GENERATION), (generation + "\n").getBytes(StandardCharsets.UTF_8), false);
            written = generation;
            failing = false;
            LOG.info("root key 0 was rotated: the macaroons in {} are new", folder);
        } catch (IOException failed) {
            if (!failing) {
                LOG.error("the macaroons in {} are revoked, and new ones cannot be written: {}", folder,
                        failed.getMessage());
            }
            failing = true;
        }
        return !failing;
    }

    /** A file keeps the group and mode that the operator has given it for a tool. */
    private void write(Role role) throws IOException {
        Path file = folder.resolve(role.fileName());
        byte[] macaroon = bakery.bake(RootKeys.DEFAULT_ID, role.permissions()).encode();
        if (DataFiles.isThere(file)) {
            DataFiles.replace(file, macaroon);
        } else {
            DataFiles.write(file, macaroon, true);
        }
    }
}
