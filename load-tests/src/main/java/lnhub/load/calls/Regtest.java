package lnhub.load.calls;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import lnhub.load.peer.Coins;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.node.sandbox.processes.BitcoindProcess;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.HubProcess;
import org.bitcoinj.base.BitcoinNetwork;

/** A real bitcoind, with a wallet that pays the nodes. */
final class Regtest implements AutoCloseable {
    static final int DEPTH = 6;
    private static final int OUTPUTS_AT_ONCE = 100;
    private static final int MATURE_REWARDS = 20;
    private static final int MATURITY = 100;
    private static final int BTC_DIGITS = 8;

    private final String rawBlocks = "tcp://127.0.0.1:" + FreePort.find();
    private final BitcoindProcess bitcoind;
    private final BitcoindRpc rpc;
    private final Coins coins;

    Regtest(Path folder) throws IOException {
        bitcoind = BitcoindProcess.start(BitcoindBinary.find().orElseThrow(() ->
                new IOException(BitcoindBinary.HOW_TO_GET_ONE)), folder, List.of("-zmqpubrawblock=" + rawBlocks));
        rpc = new BitcoindRpc(BitcoindConfig.of(bitcoind.rpcUrl(),
                BitcoindConfig.Credentials.cookie(bitcoind.cookieFile()), BitcoinNetwork.REGTEST));
        coins = new Coins(rpc);
    }

    BitcoindRpc rpc() {
        return rpc;
    }

    /** For the synthetic peers. */
    Coins coins() {
        return coins;
    }

    void createWallet() throws InterruptedException {
        rpc.call("createwallet", "miner");
        rpc.call("generatetoaddress", MATURE_REWARDS, address());
        coins.mineBlocks(MATURITY);
    }

    /** One that belongs to no node. */
    String address() throws InterruptedException {
        return rpc.call("getnewaddress", "", "bech32").asText();
    }

    /** One output for each address. */
    void pay(List<String> addresses, long eachSat) throws InterruptedException {
        String amount = BigDecimal.valueOf(eachSat, BTC_DIGITS).toPlainString();
        for (List<String> some : addresses.stream().gather(Gatherers.windowFixed(OUTPUTS_AT_ONCE)).toList()) {
            rpc.call("sendmany", "", some.stream().collect(Collectors.toMap(address -> address, _ -> amount)));
            coins.mineBlocks(1);
        }
    }

    /** Returns when the nodes have seen the blocks. */
    void mine(int blocks, TimedNode... nodes) throws IOException, InterruptedException {
        coins.mineBlocks(blocks);
        int height = coins.height();
        for (TimedNode node : nodes) {
            node.await("block " + height, () -> {
                JsonNode info = node.info();
                return info.path("block_height").asInt() == height && info.path("synced_to_chain").asBoolean();
            });
        }
    }

    boolean isMempoolEmpty() throws IOException {
        try {
            return rpc.call("getrawmempool").isEmpty();
        } catch (InterruptedException stopping) {
            throw new InterruptedIOException("interrupted while bitcoind was asked");
        }
    }

    String hubSettings() {
        String zmq = HubProcess.quoted(bitcoind.zmq());
        return "chain { rpc-url = " + HubProcess.quoted(bitcoind.rpcUrl()) + ", cookie-file = "
                + HubProcess.quoted(bitcoind.cookieFile()) + ", zmq-block = " + zmq + ", zmq-tx = " + zmq + " }";
    }

    List<String> lndOptions() {
        return List.of("--bitcoin.regtest", "--bitcoin.node=bitcoind",
                "--bitcoind.rpchost=" + bitcoind.rpcUrl().getAuthority(),
                "--bitcoind.rpccookie=" + bitcoind.cookieFile(), "--bitcoind.zmqpubrawblock=" + rawBlocks,
                "--bitcoind.zmqpubrawtx=" + bitcoind.zmq());
    }

    @Override
    public void close() {
        rpc.close();
        bitcoind.close();
    }
}
