package lnhub.node.wallet;

import static lnhub.node.wallet.WalletFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import lnhub.actors.chain.Chain;
import lnhub.actors.wallet.FeeUtxos;
import lnhub.protocol.claims.FeeInput;
import org.bitcoinj.base.BitcoinNetwork;

/** A test in the place of a wallet's sweeper. The wallet's own would free what the test keeps, so it never starts. */
final class ManualSweeper {
    static final Duration NEVER = Duration.ofDays(1);

    private ManualSweeper() {
    }

    static SeedWallet seedWallet(Chain chain, WalletStore store) {
        return SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, store,
                LedgerListener.NOBODY, NEVER);
    }

    /** The amounts of the UTXOs that claims can get, the smallest first. */
    static List<Long> offered(FeeUtxos wallet) throws Exception {
        return get(wallet.feeUtxos()).stream().map(FeeInput::amountSat).sorted().toList();
    }

    /** Keeps one UTXO of each of these amounts, and frees all others. */
    static List<FeeInput> keepOnly(FeeUtxos wallet, long... amountsSat) throws Exception {
        List<FeeInput> offered = amountsSat.length == 0 ? List.of() : get(wallet.feeUtxos());
        List<FeeInput> kept = new ArrayList<>();
        for (long sat : amountsSat) {
            kept.add(offered.stream().filter(utxo -> utxo.amountSat() == sat && !kept.contains(utxo)).findFirst()
                    .orElseThrow(() -> new AssertionError("no UTXO of " + sat + " sat among " + offered)));
        }
        assertThat(get(wallet.keepForFees(kept))).as("what a payment or a lease has").isEmpty();
        return kept;
    }
}
