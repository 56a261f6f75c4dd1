package lnhub.protocol.transactions;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A Bitcoin transaction without its signatures. It is the one place that serialises transactions (BIP 144) and hashes
 * them for signing (BIP 143): commitments, closes, claims and PSBTs all use it.
 *
 * @param inputs empty in a template that is still to be funded
 * @param lockTime the 32 bits of nLockTime
 */
public record UnsignedTransaction(int version, List<Input> inputs, List<TransactionOutput> outputs, int lockTime) {
    /** The version of every transaction that needs no other. */
    public static final int DEFAULT_VERSION = 2;
    public static final int SIGHASH_ALL = 1;
    public static final int SIGHASH_SINGLE_ANYONECANPAY = 0x83;

    public static final long MAX_MONEY_SAT = 21_000_000L * 100_000_000L;
    static final int OUTPOINT_SIZE = 36;

    /** @param sequence the 32 bits of nSequence */
    public record Input(OutPoint outPoint, int sequence) {
    }

    /** @throws IllegalArgumentException when an output is negative, or all have more than there can ever be */
    public UnsignedTransaction {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
        long leftSat = MAX_MONEY_SAT;
        for (TransactionOutput output : outputs) {
            if (output.amountSat() < 0 || output.amountSat() > leftSat) {
                throw new IllegalArgumentException("outputs of less than nothing, or of more than all bitcoin");
            }
            leftSat -= output.amountSat();
        }
    }

    /** With one input, as every transaction of BOLT 3 after the funding. */
    UnsignedTransaction(int version, OutPoint spent, int sequence, List<TransactionOutput> outputs, int lockTime) {
        this(version, List.of(new Input(spent, sequence)), outputs, lockTime);
    }

    /** In internal byte order. It is the signed transaction's only if all inputs are segwit. */
    public Bytes32 txid() {
        return Hashes.doubleSha256(encode().unsafeArray());
    }

