package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.actors.wallet.WalletOpener;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member has gone on without its data folder. Now it is the eldest, and is to open the wallet of the whole node. */
@Tag("proof")
class WalletBesideABrokenDiskTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private RegtestServer server;
    private Chain chain;
    private HikariDataSource tables;
    private DataFolder data;
    private WalletOpener opener;
    private Path seed;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = RegtestServer.start(RegtestChain.inMemory(InstantSource.system()), 0, "u", "p");
        chain = new BitcoindChain(
                BitcoindConfig.of(server.uri(), BitcoindConfig.Credentials.of("u", "p"), BitcoinNetwork.REGTEST));
        tables = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(tables);
        data = DataFolder.open(folder.resolve("data"));
        seed = data.path().resolve("seed.txt");
        NodeConfig config = NodeConfig.of(NodeConfig.read(
                Files.writeString(folder.resolve("node.conf"), "hub.chain { user = u, password = p }")));
        ProcessKeys keys = ProcessKeys.open(config, data, new SecureRandom(), _ -> { });
        opener = new NodeWallet(config, data, keys.wallet(), keys.seedMade(), chain, tables, () -> true, _ -> { })
                .setup(_ -> { }).opener();
    }

    @AfterEach
    void stop() throws Exception {
        chain.close();
        server.close();
        tables.close();
        data.close();
    }

    private Future<String> addressForClaims() {
        FutureTask<String> opening = new FutureTask<>(() -> {
            try (Wallet wallet = opener.open(() -> { })) {
                return wallet.closingAddress().toCompletableFuture().get();
            }
        });
        Thread.ofPlatform().daemon().start(opening);
        return opening;
    }

    @Test
    void whileItIsWell() {
        assertThat(addressForClaims()).succeedsWithin(PATIENCE);
    }

    @Test
    void whenItIsGone() throws Exception {
        Files.delete(seed);
        assertThat(addressForClaims()).succeedsWithin(PATIENCE);
    }

    /** A pipe that nobody writes to. */
    @Test
    void whenItHangs() throws Exception {
        Files.delete(seed);
        assertThat(new ProcessBuilder("mkfifo", seed.toString()).start().waitFor()).isZero();
        try (RandomAccessFile _ = new RandomAccessFile(seed.toFile(), "rw")) {
            assertThat(addressForClaims()).succeedsWithin(PATIENCE);
        }
    }
}
