package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.Refused;
import lnhub.actors.api.WalletApi;
import lnhub.actors.api.WalletApi.Span;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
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
    private static final Span ALL = new Span(0, Integer.MAX_VALUE, true, false, 0, 10);

    @TempDir
    private Path folder;
    private TestHub hub;
    private WalletApi wallet;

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
        assertThat(TestHub.get(wallet.unspent())).extracting(WalletApi.Coin::amountSat).containsExactly(700L);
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
        WalletApi.Cost one = TestHub.get(wallet.costOf(Map.of(address, 30_000L), 6, 1));
        assertThat(one).isEqualTo(new WalletApi.Cost((562 * TestStates.FEERATE + 999) / 1000, TestStates.FEERATE,
                List.of(TestStates.funding(2))));
        WalletApi.Cost two = TestHub.get(wallet.costOf(Map.of(address, 100_000L), 6, 1));
        assertThat(two.coins()).containsExactly(TestStates.funding(1), TestStates.funding(2));
        assertThatThrownBy(() -> TestHub.get(wallet.costOf(Map.of(address, 160_000L), 6, 1)))
                .hasMessageContaining("insufficient funds available to construct transaction: 160000 sat are free");
        assertThatThrownBy(() -> TestHub.get(wallet.costOf(Map.of(address, 30_000L), 6, 12)))
                .hasMessageContaining("0 sat are free");
        assertThatThrownBy(() -> wallet.costOf(Map.of(), 6, 1)).hasMessageContaining("must be 1 to 1000");
        assertThatThrownBy(() -> wallet.costOf(Map.of("1x", 5L), 6, 1)).hasMessageContaining("no regtest address");
    }

    @Test
    void feesAreEstimatedAsForChannels() {
        assertThat(wallet.feeWithin(6)).isEqualTo(new WalletApi.FeeEstimate(TestStates.FEERATE, 253));
        assertThatThrownBy(() -> wallet.feeWithin(0)).isInstanceOf(Refused.class)
                .hasMessageContaining("must be 1 to 1008");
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
            assertThat(TestHub.get(wallet.transactions(ALL))).extracting(WalletApi.Transaction::feeSat)
                    .containsExactly(feeSat);
        }
    }

    @Test
    void aClaimIsNotWhatClosedItsChannel() throws Exception {
        assertThatThrownBy(() -> TestHub.get(wallet.transactions(ALL))).hasMessageContaining("listtransactions");
        hub.tables.transactions().begin();
        add(1, FakeChain.HEIGHT - 1, "52" + "ab".repeat(69) + "ae");
        add(2, 0, "76a9");
        List<WalletApi.Transaction> all = TestHub.get(wallet.transactions(ALL));
        assertThat(all).extracting(WalletApi.Transaction::confirmations).containsExactly(2, 0);
        assertThat(all.getFirst().outputs()).containsExactly(new WalletApi.Output(1_000, TestStates.CLOSE_SCRIPT,
                Optional.of("bcrt1q4w46h2at4w46h2at4w46h2at4w46h2atzmxqe2"), true));
        assertThat(all.getFirst().inputs().getFirst().ours()).isFalse();
        assertThat(TestHub.get(wallet.transactions(new Span(0, Integer.MAX_VALUE, true, true, 0, 10))))
                .extracting(WalletApi.Transaction::txid).containsExactly(TestStates.bytes32(2));
    }
}
