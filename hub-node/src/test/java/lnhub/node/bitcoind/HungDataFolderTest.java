package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.ops.access.ImpatientDisk;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The disk of the data folder, where {@link LastFeeRates} writes, does not answer. Database and bitcoind are well. */
@Timeout(60)
class HungDataFolderTest {
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** As many as there are calls to bitcoind at a time. */
    private static final int BLOCKS = 8;

    private final RegtestChain regtest = RegtestChain.inMemory(InstantSource.system());
    private final CompletableFuture<Void> diskIsBack = new CompletableFuture<>();
    private final ImpatientDisk disk = new ImpatientDisk(SHORT);
    private LastFeeRates file;
    private RegtestServer server;
    private Chain chain;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        file = new LastFeeRates(folder, disk);
        assertThatIOException().isThrownBy(() -> disk.write(diskIsBack::join)).withMessage("the disk does not answer");
        server = RegtestServer.start(regtest, 0, "user", "secret");
        chain = new BitcoindChain(new BitcoindConfig(server.uri(), BitcoindConfig.Credentials.of("user", "secret"),
                BitcoinNetwork.REGTEST, SHORT, PATIENCE, SHORT,
                BitcoindConfig.Fees.STANDARD.withFallback(2_500, 2_500), BitcoindConfig.Zmq.NONE), file::keep);
    }

    @AfterEach
    void stop() {
        diskIsBack.complete(null);
        chain.close();
        server.close();
    }

    /** The watcher asks for fee rates with each block. Blocks go on coming, so nobody takes this process for deaf. */
    @Test
    void bitcoindIsStillCalledSomeBlocksLater() {
        for (int block = 0; block < BLOCKS; block++) {
            assertThat(chain.feeRates()).succeedsWithin(PATIENCE);
        }

        assertThat(file.read()).as("written past the one that hangs").isEmpty();
        assertThat(chain.tip()).as("a call in the line where claims and penalties wait").succeedsWithin(PATIENCE);
    }
}
