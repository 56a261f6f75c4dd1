package lnhub.node;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.signer.Signers;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.seed.HubKeysFile;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.signer.client.SignerClient;
import lnhub.node.wallet.WalletSigner;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.wallet.WalletAccounts;

/**
 * The keys with which a process starts: from the seed, or from {@value HubKeysFile#NAME} if the node has a validating
 * signer.
 */
record ProcessKeys(HubKeys hub, Signers signers) {

    /**
     * It does not wait for the signer.
     *
     * @param own is given the signer's client, to close it
     */
    static ProcessKeys open(NodeConfig config, DataFolder folder, SecureRandom random, Consumer<AutoCloseable> own)
            throws IOException {
        boolean mainnet = Networks.of(config.network()).isMainnet();
        if (config.signer().isEmpty()) {
            NodeSeed seed = folder.seed(random, Passphrase.of(config.passphraseFile()));
            NodeKeys keys = new NodeKeys(seed, LndKeyFile.read(folder.path(), seed).map(LndKeyFile::rootKey), mainnet);
            return new ProcessKeys(HubKeys.of(keys, SeedFile.read(folder.path().resolve(SeedFile.NAME)).made()),
                    new Signers.Local(keys));
        }
        HubKeys keys = HubKeysFile.read(folder.path(), mainnet);
        SignerClient client = new SignerClient(config.signer().get().addresses(), config.signer().get().tls(),
                keys.nodeKey().publicKey(), config.network());
        own.accept(client);
        return new ProcessKeys(keys, new Signers.Remote(client));
    }

    WalletSigner wallet() {
        return switch (signers) {
            case Signers.Local(NodeKeys keys) -> WalletSigner.local(keys.seed(), keys.mainnet());
            case Signers.Remote(RemoteSigner signer) ->
                    WalletSigner.remote(new WalletAccounts(hub.segwitXpub(), hub.taprootXpub()), signer::ask);
        };
    }

    Optional<Instant> seedMade() {
        return hub.seedMade().map(day -> day.atStartOfDay().toInstant(ZoneOffset.UTC));
    }
}
