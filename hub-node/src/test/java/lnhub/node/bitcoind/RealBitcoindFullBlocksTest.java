package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import lnhub.actors.chain.FeeRates;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fees rise at once, and bitcoind's estimates have not heard of it: here it has none, and 10 sat/vB are guessed. */
@Tag("ci")
class RealBitcoindFullBlocksTest {
    private static final int GUESS_PER_KW = 2_500;
    private static final int FULL_VBYTES = 990_000;
    private static final int MATURITY = 100;

    private RealBitcoind bitcoind;
    private BitcoindRpc rpc;
    private BitcoindChain chain;
    private int spent;

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            chain.close();
            rpc.close();
            bitcoind.close();
        }
    }

    @Test
    void estimatesAreNoLowerThanWhatTheLastBlocksHaveAskedFor() throws Exception {
        start();
        mine(FULL_VBYTES, 80);
        assertThat(rates().within(1)).as("after one block").isEqualTo(GUESS_PER_KW);
        mine(FULL_VBYTES, 100);
        assertThat(rates().within(1)).isEqualTo(80 * 250);
        assertThat(rates().within(6)).as("the blocks before had room").isEqualTo(GUESS_PER_KW);
        rpc.call("generatetoaddress", 1, TestMoney.ADDRESS);
        assertThat(rates().within(1)).as("after an empty one").isEqualTo(80 * 250);
        mine(FULL_VBYTES / 2, 100);
        assertThat(rates().within(1)).as("after one with room").isEqualTo(GUESS_PER_KW);
    }

    @Test
    void theyAreKnownAllTheSameWhereWeMayNotAsk() throws Exception {
        start("-rpcwhitelist=__cookie__:getblockchaininfo,getnetworkinfo,getblockhash,getblockcount,getblockheader,"
                + "getbestblockhash,getmempoolinfo,estimatesmartfee,generatetoaddress,stop");
        assertThat(rates().within(1)).isEqualTo(GUESS_PER_KW);
    }

    private void start(String... options) throws Exception {
        bitcoind = RealBitcoind.start(options);
        rpc = new BitcoindRpc(bitcoind.config());
        chain = new BitcoindChain(bitcoind.config());
        rpc.call("generatetoaddress", MATURITY + 4, TestMoney.ADDRESS);
    }

    private FeeRates rates() {
        return chain.feeRates().toCompletableFuture().join();
    }

    /** A block with one transaction of this size, which no mempool has seen. */
    private void mine(int vbytes, int satPerVbyte) throws InterruptedException {
        String hash = rpc.call("getblockhash", ++spent).asText();
        Transaction coinbase = Transaction.read(rpc.call("getblock", hash, 2).path("tx").path(0).path("hex").asText());
        byte[] data = new byte[vbytes];
        data[0] = 0x6a;
        long changeSat = coinbase.txOut.getFirst().amount.toLong() - (vbytes + 1_000L) * satPerVbyte;
        Transaction large = TestMoney.spend(coinbase, TestMoney.pay(changeSat), TestMoney.pay(0, Bytes.wrap(data)));
        rpc.call("generateblock", TestMoney.ADDRESS,
                JsonNodeFactory.instance.arrayNode().add(TestMoney.raw(large).toHex()));
    }
}
