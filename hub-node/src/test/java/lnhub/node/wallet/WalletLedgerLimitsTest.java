package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.wallet.Branch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** What is in no block does not fill the memory, and what gives way costs no payment its place in the list. */
class WalletLedgerLimitsTest {
    private final WalletKeys keys = new WalletKeys(TestKeys.ACCOUNTS);
    private final Bytes ours = keys.takeNext(Branch.EXTERNAL);
    private final List<Bytes32> unlisted = new ArrayList<>();
    private final List<Bytes32> absent = new ArrayList<>();
    private final WalletLedger ledger = new WalletLedger(keys, new LedgerListener() {
        @Override
        public void gone(Bytes32 txid) {
            unlisted.add(txid);
        }

        @Override
        public void unmined(Bytes32 txid) {
            absent.add(txid);
        }
    });

    private static Bytes32 id(int n) {
        return Bytes32.wrap(ByteBuffer.allocate(Bytes32.SIZE).putInt(n).array());
    }

    private static ChainTransaction tx(int n, int parent, Bytes to) {
        return new ChainTransaction(id(n), 2,
                List.of(new ChainTransaction.Input(new OutPoint(id(parent), 0), 0, List.of())),
                List.of(new TransactionOutput(1_000, to)), 0, Bytes.EMPTY);
    }

    @Test
    void theOldestDepositGivesWayAndNotAPayment() {
        ledger.confirmed(tx(1, -1, ours), 1);
        ledger.unconfirmed(tx(2, 1, TestMoney.SCRIPT));
        for (int n = 3; n <= 3 + WalletLedger.MAX_UNMINED; n++) {
            ledger.unconfirmed(tx(n, -n, ours));
        }

        ledger.prune(1, kept -> false);

        assertThat(unlisted).containsExactly(id(3));
        assertThat(ledger.has(id(2))).isTrue();
    }

    @Test
    void theOldestAbsentPaymentIsForgottenButStaysListed() {
        for (int n = 2; n <= 2 + WalletLedger.MAX_UNMINED; n++) {
            ledger.confirmed(tx(-n, Integer.MIN_VALUE + n, ours), 1);
            ledger.unconfirmed(tx(n, -n, TestMoney.SCRIPT));
            ledger.thrownOut(id(n));
        }

        ledger.prune(1, kept -> false);
        absent.clear();
        ledger.caughtUp();

        assertThat(absent.size()).isEqualTo(WalletLedger.MAX_UNMINED);
        assertThat(absent.contains(id(2))).isFalse();
        assertThat(unlisted).isEmpty();
    }
}
