package lnhub.node.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.sandbox.processes.Folders;
import lnhub.protocol.crypto.Secp256k1;

/**
 * Has libsecp256k1 unpacked where no other user can write. Its loader shows the file's name, by a lock file, before it
 * makes the file, and would load one that another user has made in that moment: with the node's keys at hand.
 */
final class NativeLibrary {

    private static final String FOLDER = "fr.acinq.secp256k1.tmpdir";

    private static volatile Optional<Path> unpacked = Optional.empty();

    private NativeLibrary() {
    }

    /** Before the first use of {@link Secp256k1}. A folder that the operator has named stays. */
    static void unpackPrivately() {
        if (System.getProperty(FOLDER) != null) {
            return;
        }
        try {
            Path folder = Files.createTempDirectory("hub-native");
            // After the loader's own files, which are registered later.
            folder.toFile().deleteOnExit();
            unpacked = Optional.of(folder);
            System.setProperty(FOLDER, folder.toString());
            // SQLite's driver, for import-lnd, unpacks its library in the same way.
            System.getProperties().putIfAbsent("org.sqlite.tmpdir", folder.toString());
        } catch (IOException noRoom) {
            System.err.println("libsecp256k1 has no folder to be unpacked in; see to java.io.tmpdir: " + noRoom);
        }
    }

    /** For a JVM that is halted, which deletes nothing by itself. */
    static void delete() {
        try {
            if (unpacked.isPresent()) {
                Folders.delete(unpacked.get());
            }
        } catch (IOException stays) {
            System.err.println("a temporary folder is left behind: " + stays);
        }
    }
}
