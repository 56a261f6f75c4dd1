package lnhub.node.signer.store;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The signer's store in a file. */
@Tag("ci")
class SignerStoreOnH2Test extends SignerStoreContract {
    @TempDir
    Path folder;

    @Override
    Database emptyDatabase() {
        return Database.h2(folder);
    }
}
