package lnhub.node.init;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import lnhub.node.DataFolder;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.seed.SeedFile;
import lnhub.node.signersetup.SignerFolder;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.NodeKeys;

/** The signer of a new node. It gets the seed, and the hub's folders get none. */
public record NewSigner(SignerFolder folder, SignerProcessConfig.First settings) {

    void check() throws IOException {
        settings.checked(folder.path());
        NewFolders.requireNoSeed(folder.path());
    }

    /** @return the file of settings, if it was there and has stayed */
    public List<Path> write(SeedFile stored, NodeSeed seed, List<Path> hubFolders)
            throws IOException, GeneralSecurityException {
        boolean kept = !folder.writeSettings(settings);
        try (DataFolder _ = DataFolder.open(folder.path())) {
            NewFolders.requireNoSeed(folder.path());
            folder.writeCertificates();
            folder.writeHubKeys(new NodeKeys(seed, Optional.empty(),
                    SignerProcessConfig.read(folder.settings()).network().isMainnet()), stored.made());
            // Before any hub has keys: it would hand out addresses of a seed that nobody has.
            stored.write(folder.path().resolve(SeedFile.NAME));
        }
        for (Path hub : hubFolders) {
            folder.copyToHub(hub);
        }
        return kept ? List.of(folder.settings()) : List.of();
    }
}
