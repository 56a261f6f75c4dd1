package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.rpc.TransactionQueries.Listed;
import lnhub.actors.rpc.TransactionQueries.Range;
import lnhub.actors.rpc.WalletQueries.FeeEstimate;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletQueriesTest {
    private static final Range ALL = new Range(0, Integer.MAX_VALUE, true);

    @TempDir
    private Path folder;
    private TestHub hub;
    private WalletQueries wallet;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        wallet = hub.walletQueries;
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static Wallet.Coin coin(long sat, boolean locked) {
        return new Wallet.Coin(new Unspent(TestStates.funding(1), sat, TestStates.CLOSE_SCRIPT, 590, 11), "bcrt1q",
                locked);
    }

    @Test
    void coinsThatArePromisedAreNotFree() throws Exception {
        hub.wallet.coins = List.of(coin(700, false), coin(900, true));
        assertThat(TestHub.get(wallet.utxos())).containsExactly(coin(700, false));
    }

    private static Wallet.Coin coin(int n, long sat) {
        return new Wallet.Coin(new Unspent(TestStates.funding(n), sat, TestStates.CLOSE_SCRIPT, 590, 11), "bcrt1q",
                false);
    }

    /** With one input and two outputs to keys it weighs 561, as any such transaction. */
    @Test
    void aPaymentCostsWhatItsCoinsAndOutputsWeigh() throws Exception {
        hub.wallet.coins = List.of(coin(1, 90_000), coin(2, 40_000), coin(3, 30_000));
        String address = "bcrt1" + TestStates.CLOSE_SCRIPT.toHex();
        assertThat(estimate(address, 30_000, 1)).isEqualTo(new FeeEstimate((562 * TestStates.FEERATE + 999) / 1000,
                List.of(coin(2, 40_000).output())));
        assertThat(estimate(address, 100_000, 1).inputs()).extracting(Unspent::amountSat)
                .containsExactly(90_000L, 40_000L);
        assertThatThrownBy(() -> estimate(address, 160_000, 1))
                .hasMessageContaining("insufficient funds available to construct transaction: 160000 sat are free");
        assertThatThrownBy(() -> estimate(address, 30_000, 12))
                .hasMessageContaining("0 sat are free");
        assertThatThrownBy(() -> wallet.estimateFee(Map.of(), 253, 1)).hasMessageContaining("must be 1 to 1000");
        assertThatThrownBy(() -> estimate("1x", 5, 1)).hasMessageContaining("no regtest address");
    }

    private FeeEstimate estimate(String address, long sat, int confirmations) throws Exception {
        return TestHub.get(wallet.estimateFee(Map.of(address, sat), TestStates.FEERATE, confirmations));
    }

    private List<Listed> all() throws Exception {
        return TestHub.get(hub.transactionQueries.page(ALL, 0, 10));
    }

    /** A transaction with one input, whose last witness item is this, and one output to a key. */
    private static Bytes raw(String script) {
        String size = String.format("%02x", script.length() / 2);
        return Bytes.fromHex("02000000" + "0001" + "01" + "cc".repeat(32) + "01000000" + "00" + "ffffffff" + "01"
                + "e803000000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + "01" + size + script + "00000000");
    }

    private void add(int n, int height, String script) throws Exception {
        hub.tables.transactions().put(new WalletTransactions.Row(TestStates.bytes32(n), height, TestStates.bytes32(9),
                1_000, 500, 0, true, new BitSet(), BitSet.valueOf(new long[] {1}), raw(script)));
    }

    @ParameterizedTest
    @CsvSource({
        // height, whether it closes a channel, what bitcoind knows, the fee shown
        "599, false, block,   700",
        "0,   false, mempool, 700",
        "599, false, nothing, 0",
        "599, true,  block,   0"})
    void aSweepHasTheFeeThatBitcoindGaveOnce(int height, boolean closes, String known, long feeSat) throws Exception {
        hub.tables.transactions().begin();
        add(1, height, closes ? "52" + "ab".repeat(69) + "ae" : "76a9");
        if (known.equals("block")) {
            hub.chain.minedFees.put(TestStates.bytes32(1), 700L);
        } else if (known.equals("mempool")) {
            ClaimRequest.Unconfirmed entry = new ClaimRequest.Unconfirmed(500, 700);
            hub.chain.mempool.put(TestStates.bytes32(1), new Unmined(entry, entry));
        }

        for (boolean reachable : List.of(true, false)) {
            hub.chain.reachable = reachable;
            assertThat(all()).extracting(Listed::feeSat).containsExactly(feeSat);
        }
    }

    @Test
    void aClaimIsNotWhatClosedItsChannel() throws Exception {
        assertThatThrownBy(this::all).hasMessageContaining("listtransactions");
        hub.tables.transactions().begin();
        add(1, FakeChain.HEIGHT - 1, "52" + "ab".repeat(69) + "ae");
        add(2, 0, "76a9");
        assertThat(all()).extracting(Listed::confirmations).containsExactly(2, 0);
        assertThat(TestHub.get(hub.transactionQueries.sweeps(0))).extracting(sweep -> sweep.row().txid())
                .containsExactly(TestStates.bytes32(2));
    }
}
