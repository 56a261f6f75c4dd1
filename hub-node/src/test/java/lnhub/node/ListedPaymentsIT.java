package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import lnhub.actors.chain.Wallet;
import lnhub.actors.rpc.TransactionQueries;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.demo.RpcChain;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.node.sandbox.processes.BitcoindProcess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.Transaction;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Who has got no answer looks at the wallet's transactions before he pays again. A list that lacks the payment, and
 * does not say so, has him pay twice.
 */
@Tag("proof")
@Timeout(900)
class ListedPaymentsIT {
    private static final String PAYEE = "bcrt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqdku202";

    @TempDir
    private Path folder;
    private BitcoindProcess bitcoind;
    private RpcChain chain;
    private HubNode node;
    private NodeClient client;

    @BeforeEach
    void begin() throws IOException {
        Optional<Path> binary = BitcoindBinary.find();
        Assumptions.assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        bitcoind = BitcoindProcess.start(binary.get(), folder.resolve("bitcoind"), List.of());
        chain = new RpcChain(bitcoind.rpcUrl(), bitcoind.cookieFile(), Optional.empty(), bitcoind::close);
    }

    @AfterEach
    void end() throws IOException {
        stop();
        if (chain != null) {
            chain.close();
        }
    }

    private void stop() {
        if (node != null) {
            client.close();
            Await.get(node.stop());
            node = null;
        }
    }

    /** With coins in a wallet of that kind. */
    private void start(String kind) throws IOException {
        stop();
        node = Await.get(HubNode.start(NodeConfig.read(Files.writeString(folder.resolve("node.conf"), """
                hub {
                  data-folder = "%s"
                  listen.port = 0
                  rpc.port = 0
                  rest.port = 0
                  chain { rpc-url = "%s", cookie-file = "%s", wallet = %s }
                }
                """.formatted(folder.resolve("data"), bitcoind.rpcUrl(), bitcoind.cookieFile(), kind)))));
        client = NodeClient.of(node.grpcAddress(), node.dataFolder());
        Wallet wallet = node.assembly().wallet();
        chain.mine(1, Await.get(wallet.newAddress()));
        chain.mine(100, PAYEE);
        Await.until("the wallet to have its coin", () -> Await.get(wallet.balance()).confirmedSat() > 0);
    }

    private String pay() {
        return client.lightning().sendCoins(
                SendCoinsRequest.newBuilder().setAddr(PAYEE).setAmount(300_000).setSatPerVbyte(2).build()).getTxid();
    }

    private List<String> listed() {
        return client.lightning().getTransactions(GetTransactionsRequest.newBuilder().setEndHeight(-1).build())
                .getTransactionsList().stream().map(Transaction::getTxHash).toList();
    }

    @Test
    void bitcoindsWalletSaysWhereItsListIsAndTheSeedsHasOneAfterIt() throws IOException {
        start("bitcoind");
        pay();
        assertThat(OwnNode.refusal(this::listed)).contains("bitcoin-cli listtransactions");
        start("seed");
        String payment = pay();
        assertThat(listed()).contains(payment);
    }

    /** The seed's is the default: one start with it is enough. */
    @Test
    void theSeedsListDoesNotPassForThatOfBitcoindsWallet() throws IOException {
        start("seed");
        start("bitcoind");
        pay();
        assertThat(OwnNode.refusal(this::listed)).contains("bitcoin-cli listtransactions");
    }

    @Test
    void theLatestAreListedWhereThereAreMoreThanAnAnswerHolds() throws Exception {
        start("seed");
        // With the reward and the first payment the answer is full.
        listEarlierOnes(TransactionQueries.MAX_PAGE - 2);
        String first = pay();
        assertThat(listed().getFirst()).as("the last that fits").isEqualTo(first);
        chain.mine(1, PAYEE);
        Await.until("its change", () -> Await.get(node.assembly().wallet().balance()).confirmedSat() > 0);
        String second = pay();
        assertThat(listed().getFirst()).as("one more").isEqualTo(second);
    }

    private void listEarlierOnes(int count) throws InterruptedException, SQLException {
        try (HikariDataSource tables =
                DatabaseStartup.open(JournalConfig.h2(folder.resolve("data")).resolve(), 1, Duration.ZERO)) {
            WalletTransactions table = new WalletTransactions(tables);
            for (int n = 0; n < count; n++) {
                Bytes32 txid = Bytes32.wrap(ByteBuffer.allocate(Bytes32.SIZE).putInt(n).array());
                table.put(new WalletTransactions.Row(txid, 1, txid, 1_000, 294, 0, false, new BitSet(), new BitSet(),
                        Bytes.EMPTY));
            }
        }
    }

    @Test
    void smallUtxosAreMerged(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            Cli alice = new Cli(network.start("alice"));
            network.fund(alice.node(), 1);
            Supplier<String> address = () -> alice.ask("newaddress").path("address").asText();
            Supplier<List<Long>> small = () -> alice.ask("listunspent --min_confs 1").path("utxos").valueStream()
                    .map(utxo -> utxo.path("amount_sat").asLong()).filter(sat -> sat < 60_000).sorted().toList();
            alice.ask("sendmany {\"%s\":600,\"%s\":7000,\"%s\":8000}".formatted(address.get(), address.get(),
                    address.get()));
            network.mine(1);
            Await.until("three small UTXOs", () -> small.get().size() == 3);

            alice.ask("wallet consolidate --sat_per_vbyte 10");
            network.mine(1);

            Await.until("two of them in one", () -> small.get().equals(List.of(600L, 15_000L - 1_775)));
            assertThat(alice.run("wallet consolidate --sat_per_vbyte 10")).returns(1, Cli.Result::status)
                    .extracting(Cli.Result::err).asString().contains("nothing was merged");
        }
    }
}
