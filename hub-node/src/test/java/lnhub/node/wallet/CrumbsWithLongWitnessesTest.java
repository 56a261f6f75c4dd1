package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.wallet.Branch;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A stranger pays the wallet crumbs by transactions of standard size, whose tapscripts drop a thousand items of one
 * byte each. Whoever keeps the wallet next reads the same ones again.
 */
@Tag("proof")
@Isolated
class CrumbsWithLongWitnessesTest {
    private static final int CRUMBS = 400;
    private static final int INPUTS = 145;
    private static final int ITEMS = 998;
    private static final byte OP_2DROP = 0x6d;
    private static final byte OP_1 = 0x51;
    private static final byte TWO_BYTES = (byte) 0xfd;

    private final WalletKeys keys = new WalletKeys(TestKeys.ACCOUNTS);
    private final Bytes ours = keys.takeNext(Branch.EXTERNAL);
    private final WalletLedger ledger = new WalletLedger(keys, LedgerListener.NOBODY);

    @Test
    void thoseOfFortyBlocksDoNotFillTheMemory() {
        assertThat(megabytesFor(n -> ledger.confirmed(crumb(n, 0), 1 + n / 10))).isLessThan(50);
        assertThat(ledger.unspent()).hasSize(CRUMBS);
    }

    /** The wallet asks the mempool only for its largest unconfirmed coins, which he can send as well. */
    @Test
    void norDoTheVersionsOfOne() {
        assertThat(megabytesFor(n -> ledger.unconfirmed(crumb(0, n)))).isLessThan(50);
        assertThat(ledger.unspent()).isNotEmpty();
    }

    @Test
    void theCoinOfOneThatGaveWayLeavesWithItsBlockAndComesWithTheNext() {
        List<ChainTransaction> block = IntStream.range(0, 30).mapToObj(n -> crumb(n, 0)).toList();
        block.forEach(tx -> ledger.confirmed(tx, 1));
        assertThat(block).anyMatch(tx -> !ledger.has(tx.txid()));
        block.reversed().forEach(ledger::disconnected);
        assertThat(ledger.confirmedAt(1)).isEmpty();
        block.forEach(tx -> ledger.confirmed(tx, 2));
        assertThat(ledger.confirmedAt(2)).hasSameSizeAs(block);
    }

    private long megabytesFor(IntConsumer each) {
        long before = megabytesAlive();
        for (int n = 0; n < CRUMBS; n++) {
            each.accept(n);
        }
        ledger.prune(6, kept -> false);
        return megabytesAlive() - before;
    }

    private static long megabytesAlive() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }

    private ChainTransaction crumb(int parent, int lockTime) {
        ByteBuffer tx = ByteBuffer.allocate(400_000).order(ByteOrder.LITTLE_ENDIAN);
        tx.putInt(2).put((byte) 0).put((byte) 1).put((byte) INPUTS);
        for (int input = 0; input < INPUTS; input++) {
            tx.putInt(1 + parent).put(new byte[28]).putInt(input).put((byte) 0).putInt(0);
        }
        tx.put((byte) 1).putLong(294).put((byte) ours.length()).put(ours.toArray());
        for (int input = 0; input < INPUTS; input++) {
            witness(tx);
        }
        tx.putInt(lockTime);
        return ChainTransaction.parse(Bytes.wrap(Arrays.copyOf(tx.array(), tx.position())));
    }

    /** The items, the script, and room for its control block. */
    private static void witness(ByteBuffer tx) {
        tx.put(TWO_BYTES).putShort((short) (ITEMS + 2));
        for (int item = 0; item < ITEMS; item++) {
            tx.put((byte) 1).put((byte) item);
        }
        byte[] drops = new byte[ITEMS / 2];
        Arrays.fill(drops, OP_2DROP);
        tx.put(TWO_BYTES).putShort((short) (drops.length + 1)).put(drops).put(OP_1);
        tx.put((byte) 33).put(new byte[33]);
    }
}