    public long outputSat() {
        return outputs.stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    /** The serialisation without witnesses. */
    public Bytes encode() {
        return signed(Collections.nCopies(inputs.size(), Bytes.EMPTY), List.of());
    }

    /** @param witnesses a stack for each input, empty where it has none or the wallet is still to sign */
    public Bytes signed(List<List<Bytes>> witnesses) {
        return signed(Collections.nCopies(inputs.size(), Bytes.EMPTY),
                witnesses.stream().map(UnsignedTransaction::encodeWitness).toList());
    }

    /**
     * The same with input scripts, and with witnesses that are serialised already, as in a PSBT.
     *
     * @param scripts a scriptSig for each input
     * @param witnesses empty for an input without one
     */
    public Bytes signed(List<Bytes> scripts, List<Bytes> witnesses) {
        int size = 4 + compactSizeLength(inputs.size()) + compactSizeLength(outputs.size()) + size(outputs) + 4;
        for (Bytes script : scripts) {
            size += OUTPOINT_SIZE + fieldSize(script) + 4;
        }
        boolean segwit = false;
        int witnessSize = 2;
        for (Bytes witness : witnesses) {
            segwit |= !witness.isEmpty();
            witnessSize += Math.max(1, witness.length());
        }
        ByteBuffer buffer = littleEndian(segwit ? size + witnessSize : size).putInt(version);
        if (segwit) {
            buffer.put((byte) 0).put((byte) 1);
        }
        putCompactSize(buffer, inputs.size());
        for (int index = 0; index < inputs.size(); index++) {
            putOutPoint(buffer, inputs.get(index).outPoint);
            putField(buffer, scripts.get(index)).putInt(inputs.get(index).sequence);
        }
        putOutputs(putCompactSize(buffer, outputs.size()), outputs);
        if (segwit) {
            witnesses.forEach(witness -> buffer.put(witness.isEmpty() ? new byte[1] : witness.unsafeArray()));
        }
        return Bytes.wrap(buffer.putInt(lockTime).array());
    }

    /** For SIGHASH_ALL signatures of any number of inputs. */
    public SighashCache sighashAll() {
        ByteBuffer outPoints = littleEndian(OUTPOINT_SIZE * inputs.size());
        ByteBuffer sequences = littleEndian(4 * inputs.size());
        for (Input input : inputs) {
            putOutPoint(outPoints, input.outPoint);
            sequences.putInt(input.sequence);
        }
        return new SighashCache(this, SIGHASH_ALL, Hashes.doubleSha256(outPoints.array()),
                Hashes.doubleSha256(sequences.array()), hash(outputs));
    }

    /**
     * What a signature of one input signs.
     *
     * @param scriptCode the witness script, or for P2WPKH the P2PKH script of its key
     * @param amountSat the value of the output that is spent
     * @param type {@link #SIGHASH_ALL} or {@link #SIGHASH_SINGLE_ANYONECANPAY}
     */
    public Bytes32 sighash(int index, Bytes scriptCode, long amountSat, int type) {
        SighashCache cache = switch (type) {
            case SIGHASH_ALL -> sighashAll();
            case SIGHASH_SINGLE_ANYONECANPAY ->
                    new SighashCache(this, type, Bytes32.ZEROES, Bytes32.ZEROES, hash(List.of(outputs.get(index))));
            default -> throw new IllegalArgumentException("sighash type " + type + " is not supported");
        };
        return cache.sighash(index, scriptCode, amountSat);
    }

    /**
     * What a taproot input signs by its key with SIGHASH_DEFAULT, by the input's index (BIP 341, "Common signature
     * message").
     *
     * @param spent the outputs of all inputs, in their order: unlike BIP 143 it commits to each
     */
    public IntFunction<Bytes32> taprootSighashes(List<TransactionOutput> spent) {
        if (spent.size() != inputs.size()) {
            throw new IllegalArgumentException(spent.size() + " spent outputs for " + inputs.size() + " inputs");
        }
        Sighashes all = new Sighashes(this, spent);
        return index -> all.taproot(index, Sighashes.DEFAULT, Optional.empty());
    }

    /** The three hashes that all inputs share (BIP 143). A penalty can have 966 inputs. */
    public record SighashCache(UnsignedTransaction transaction, int type, Bytes32 hashPrevouts, Bytes32 hashSequence,
            Bytes32 hashOutputs) {

        /** See {@link UnsignedTransaction#sighash}. */
        public Bytes32 sighash(int index, Bytes scriptCode, long amountSat) {
            Input input = transaction.inputs.get(index);
            ByteBuffer preimage = littleEndian(4 + 32 + 32 + OUTPOINT_SIZE + fieldSize(scriptCode) + 8 + 4 + 32 + 4 + 4)
                    .putInt(transaction.version).put(hashPrevouts.unsafeArray()).put(hashSequence.unsafeArray());
            putOutPoint(preimage, input.outPoint);
            putField(preimage, scriptCode).putLong(amountSat).putInt(input.sequence).put(hashOutputs.unsafeArray())
                    .putInt(transaction.lockTime).putInt(type);
            return Hashes.doubleSha256(preimage.array());
        }
    }

    /** The weight of everything but inputs and outputs, with the segwit marker. */
    public static int overheadWeight(int inputs, int outputs) {
        return 4 * (4 + compactSizeLength(inputs) + compactSizeLength(outputs) + 4) + 2;
    }

    public static int outputWeight(Bytes scriptPubkey) {
        return 4 * (8 + fieldSize(scriptPubkey));
    }

    /** The bytes of a script or witness item together with its length. */
    public static int fieldSize(Bytes field) {
        return compactSizeLength(field.length()) + field.length();
    }

    /** A witness stack as a transaction has it; no bytes for an empty one. */
    public static Bytes encodeWitness(List<Bytes> stack) {
        if (stack.isEmpty()) {
            return Bytes.EMPTY;
        }
        int size = compactSizeLength(stack.size()) + stack.stream().mapToInt(UnsignedTransaction::fieldSize).sum();
        ByteBuffer buffer = putCompactSize(littleEndian(size), stack.size());
        stack.forEach(item -> putField(buffer, item));
        return Bytes.wrap(buffer.array());
    }

    private static Bytes32 hash(List<TransactionOutput> outputs) {
        return Hashes.doubleSha256(putOutputs(littleEndian(size(outputs)), outputs).array());
    }

    static int size(List<TransactionOutput> outputs) {
        int size = 0;
        for (TransactionOutput output : outputs) {
            size += 8 + fieldSize(output.scriptPubkey());
        }
        return size;
    }

    static ByteBuffer putOutputs(ByteBuffer buffer, List<TransactionOutput> outputs) {
        for (TransactionOutput output : outputs) {
            putField(buffer.putLong(output.amountSat()), output.scriptPubkey());
        }
        return buffer;
    }

    static void putOutPoint(ByteBuffer buffer, OutPoint outPoint) {
        buffer.put(outPoint.txid().unsafeArray()).putInt(outPoint.index());
    }

    static ByteBuffer putField(ByteBuffer buffer, Bytes field) {
        return putCompactSize(buffer, field.length()).put(field.unsafeArray());
    }

    private static int compactSizeLength(int value) {
        return value < 0xFD ? 1 : value <= 0xFFFF ? 3 : 5;
    }

    private static ByteBuffer putCompactSize(ByteBuffer buffer, int value) {
        return switch (compactSizeLength(value)) {
            case 1 -> buffer.put((byte) value);
            case 3 -> buffer.put((byte) 0xFD).putShort((short) value);
            default -> buffer.put((byte) 0xFE).putInt(value);
        };
    }

    static ByteBuffer littleEndian(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
}
