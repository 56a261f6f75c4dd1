package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Script;
import fr.acinq.bitcoin.Transaction;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.wallet.FeeUtxos;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A wallet on an empty chain of its own, and what tests do with it. */
abstract class WalletFixture {
    /** A funding output as BOLT 3 has it: P2WSH. */
    static final Bytes FUNDING = TestMoney.script(Script.pay2wsh(new byte[] {0x51}));
    /** In DER with a low s, and its hash type. */
    private static final int LONGEST_SIGNATURE = 72;
    static final Bytes32 PURPOSE = Bytes32.fromHex("a1".repeat(32));
    static final Bytes32 OTHER_PURPOSE = Bytes32.fromHex("a2".repeat(32));

    final MemoryWalletStore kept = new MemoryWalletStore();
    BitcoindRpc rpc;
    Chain chain;
    Wallet wallet;

    /** Where an empty chain of the test's own is. */
    abstract BitcoindConfig node() throws Exception;

    /** The same wallet each time it is opened with the same store. */
    abstract Wallet open(Chain on, MemoryWalletStore kept) throws Exception;

    /** How a request fails when what it needs cannot be kept. */
    Class<? extends Exception> notKept() {
        return UncheckedIOException.class;
    }

    @BeforeEach
    void begin() throws Exception {
        connect();
        mine(101, TestMoney.ADDRESS);
        wallet = open(chain, kept);
    }

    void connect() throws Exception {
        rpc = new BitcoindRpc(node());
        chain = new BitcoindChain(node());
    }

    void disconnect() {
        wallet.close();
        chain.close();
        rpc.close();
    }

    @AfterEach
    void end() {
        // None when the test is skipped for want of a bitcoind.
        if (wallet != null) {
            disconnect();
        }
    }

    void restart() throws Exception {
        wallet.close();
        wallet = open(chain, kept);
    }

    FeeUtxos fees() throws Exception {
        return (FeeUtxos) wallet;
    }

    static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    Bytes32 mine(int blocks, String address) throws InterruptedException {
        return Bytes32.fromHex(rpc.call("generatetoaddress", blocks, address).get(blocks - 1).asText()).reversed();
    }

    /** Asks until it has followed the chain so far. */
    void balance(long confirmedSat, long unconfirmedSat, long lockedSat) throws Exception {
        Balance expected = new Balance(confirmedSat, unconfirmedSat, lockedSat, 0);
        Balance shown = get(wallet.balance());
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
                !shown.equals(expected) && System.nanoTime() < end; shown = get(wallet.balance())) {
            continue;
        }
        assertThat(shown).isEqualTo(expected);
    }

    /** Pays from the test's own money, without confirming it. */
    void pay(Bytes script, long amountSat) throws Exception {
        Tip tip = get(chain.tip());
        Transaction reward = TestMoney.of(
                get(chain.block(tip.height() - 100)).orElseThrow().transactions().getFirst());
        long changeSat = reward.txOut.getFirst().amount.toLong() - amountSat - 1_000;
        Transaction tx = TestMoney.spend(reward, TestMoney.pay(amountSat, script), TestMoney.pay(changeSat));
        assertThat(get(chain.publish(TestMoney.raw(tx)))).isInstanceOf(Published.Accepted.class);
    }

    void deposit(long... amountsSat) throws Exception {
        Balance before = get(wallet.balance());
        long sumSat = before.confirmedSat();
        for (long amountSat : amountsSat) {
            pay(get(wallet.closingScript()), amountSat);
            mine(1, TestMoney.ADDRESS);
            sumSat += amountSat;
        }
        balance(sumSat, 0, before.lockedSat());
    }

    static Set<OutPoint> inputs(FundedTransaction funded) {
        Set<OutPoint> inputs = new HashSet<>();
        ChainTransaction.parse(funded.signedTx()).inputs().forEach(input -> inputs.add(input.outPoint()));
        return inputs;
    }

    /**
     * What the fee may have been reckoned from, before there were signatures: each of the longest that there is, though
     * now and then one comes out some bytes shorter, and the whole in virtual bytes of four weight units, rounded up.
     */
    private static long mostWeight(Transaction tx) {
        return tx.weight() + 3L + tx.txIn.stream()
                .mapToLong(input -> LONGEST_SIGNATURE - input.witness.stack.getFirst().size()).sum();
    }

    /** The chain accepts it, it pays what was asked, and its fee rate is what was asked, or hardly above. */
    void check(FundedTransaction funded, long amountSat, int feeratePerKw) throws Exception {
        Transaction tx = Transaction.read(funded.signedTx().toArray());
        assertThat(TestMoney.txid(tx)).isEqualTo(funded.txid());
        var paid = tx.txOut.get(funded.outputIndex());
        assertThat(paid.amount.toLong()).isEqualTo(amountSat);
        assertThat(paid.publicKeyScript.toByteArray()).isEqualTo(FUNDING.toArray());
        assertThat(tx.txIn).allMatch(input -> input.signatureScript.isEmpty());
        assertThat(funded.feeSat()).isBetween(Math.ceilDiv((long) tx.weight() * feeratePerKw, 1_000L),
                Math.ceilDiv(mostWeight(tx) * feeratePerKw, 1_000L) + 1);
        assertThat(get(chain.publish(funded.signedTx()))).isInstanceOf(Published.Accepted.class);
    }
}
