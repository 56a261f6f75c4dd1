package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.SeedFile;
import lnhub.node.wallet.Addresses;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.MarkImportRequest;
import lnhub.ops.hubrpc.MarkImportResponse;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.ListUnspentResponse;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.NewAddressResponse;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.EstimateFeeResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "hub import-lnd sweep" on a real bitcoind, which also derives lnd's addresses. The hub's API is a stand-in. */
@Tag("ci")
class ImportLndSweepTest {
    /** For this entropy lnd's keys are those of BIP 32. */
    private static final byte[] ENTROPY = new byte[16];
    private static final LndRootKey ROOT = LndRootKey.fromEntropy(Bytes.wrap(ENTROPY));
    private static final String TPRV =
            HDKeyDerivation.createMasterPrivateKey(ENTROPY).serializePrivB58(BitcoinNetwork.TESTNET);
    private static final String P2WPKH = "wpkh(%s/84h/0h/0h/0/%d)";
    private static final String TAPROOT = "tr(%s/86h/0h/0h/0/%d)";
    private static final List<String> BRANCHES = List.of("sh(wpkh(%s/49h/0h/0h/0/%d))", "wpkh(%s/49h/0h/0h/1/%d)",
            P2WPKH, "wpkh(%s/84h/0h/0h/1/%d)", TAPROOT, "tr(%s/86h/0h/0h/1/%d)");

    @TempDir
    private Path folder;
    private final NodeSeed seed = NodeSeed.of(Bytes.wrap(new SecureRandom().generateSeed(32)));
    private final AtomicInteger addressesTaken = new AtomicInteger();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private volatile String nodeId = ROOT.nodeKey(false).publicKey().toHex();
    private volatile long reserveSat;
    private final Map<String, Long> importFees = new ConcurrentHashMap<>();
    private final List<Utxo> utxos = new CopyOnWriteArrayList<>();
    private RealBitcoind bitcoind;
    private BitcoindRpc rpc;
    private Server hub;

    private final class Lightning extends LightningGrpc.LightningImplBase {
        @Override
        public void getInfo(GetInfoRequest request, StreamObserver<GetInfoResponse> caller) {
            answer(caller, GetInfoResponse.newBuilder().setIdentityPubkey(nodeId).build());
        }

        @Override
        public void walletBalance(WalletBalanceRequest request, StreamObserver<WalletBalanceResponse> caller) {
            answer(caller, WalletBalanceResponse.newBuilder().setReservedBalanceAnchorChan(reserveSat).build());
        }

        @Override
        public void listUnspent(ListUnspentRequest request, StreamObserver<ListUnspentResponse> caller) {
            answer(caller, ListUnspentResponse.newBuilder().addAllUtxos(utxos).build());
        }

        @Override
        public void newAddress(NewAddressRequest request, StreamObserver<NewAddressResponse> caller) {
            addressesTaken.incrementAndGet();
            answer(caller, NewAddressResponse.newBuilder().setAddress(TestMoney.ADDRESS).build());
        }
    }

    private final class Books extends BooksGrpc.BooksImplBase {
        @Override
        public void markImport(MarkImportRequest request, StreamObserver<MarkImportResponse> caller) {
            importFees.put(request.getTxid(), request.getFeeSat());
            answer(caller, MarkImportResponse.getDefaultInstance());
        }
    }

    private static final class WalletKit extends WalletKitGrpc.WalletKitImplBase {
        @Override
        public void estimateFee(EstimateFeeRequest request, StreamObserver<EstimateFeeResponse> caller) {
            answer(caller, EstimateFeeResponse.newBuilder().setSatPerKw(6_000 / request.getConfTarget()).build());
        }
    }

    private static <T> void answer(StreamObserver<T> caller, T answer) {
        caller.onNext(answer);
        caller.onCompleted();
    }

