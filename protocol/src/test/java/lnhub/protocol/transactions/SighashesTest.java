package lnhub.protocol.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.Satoshi;
import fr.acinq.bitcoin.ScriptTree;
import fr.acinq.bitcoin.SigVersion;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** bitcoin-kmp is the oracle. The transaction has three inputs and two outputs. */
class SighashesTest {
    private static final Bytes SCRIPT = Bytes.fromHex("51".repeat(300));
    private static final List<TransactionOutput> SPENT = IntStream.range(0, 3)
            .mapToObj(i -> new TransactionOutput(5_000 + i, Bytes.fromHex("5120" + ("0" + i).repeat(32)))).toList();
    private static final UnsignedTransaction TRANSACTION = new UnsignedTransaction(2, IntStream.range(0, 3)
            .mapToObj(i -> new UnsignedTransaction.Input(new OutPoint(Hashes.sha256(new byte[i]), i), 7 + i)).toList(),
            SPENT.subList(1, 3), 99);

    private final Sighashes sighashes = new Sighashes(TRANSACTION, SPENT);
    private final Transaction oracle = Transaction.read(TRANSACTION.encode().toArray());

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 0x81, 0x82, 0x83})
    void witnessV0(int type) {
        for (int index = 0; index < 3; index++) {
            assertThat(sighashes.witnessV0(index, type, SCRIPT, 42).toArray()).isEqualTo(oracle.hashForSigning(index,
                    SCRIPT.toArray(), type, new Satoshi(42), SigVersion.SIGVERSION_WITNESS_V0));
        }
    }

    @Test
    void p2wpkhSignsTheP2pkhScript() {
        String hash = "ab".repeat(20);
        assertThat(sighashes.witnessV0(0, 1, Bytes.fromHex("0014" + hash), 42))
                .isEqualTo(TRANSACTION.sighash(0, Bytes.fromHex("76a914" + hash + "88ac"), 42, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 0x81, 0x82, 0x83})
    void taproot(int type) {
        List<TxOut> spent = SPENT.stream()
                .map(output -> new TxOut(new Satoshi(output.amountSat()), output.scriptPubkey().toArray())).toList();
        var leaf = new ScriptTree.Leaf(new ByteVector(SCRIPT.toArray()), 0xC0).hash();
        for (int index = 0; index < 2; index++) {
            assertThat(sighashes.taproot(index, type, Optional.empty()).toArray())
                    .isEqualTo(oracle.hashForSigningTaprootKeyPath(index, spent, type, null).toByteArray());
            assertThat(sighashes.taproot(index, type, Optional.of(SCRIPT)).toArray())
                    .isEqualTo(oracle.hashForSigningTaprootScriptPath(index, spent, type, leaf, null).toByteArray());
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1, no input 3", "-1, 1, no input -1", "0, 4, sighash must be", "0, 128, sighash must be",
        "0, 257, sighash must be", "2, 3, needs an output 2"})
    void refuses(int index, int type, String cause) {
        assertThatIllegalArgumentException().isThrownBy(() -> sighashes.taproot(index, type, Optional.empty()))
                .withMessageContaining(cause);
    }
}
