package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import lnhub.protocol.wallet.Branch;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a lost database and a lost answer once cost the wallet of our own seed. */
@Tag("proof")
class WalletLossTest extends WalletFixture {
    private static final int CHANNELS = 2_500;
    private static final long CLOSED_SAT = 100_000;

    WalletFault fault = WalletFault.NONE;
    private RegtestServer server;

    @Override
    BitcoindConfig node() throws IOException {
        if (server == null) {
            server = RegtestServer.start(RegtestChain.inMemory(InstantSource.system()), 0, "user", "secret");
        }
        return EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret"));
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) {
        return fault.open(on, () -> 0, kept.store());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /**
     * The youngest channels close first, the worst order for who looks only so far beyond the last coin. Each gets
     * another amount, so that none can be taken for another that has the same key. More than a gap of
     * others stay open: no second reading of the chain gets past those.
     */
    @Test
    void theMnemonicAloneFindsWhatEachChannelWasClosedTo() throws Exception {
        List<TxOut> closes = new ArrayList<>();
        for (int channel = 0; channel < CHANNELS; channel++) {
            closes.addFirst(TestMoney.pay(CLOSED_SAT + channel, get(wallet.closingScript())));
            if (channel == CHANNELS / 2) {
                restart();
                for (int open = 0; open < 2 * SeedWallet.RECOVERY_WINDOW; open++) {
                    get(wallet.closingScript());
                }
            }
        }
        wallet.close();
        kept.delete();
        confirm(closes.subList(0, 1));
        confirm(closes.subList(1, CHANNELS / 2));
        confirm(closes.subList(CHANNELS / 2, CHANNELS));
        wallet = open(chain, kept);

        List<Wallet.Coin> found = get(wallet.utxos());
        assertThat(found.size()).as("closing outputs that are found").isEqualTo(CHANNELS);
        assertThat(found.stream().map(coin -> coin.output().amountSat()).sorted())
                .isEqualTo(closes.reversed().stream().map(close -> close.amount.toLong()).toList());
        check(get(wallet.fund(FUNDING, 3 * CLOSED_SAT, 253)), 3 * CLOSED_SAT, 253);
    }

    /** Each customer has an address, and all pay; the last of them does so first. */
    @ParameterizedTest(name = "the recovery is interrupted: {0}")
    @ValueSource(booleans = {false, true})
    void theMnemonicAloneFindsWhatWasPaidBeforeEarlierAddressesWere(boolean interrupted) throws Exception {
        List<TxOut> deposits = deposits();
        confirm(deposits.subList(deposits.size() - 1, deposits.size()));
        confirm(deposits.subList(0, deposits.size() - 1));
        balance(deposits.size() * CLOSED_SAT, 0, 0);
        wallet.close();
        kept.delete();
        if (interrupted) {
            mine(110, TestMoney.ADDRESS);
            SeedCoins first = new SeedCoins(TestKeys.ACCOUNTS, kept.store(), LedgerListener.NOBODY);
            int tip = get(chain.tip()).height();
            for (int height = 0; height <= tip; height++) {
                first.connect(get(chain.block(height)).orElseThrow(), false);
            }
        }
        wallet = open(chain, kept);

        assertThat(get(wallet.balance()).confirmedSat()).as("what is found").isEqualTo(deposits.size() * CLOSED_SAT);
    }

    /** The same customers, and a database from before they came. The mnemonic alone would find all. */
    @Test
    void anOlderDatabaseFindsWhatWasPaidBeforeEarlierAddressesWere() throws Exception {
        get(wallet.newAddress());
        String backup = kept.text();
        List<TxOut> deposits = deposits();
        confirm(deposits.subList(deposits.size() - 1, deposits.size()));
        confirm(deposits.subList(0, deposits.size() - 1));
        balance(deposits.size() * CLOSED_SAT, 0, 0);
        wallet.close();
        kept.put(backup);
        wallet = open(chain, kept);

        assertThat(get(wallet.balance()).confirmedSat()).as("what is found").isEqualTo(deposits.size() * CLOSED_SAT);
    }

    /** Of the coins that such a database has, in blocks that are not read again, one was spent since. */
    @ParameterizedTest(name = "interrupted in pass {0}")
    @ValueSource(ints = {0, 1, 2})
    void anOlderDatabaseKeepsItsOwnCoinsMeanwhile(int interrupted) throws Exception {
        deposit(1_000_000, 1_000_000);
        mine(110, TestMoney.ADDRESS);
        balance(2_000_000, 0, 0);
        String backup = kept.text();
        List<TxOut> deposits = deposits();
        long spentSat = 250_000 + get(wallet.send(PURPOSE, FUNDING, 250_000, 253)).feeSat();
        confirm(deposits.subList(deposits.size() - 1, deposits.size()));
        confirm(deposits.subList(0, deposits.size() - 1));
        mine(110, TestMoney.ADDRESS);
        wallet.close();
        kept.put(backup);
        if (interrupted > 0) {
            SeedCoins first = new SeedCoins(TestKeys.ACCOUNTS, kept.store(), LedgerListener.NOBODY);
            int tip = get(chain.tip()).height();
            for (int height = first.lastRead().orElseThrow().height() + 1; height <= tip; height++) {
                first.connect(get(chain.block(height)).orElseThrow(), false);
            }
            if (interrupted == 2) {
                assertThat(first.caughtUp()).isPresent();
                first.takeScript(Branch.CLOSING);
            }
        }
        wallet = open(chain, kept);

        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(2_000_000 - spentSat + deposits.size() * CLOSED_SAT);
    }

    /** Claims wait for the wallet, and a bitcoind may have pruned the blocks by then. */
    @Test
    void theLatestDatabaseReadsNothingTwice() throws Exception {
        List<TxOut> deposits = deposits();
        wallet.close();
        confirm(deposits.reversed());
        SeedCoins coins = new SeedCoins(TestKeys.ACCOUNTS, kept.store(), LedgerListener.NOBODY);
        int tip = get(chain.tip()).height();
        for (int height = coins.lastRead().orElseThrow().height() + 1; height <= tip; height++) {
            coins.connect(get(chain.block(height)).orElseThrow(), false);
        }
        assertThat(coins.unspent()).hasSameSizeAs(deposits);
        assertThat(coins.caughtUp()).isEmpty();
    }

    private List<TxOut> deposits() throws Exception {
        List<TxOut> deposits = new ArrayList<>();
        for (int customer = 0; customer < SeedWallet.RECOVERY_WINDOW + 600; customer++) {
            deposits.add(TestMoney.pay(CLOSED_SAT, wallet.scriptOf(get(wallet.newAddress()))));
        }
        return deposits;
    }

    private void confirm(List<TxOut> outputs) throws Exception {
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        long changeSat = reward.txOut.getFirst().amount.toLong() - 100_000
                - outputs.stream().mapToLong(output -> output.amount.toLong()).sum();
        Transaction paying = TestMoney.spend(reward,
                Stream.concat(outputs.stream(), Stream.of(TestMoney.pay(changeSat))).toArray(TxOut[]::new));
        assertThat(get(chain.publish(TestMoney.raw(paying)))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ADDRESS);
    }

    /** The chain takes the payment, and its answer is lost. There are coins enough to pay a second time. */
    @Test
    void whoAsksAgainPaysOnce() throws Exception {
        deposit(1_000_000, 1_000_000);
        wallet.close();
        wallet = open(losingAnswers(), kept);
        Wallet.FundedTransaction first = get(wallet.send(PURPOSE, FUNDING, 250_000, 253));
        assertThat(askAgain()).as("what pays when it is asked again at once").isEqualTo(first.txid());
        restart();
        assertThat(askAgain()).as("what pays after a restart").isEqualTo(first.txid());
        mine(1, TestMoney.ADDRESS);
        balance(1_750_000 - first.feeSat(), 0, 0);
    }

    private Bytes32 askAgain() throws Exception {
        return get(wallet.send(PURPOSE, FUNDING, 250_000, 253)).txid();
    }

    private Chain losingAnswers() {
        return (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("publish")
                        ? chain.publish((Bytes) arguments[0]).thenCompose(taken -> CompletableFuture.failedFuture(
                                new ChainException(ChainException.Kind.UNREACHABLE, "no answer")))
                        : method.invoke(chain, arguments));
    }
}
