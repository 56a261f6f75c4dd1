package lnhub.node.signersetup;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Objects;
import lnhub.actors.chain.ChainException;
import lnhub.node.DataFolder;
import lnhub.node.NodeFile;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.seed.Passphrase;
import lnhub.node.signer.chain.ChainFollower;
import lnhub.node.signer.chain.SignerBitcoind;
import lnhub.node.signer.chain.WalletWindows;
import lnhub.node.signer.core.CoreSettings;
import lnhub.node.signer.core.SignerCore;
import lnhub.node.signer.core.SignerServer;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.wallet.WalletAccounts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A signer's process, put together from its folder: bitcoind, the core with its database, and the server. */
public final class RunningSigner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningSigner.class);
    /** Rows take up to five times as much in memory as encoded. */
    private static final int HEAP_PER_STATE_BYTE = 8;

    private DataFolder lock;
    private SignerBitcoind bitcoind;
    private SignerCore core;
    private SignerServer server;
    private PublicKey nodeId;

    private RunningSigner() {
    }

    /** It does not wait for a bitcoind or a database that is away. */
    public static RunningSigner start(SignerProcessConfig config) throws IOException, InterruptedException {
        RunningSigner signer = new RunningSigner();
        try {
            signer.open(config);
            return signer;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            signer.close();
            throw failed;
        }
    }

    private void open(SignerProcessConfig config) throws IOException, InterruptedException {
        config.warnings().forEach(LOG::warn);
        SignerFolder folder = new SignerFolder(config.folder());
        lock = DataFolder.open(folder.path());
        NodeKeys keys = folder.keys(Passphrase.of(config.passphraseFile()), config.network());
        nodeId = keys.nodeKey().publicKey();
        bitcoind = new SignerBitcoind(config.chain());
        refuseWrongChain();
        ChainFollower.Setup follower = new ChainFollower.Setup(bitcoind,
                new WalletWindows(WalletAccounts.of(keys.seed(), keys.mainnet())), keys, config.buriedDepth(),
                InstantSource.system());
        core = SignerCore.start(new CoreSettings(config.database(), keys, config.networkName(), config.policy(),
                Runtime.getRuntime().maxMemory() / HEAP_PER_STATE_BYTE), follower::start);
        try {
            server = new SignerServer(core, config.listen(), folder.tls());
        } catch (IOException taken) {
            throw new IOException("cannot listen on " + NodeFile.text(config.listen()) + " (signer.listen): "
                    + Objects.requireNonNullElse(taken.getCause(), taken).getMessage(), taken);
        }
    }

    private void refuseWrongChain() throws IOException, InterruptedException {
        try {
            bitcoind.best();
        } catch (ChainException failed) {
            if (failed.kind() == ChainException.Kind.WRONG_CHAIN) {
                throw new IOException(failed.getMessage(), failed);
            }
            LOG.warn("the signer starts without bitcoind: {}", failed.getMessage());
        }
    }

    public PublicKey nodeId() {
        return nodeId;
    }

    public InetSocketAddress address() {
        return server.address();
    }

    /** Gives up the lease, so that a standby takes over at once. */
    @Override
    public void close() throws IOException {
        try (DataFolder _ = lock; SignerBitcoind _ = bitcoind; SignerServer _ = server; SignerCore _ = core) {
            LOG.debug("the signer ends");
        }
    }
}
