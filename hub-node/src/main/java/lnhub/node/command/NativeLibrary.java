package lnhub.node.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import lnhub.protocol.crypto.Secp256k1;

/**
 * Has libsecp256k1 unpacked where no other user can write. Its loader shows the file's name, by a lock file, before it
 * makes the file, and would load one that another user has made in that moment: with the node's keys at hand.
 */
final class NativeLibrary {

    private static final String FOLDER = "fr.acinq.secp256k1.tmpdir";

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
            System.setProperty(FOLDER, folder.toString());
        } catch (IOException noRoom) {
            System.err.println("libsecp256k1 has no folder to be unpacked in; see to java.io.tmpdir: " + noRoom);
        }
    }
}
