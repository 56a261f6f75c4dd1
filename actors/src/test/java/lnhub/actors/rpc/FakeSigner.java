package lnhub.actors.rpc;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.core.Transaction;
import org.bitcoinj.core.TransactionWitness;

/** Puts a witness wherever there is none: of the right form, with a signature that is none. */
final class FakeSigner {
    private static final PublicKey KEY = TestStates.key(50);
    /** What pays to its key. */
    static final Bytes SCRIPT = Bytes.fromHex("0014" + HexFormat.of().formatHex(Hashes.hash160(KEY.toArray())));
    private static final byte[] SIGNATURE = Bytes.fromHex("30".repeat(70) + "01").toArray();

    private FakeSigner() {
    }

    static Bytes sign(Bytes transaction) {
        Transaction tx = Transaction.read(ByteBuffer.wrap(transaction.toArray()));
        for (int i = 0; i < tx.getInputs().size(); i++) {
            if (tx.getInput(i).getWitness().getPushCount() == 0) {
                tx.replaceInput(i, tx.getInput(i).withWitness(
                        TransactionWitness.of(List.of(SIGNATURE, KEY.toArray()))));
            }
        }
        return Bytes.wrap(tx.serialize());
    }
}
