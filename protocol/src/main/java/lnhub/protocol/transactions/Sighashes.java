package lnhub.protocol.transactions;

import static lnhub.protocol.transactions.UnsignedTransaction.OUTPOINT_SIZE;
import static lnhub.protocol.transactions.UnsignedTransaction.fieldSize;
import static lnhub.protocol.transactions.UnsignedTransaction.littleEndian;
import static lnhub.protocol.transactions.UnsignedTransaction.putField;
import static lnhub.protocol.transactions.UnsignedTransaction.putOutPoint;
import static lnhub.protocol.transactions.UnsignedTransaction.putOutputs;
import static lnhub.protocol.transactions.UnsignedTransaction.size;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.UnsignedTransaction.Input;
import lnhub.protocol.transactions.UnsignedTransaction.SighashCache;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What the inputs of a transaction sign with any sighash type (BIPs 143, 341 and 342). The hashes that inputs share
 * are computed once. An input or type that does not fit throws {@link IllegalArgumentException}.
 */
public final class Sighashes {
    public static final int DEFAULT = 0;
    private static final int ALL = 1;
    private static final int NONE = 2;
    private static final int SINGLE = 3;
    private static final int ANYONECANPAY = 0x80;
    private static final int P2WPKH_SIZE = 22;
    private static final byte TAPSCRIPT_VERSION = (byte) 0xC0;
    /** Of a taproot signature message, but for the script of the spent output. */
    private static final int MAX_MESSAGE = 256;

    private final UnsignedTransaction transaction;
    private final List<TransactionOutput> spent;
    // Single SHA-256, as BIP 341 has them. BIP 143 hashes them once more.
    private final byte[] outPoints;
    private final byte[] amounts;
    private final byte[] scripts;
    private final byte[] sequences;
    private final byte[] outputs;

    /** @param spent the outputs of all inputs, in their order; may be empty unless a taproot input is signed */
    public Sighashes(UnsignedTransaction transaction, List<TransactionOutput> spent) {
        this.transaction = transaction;
        this.spent = List.copyOf(spent);
        if (!spent.isEmpty()) {
            requireSpent();
        }
        ByteBuffer allOutPoints = littleEndian(OUTPOINT_SIZE * transaction.inputs().size());
        ByteBuffer allSequences = littleEndian(4 * transaction.inputs().size());
        for (Input input : transaction.inputs()) {
            putOutPoint(allOutPoints, input.outPoint());
            allSequences.putInt(input.sequence());
        }
        ByteBuffer allAmounts = littleEndian(8 * spent.size());
        ByteBuffer allScripts = littleEndian(size(spent) - allAmounts.capacity());
        for (TransactionOutput output : spent) {
            allAmounts.putLong(output.amountSat());
            putField(allScripts, output.scriptPubkey());
        }
        outPoints = hash(allOutPoints);
        amounts = hash(allAmounts);
        scripts = hash(allScripts);
        sequences = hash(allSequences);
        outputs = hash(transaction.outputs());
    }

    /** @param script the witness script, or the output script of P2WPKH */
    public Bytes32 witnessV0(int index, int type, Bytes script, long amountSat) {
        input(index);
        int signed = signedOutputs(type);
        boolean alone = (type & ANYONECANPAY) != 0;
        Bytes32 hashOutputs = signed == ALL ? Hashes.sha256(outputs)
                : signed == SINGLE && index < transaction.outputs().size() ? Hashes.sha256(ownOutput(index))
                : Bytes32.ZEROES;
        return new SighashCache(transaction, type, alone ? Bytes32.ZEROES : Hashes.sha256(outPoints),
                alone || signed != ALL ? Bytes32.ZEROES : Hashes.sha256(sequences), hashOutputs)
                .sighash(index, scriptCode(script), amountSat);
    }

    /** @param leaf the script of a script path spend; empty for the key path */
    public Bytes32 taproot(int index, int type, Optional<Bytes> leaf) {
        Input input = input(index);
        requireSpent();
        int signed = type == DEFAULT ? ALL : signedOutputs(type);
        boolean alone = (type & ANYONECANPAY) != 0;
        TransactionOutput own = spent.get(index);
        // The first byte is the epoch.
        ByteBuffer message = littleEndian(MAX_MESSAGE + fieldSize(own.scriptPubkey())).put((byte) 0).put((byte) type)
                .putInt(transaction.version()).putInt(transaction.lockTime());
        if (!alone) {
            message.put(outPoints).put(amounts).put(scripts).put(sequences);
        }
        if (signed == ALL) {
            message.put(outputs);
        }
        // The spend type: never with an annex.
        message.put((byte) (leaf.isPresent() ? 2 : 0));
        if (alone) {
            putOutPoint(message, input.outPoint());
            putOutputs(message, List.of(own)).putInt(input.sequence());
        } else {
            message.putInt(index);
        }
        if (signed == SINGLE) {
            message.put(ownOutput(index));
        }
        // BIP 342: key version 0, and no OP_CODESEPARATOR was executed.
        leaf.ifPresent(script -> message.put(leafHash(script).unsafeArray()).put((byte) 0).putInt(-1));
        return Hashes.tagged("TapSighash", Arrays.copyOf(message.array(), message.position()));
    }

    private static Bytes32 leafHash(Bytes script) {
        return Hashes.tagged("TapLeaf",
                putField(littleEndian(1 + fieldSize(script)).put(TAPSCRIPT_VERSION), script).array());
    }

    /** BIP 143: P2WPKH signs the P2PKH script of its key. */
    private static Bytes scriptCode(Bytes script) {
        return script.length() == P2WPKH_SIZE && script.at(0) == 0 && script.at(1) == P2WPKH_SIZE - 2
                ? Bytes.fromHex("76a9" + script.slice(1, P2WPKH_SIZE).toHex() + "88ac") : script;
    }

    private static int signedOutputs(int type) {
        int signed = type & ~ANYONECANPAY;
        if (signed != ALL && signed != NONE && signed != SINGLE) {
            throw new IllegalArgumentException("sighash must be 1 to 3 or 129 to 131, or 0 for taproot, got " + type);
        }
        return signed;
    }

    private Input input(int index) {
        if (index < 0 || index >= transaction.inputs().size()) {
            throw new IllegalArgumentException("the transaction has no input " + index);
        }
        return transaction.inputs().get(index);
    }

    private byte[] ownOutput(int index) {
        if (index >= transaction.outputs().size()) {
            throw new IllegalArgumentException("SIGHASH_SINGLE needs an output " + index);
        }
        return hash(List.of(transaction.outputs().get(index)));
    }

    private void requireSpent() {
        if (spent.size() != transaction.inputs().size()) {
            throw new IllegalArgumentException(
                    spent.size() + " spent outputs for " + transaction.inputs().size() + " inputs");
        }
    }

    private static byte[] hash(List<TransactionOutput> outputs) {
        return hash(putOutputs(littleEndian(size(outputs)), outputs));
    }

    private static byte[] hash(ByteBuffer full) {
        return Hashes.sha256(full.array()).unsafeArray();
    }
}
