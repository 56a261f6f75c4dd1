package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whoever pays the wallet chooses the ids of his transactions, and with them the hash codes of its coins. Claims ask
 * for coins every few seconds, and are served one after the other.
 */
@Tag("proof")
class CrumbsWithChosenIdsTest extends SeedWalletFixture {
    private static final long COIN_SAT = 500_000;
    private static final long DUST_SAT = 294;
    private static final int TRANSACTIONS = 10;
    private static final int CRUMBS_OF_EACH = 3_000;
    private static final int HASH_CODES = 1 << 14;
    private static final int REQUESTS = 50;

    @Test
    void keepNoClaimWaitingForItsCoin() throws Exception {
        deposit(COIN_SAT);
        flood(get(wallet.closingScript()));
        long began = System.nanoTime();
        Duration before = computed();
        for (int request = 0; request < REQUESTS; request++) {
            keepOnly(wallet, COIN_SAT);
            // The wallet has used no more than either: one counts other programs too, the other the test beside this.
            long nanos = Math.min(System.nanoTime() - began, computed().minus(before).toNanos());
            assertThat(Duration.ofNanos(nanos)).as("%d requests", request + 1).isLessThan(Duration.ofMinutes(1));
        }
    }

    private static Duration computed() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private void flood(Bytes address) throws Exception {
        Transaction from = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        for (int i = 0; i < TRANSACTIONS; i++) {
            List<TxOut> outputs = new ArrayList<>(
                    Collections.nCopies(CRUMBS_OF_EACH, TestMoney.pay(DUST_SAT, address)));
            outputs.addFirst(TestMoney.pay(
                    from.txOut.getFirst().amount.toLong() - CRUMBS_OF_EACH * DUST_SAT - 100_000));
            TxOut[] all = outputs.toArray(TxOut[]::new);
            int lockTime = lockTime(TestMoney.raw(TestMoney.unsigned(2, 0, TestMoney.FINAL, from, all)).toArray());
            from = TestMoney.sign(TestMoney.unsigned(2, lockTime, TestMoney.FINAL, from, all), from);
            regtest.submit(from);
            regtest.generate(1, TestMoney.SCRIPT);
        }
        balance(COIN_SAT + TRANSACTIONS * CRUMBS_OF_EACH * DUST_SAT, 0, 0);
    }

    /** With which its outputs have hash codes close to those of the others. Where inputs are final, any will do. */
    private static int lockTime(byte[] unsigned) throws Exception {
        MessageDigest before = MessageDigest.getInstance("SHA-256");
        before.update(unsigned, 0, unsigned.length - Integer.BYTES);
        ByteBuffer last = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int lockTime = 0; ; lockTime++) {
            MessageDigest digest = (MessageDigest) before.clone();
            Bytes32 txid = Bytes32.wrap(digest.digest(digest.digest(last.putInt(0, lockTime).array())));
            if (Integer.compareUnsigned(new OutPoint(txid, 0).hashCode(), HASH_CODES) < 0) {
                return lockTime;
            }
        }
    }
}
