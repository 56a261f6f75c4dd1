package lnhub.node.signersetup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import lnhub.actors.chain.ChainException;
import lnhub.node.DataFolder;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.membership.DatabaseEpoch;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.SeedFile;
import lnhub.node.signer.chain.SignerBitcoind;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.NodeKeys;

/**
 * Hands a stopped node's seed and channels to a new signer. It can be repeated after a kill at any point: the signer
 * has no seed before its database is complete, and the hub keeps its own until all else is written.
 *
 * @param raw the settings that {@code hub} was read from
 * @param hubSettings their file
 * @param first for a signer's folder that has no settings yet
 */
public record Adoption(NodeConfig hub, Config raw, Path hubSettings, SignerFolder signer,
        SignerProcessConfig.First first) {

    /** Both go to the signer. The seed is first: once that is gone from the hub, the adoption is complete. */
    private static final List<String> SECRETS = List.of(SeedFile.NAME, LndKeyFile.NAME);

    /** Finishes one that was killed at its last step. @return false if the hub still has its seed */
    public boolean isComplete() throws IOException {
        if (hub.signer().isEmpty() || DataFolder.hasSeed(hub.dataFolder())) {
            return false;
        }
        removeSecrets();
        return true;
    }

    /** @return how many channels the signer has taken over */
    public int run(NodeSeed seed) throws IOException, SQLException, InterruptedException, GeneralSecurityException {
        checkFolders();
        Networks network = Networks.of(hub.network());
        NodeKeys keys = new NodeKeys(seed, LndKeyFile.read(hub.dataFolder(), seed).map(LndKeyFile::rootKey),
                network.isMainnet());
        try (DataFolder _ = DataFolder.open(hub.dataFolder());
                StoppedNode node = new StoppedNode(hub, raw);
                SignerBitcoind bitcoind = new SignerBitcoind(network.chainConfig(hub.chain()))) {
            node.check(keys.nodeKey().publicKey(), network.chainHash());
            signer.writeSettings(first);
            SignerProcessConfig config = SignerProcessConfig.read(signer.settings());
            if (config.network() != network) {
                throw new IOException("signer.network in " + signer.settings() + " is not " + hub.network());
            }
            try (DataFolder _ = DataFolder.open(signer.path())) {
                int channels = new AdoptedState(config, keys).copy(node, bitcoind);
                node.requireUnchanged();
                handOver(keys, config);
                return channels;
            }
        } catch (ChainException | RpcError | IllegalStateException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    private void checkFolders() throws IOException {
        first.checked(signer.path());
        if (hub.chain().wallet() != NodeConfig.WalletKind.SEED) {
            throw new IOException("a signer needs hub.chain.wallet = seed: it cannot guard bitcoind's wallet");
        }
        if (!DatabaseEpoch.hasRunIn(hub.dataFolder())) {
            throw new IOException("no node has run in " + hub.dataFolder() + ": start it once, or make a new node with"
                    + " \"hub signer init\"");
        }
        if (signer.path().startsWith(hub.dataFolder())) {
            throw new IOException("the signer's folder cannot lie in the hub's, which is to have no seed");
        }
        if (DataFolder.hasSeed(signer.path()) && !signerHas(SeedFile.NAME)) {
            throw new IOException(signer.path() + " has another " + SeedFile.NAME + ", which is never overwritten:"
                    + " choose another --signer-folder");
        }
    }

    private void handOver(NodeKeys keys, SignerProcessConfig config) throws IOException, GeneralSecurityException {
        signer.writeCertificates();
        signer.writeHubKeys(keys, SeedFile.read(hub.dataFolder().resolve(SeedFile.NAME)).made());
        for (String name : SECRETS.reversed()) {
            Path file = hub.dataFolder().resolve(name);
            if (Files.exists(file)) {
                DataFiles.write(signer.path().resolve(name), Files.readAllBytes(file), true);
            }
        }
        signer.copyToHub(hub.dataFolder());
        if (hub.signer().isEmpty()) {
            addSetting(SignerFolder.hubSetting(config.listen().getHostString(), config.listen().getPort()));
        }
        removeSecrets();
    }

    /** As bytes, since a comment may be in any encoding. */
    private void addSetting(String lines) throws IOException {
        try {
            String text = Files.readString(hubSettings, StandardCharsets.ISO_8859_1) + lines;
            ConfigFactory.parseString(text,
                    ConfigParseOptions.defaults().setSyntaxFromFilename(hubSettings.toString()));
            DataFiles.replace(hubSettings, text.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException | ConfigException failed) {
            throw new IOException("add this to " + hubSettings + " yourself, and repeat the command ("
                    + failed.getMessage() + "):" + lines, failed);
        }
    }

    private void removeSecrets() throws IOException {
        for (String name : SECRETS) {
            Path file = hub.dataFolder().resolve(name);
            if (Files.exists(file) && !signerHas(name)) {
                throw new IOException(file + " stays, since " + signer.path() + " has no copy of it");
            }
            Files.deleteIfExists(file);
        }
    }

    private boolean signerHas(String name) throws IOException {
        Path copy = signer.path().resolve(name);
        Path original = hub.dataFolder().resolve(name);
        return Files.exists(copy) && !Files.isSameFile(copy, original) && Files.mismatch(copy, original) < 0;
    }
}