    private void start(String... options) throws IOException {
        bitcoind = RealBitcoind.start(options);
        rpc = new BitcoindRpc(bitcoind.config());
        hub = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0)).addService(new Lightning())
                .addService(new WalletKit()).addService(new Books()).build().start();
        Files.writeString(folder.resolve("node.json"), "{\"rpc\": \"127.0.0.1:" + hub.getPort() + "\"}");
        Files.writeString(folder.resolve("node.conf"),
                "hub { data-folder = \"%s\", chain { rpc-url = \"%s\", cookie-file = \"%s\" } }"
                        .formatted(folder, bitcoind.config().uri(), bitcoind.cookieFile()));
        SeedFile.of(seed, Optional.empty()).write(folder.resolve(SeedFile.NAME));
        new LndKeyFile(ROOT, 10).write(folder, seed);
    }

    @AfterEach
    void stop() throws IOException {
        if (hub != null) {
            hub.shutdownNow();
            rpc.close();
            bitcoind.close();
        }
    }

    private String address(String branch, int index) throws InterruptedException {
        String descriptor = branch.formatted(TPRV, index);
        String checksum = rpc.call("getdescriptorinfo", descriptor).path("checksum").asText();
        return rpc.call("deriveaddresses", descriptor + "#" + checksum).path(0).asText();
    }

    private TxOut pay(String branch, int index, long amountSat) throws InterruptedException {
        return TestMoney.pay(amountSat, new Addresses(BitcoinNetwork.REGTEST).script(address(branch, index)));
    }

    /** The rest of the block's reward goes to the fee. */
    private void confirm(List<TxOut> outputs) throws InterruptedException {
        String block = rpc.call("generatetoaddress", 1, TestMoney.ADDRESS).path(0).asText();
        mine(100);
        Transaction reward = Transaction.read(rpc.call("getblock", block, 2).at("/tx/0/hex").asText());
        rpc.call("sendrawtransaction", HexFormat.of().formatHex(
                Transaction.write(TestMoney.spend(reward, outputs.toArray(TxOut[]::new)))), 0);
        mine(1);
    }

    private void mine(int blocks) throws InterruptedException {
        rpc.call("generatetoaddress", blocks, TestMoney.ELSEWHERE);
    }

    private int run(String options) {
        out.getBuffer().setLength(0);
        return HubCommand.commandLine(null, null, null).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute(Stream.concat(
                        Stream.of("import-lnd", "sweep", "--data-folder", folder.toString()),
                        Stream.of(options.split(" "))).toArray(String[]::new));
    }

    private JsonNode sweep(String options) throws IOException {
        assertThat(run("--json " + options)).as(err.toString()).isZero();
        return new ObjectMapper().readTree(out.toString());
    }

    /** What the transaction in the mempool pays the hub, which must be all but a fee at this rate. */
    private List<Long> paid(JsonNode sent, long inputsSat, int satPerVbyte) throws InterruptedException {
        Transaction tx = Transaction.read(rpc.call("getrawtransaction", sent.path("txid").asText()).asText());
        List<Long> amounts = tx.txOut.stream().map(output -> output.amount.toLong()).toList();
        long feeSat = inputsSat - amounts.stream().mapToLong(Long::longValue).sum();
        assertThat(tx.txOut).allMatch(output -> output.publicKeyScript.toHex().equals(TestMoney.SCRIPT.toHex()));
        assertThat(sent.path("fee_sat").asLong()).isEqualTo(feeSat);
        assertThat(importFees).containsEntry(sent.path("txid").asText(), feeSat);
        assertThat(sent.path("amount_sat").asLong()).isEqualTo(inputsSat - feeSat);
        assertThat((double) feeSat / Math.ceilDiv(tx.weight(), 4)).isBetween(1.0 * satPerVbyte, 1.04 * satPerVbyte);
        return amounts;
    }

    @Test
    void everyBranchIsSweptOnceAndTheReserveIsSplitOff() throws Exception {
        start("-prune=550");
        reserveSat = 600_000;
        List<TxOut> outputs = new ArrayList<>(List.of(pay(P2WPKH, 2_510, 70_000)));
        for (String branch : BRANCHES) {
            outputs.addAll(List.of(pay(branch, 0, 1_000_000), pay(branch, 2_509, 500_000)));
        }
        confirm(outputs);

        JsonNode planned = sweep("--dry-run").at("/transactions/0");
        assertThat(rpc.call("getrawmempool")).isEmpty();
        assertThat(addressesTaken).hasValue(0);

        JsonNode sent = sweep("--conf_target 6").at("/transactions/0");
        assertThat(paid(sent, 9_000_000, 4)).hasSize(10).allMatch(sat -> sat >= 60_000);
        assertThat(sent.path("fee_sat")).isEqualTo(planned.path("fee_sat"));

        JsonNode again = sweep("--addresses 1 --sat_per_vbyte 50");
        assertThat(again.path("transactions")).isEmpty();
        assertThat(again.findValuesAsText("reason")).hasSize(6).containsOnly("already_spent");

        mine(1);
        assertThat(paid(sweep("--addresses 2511 --sat_per_vbyte 7").at("/transactions/0"), 70_000, 7)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 3, true", "true, 2, false", "false, 3, false"})
    void aHigherFeerateReplacesOnlyWhatPaysTheHubAlone(boolean paysHub, int satPerVbyte, boolean replaces)
            throws Exception {
        start();
        confirm(List.of(pay(P2WPKH, 0, 100_000)));
        String first = sweep("--addresses 1 --sat_per_vbyte 2").at("/transactions/0/txid").asText();
        if (paysHub) {
            Utxo.Builder utxo = Utxo.newBuilder().setAmountSat(99_000);
            utxo.getOutpointBuilder().setTxidStr(first);
            utxos.add(utxo.build());
        }

        JsonNode second = sweep("--addresses 1 --sat_per_vbyte " + satPerVbyte);

        assertThat(second.at("/replaced/0").asText()).isEqualTo(replaces ? first : "");
        assertThat(rpc.call("getrawmempool")).extracting(JsonNode::asText)
                .containsExactly(replaces ? second.at("/transactions/0/txid").asText() : first);
    }

    @Test
    void whatCannotBeSpentOrBringsNothingIsLeftAndNamed() throws Exception {
        start();
        confirm(List.of(pay(P2WPKH, 0, 680), pay(TAPROOT, 0, 1_000)));
        rpc.call("generatetoaddress", 1, address(P2WPKH, 1));
        mine(98);

        assertThat(run("--addresses 2 --sat_per_vbyte 10")).isOne();
        assertThat(err.toString()).contains("nothing was swept", "the highest feerate that would do is 4 sat/vB");
        assertThat(run("--addresses 2 --sat_per_vbyte 4 --dry-run")).isZero();
        assertThat(out.toString()).contains("is left: a coinbase output needs 100");

        mine(1);
        JsonNode result = sweep("--addresses 2 --sat_per_vbyte 10");
        paid(result.at("/transactions/0"), 5_000_001_000L, 10);
        assertThat(result.findValuesAsText("reason")).containsExactly("uneconomical");
    }

    @Test
    void moreInputsThanOneStandardTransactionTakesGoIntoSeveral() throws Exception {
        start();
        reserveSat = 8_640_000;
        confirm(Collections.nCopies(1_200, pay(BRANCHES.getFirst(), 0, 100_000)));

        JsonNode sent = sweep("--addresses 1 --sat_per_vbyte 2").path("transactions");

        assertThat(sent).hasSize(2);
        int first = sent.at("/0/inputs").size();
        assertThat(paid(sent.get(0), first * 100_000L, 2)).hasSize(100);
        assertThat(paid(sent.get(1), (1_200 - first) * 100_000L, 2)).hasSize(1);
    }

    @Test
    void nothingIsSentToAnotherNodeOrWithoutTheHub() throws Exception {
        start();
        confirm(List.of(pay(P2WPKH, 0, 100_000)));
        nodeId = seed.nodeKey().publicKey().toHex();

        assertThat(run("--addresses 1")).isEqualTo(1);
        hub.shutdownNow().awaitTermination();
        assertThat(run("--addresses 1")).isEqualTo(1);
        Files.delete(folder.resolve("node.json"));
        assertThat(run("--addresses 1")).isEqualTo(1);

        assertThat(err.toString()).contains("the hub that answers is node " + nodeId, "the hub does not answer",
                "no hub runs in");
        assertThat(rpc.call("getrawmempool")).isEmpty();
    }

    @Test
    void aWhitelistWithoutTheScanIsNamed() throws Exception {
        start("-rpcwhitelist=__cookie__:getblockchaininfo,getblockcount,gettxout,sendrawtransaction");

        assertThat(run("--addresses 1")).isEqualTo(1);

        assertThat(err.toString()).contains("an rpcwhitelist has scantxoutset");
    }

    @ParameterizedTest
    @CsvSource({"--sat_per_vbyte 0, 1 to 10000", "--addresses 1000001, 1 to 1000000",
        "--sat_per_vbyte 2 --conf_target 3, not both"})
    void aWrongOptionIsRefused(String options, String error) {
        assertThat(run(options)).isEqualTo(2);

        assertThat(err.toString()).contains(error);
    }
}
