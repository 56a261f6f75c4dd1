package lnhub.protocol.psbt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/**
 * A transaction that waits for signatures, with what signers need to know (BIP 174, version 0). What is not known here
 * is kept as it came.
 */
public final class Psbt {
    private static final Bytes MAGIC = Bytes.fromHex("70736274ff");
    private static final int TRANSACTION = 0x00;
    private static final int EXTENDED_KEY = 0x01;
    private static final int EXTENDED_KEY_SIZE = 78;
    private static final int VERSION = 0xFB;
    /** A witness of one empty item. */
    private static final Bytes TAKEN = Bytes.fromHex("0100");

    private final UnsignedTransaction transaction;
    private final KeyValues global;
    private final List<KeyValues> inputs;
    private final List<KeyValues> outputs;

    private Psbt(UnsignedTransaction transaction, KeyValues global, List<KeyValues> inputs, List<KeyValues> outputs) {
        this.transaction = transaction;
        this.global = global;
        this.inputs = List.copyOf(inputs);
        this.outputs = List.copyOf(outputs);
    }

    /** Of which nothing more is said yet. */
    public static Psbt of(UnsignedTransaction transaction) {
        return new Psbt(transaction, KeyValues.NONE,
                Collections.nCopies(transaction.inputs().size(), KeyValues.NONE),
                Collections.nCopies(transaction.outputs().size(), KeyValues.NONE));
    }

    /** @throws IllegalArgumentException when it breaks a rule of BIP 174, or is of another version */
    public static Psbt parse(Bytes raw) {
        FieldReader reader = new FieldReader(raw);
        if (raw.length() < MAGIC.length() || !reader.take(MAGIC.length()).equals(MAGIC)) {
            throw FieldReader.malformed("it does not begin as one");
        }
        KeyValues global = KeyValues.read(reader, Psbt::checkGlobal);
        UnsignedTransaction transaction = TransactionFields.parse(global.get(TRANSACTION).orElseThrow(() ->
                FieldReader.malformed("it has no transaction: only version 0 is read")));
        List<KeyValues> inputs = new ArrayList<>();
        for (UnsignedTransaction.Input input : transaction.inputs()) {
            inputs.add(KeyValues.read(reader, (key, value) -> InputField.checkInput(key, value, input.outPoint())));
        }
        List<KeyValues> outputs = new ArrayList<>();
        for (int i = 0; i < transaction.outputs().size(); i++) {
            outputs.add(KeyValues.read(reader, InputField::checkOutput));
        }
        reader.requireEnd();
        return new Psbt(transaction, global.without(TRANSACTION, TRANSACTION), inputs, outputs);
    }

    private static void checkGlobal(Bytes key, Bytes value) {
        switch (KeyValues.type(key)) {
            case TRANSACTION -> InputField.require(key.length() == 1, "the key of the transaction is too long");
            case EXTENDED_KEY -> InputField.require(key.length() == 1 + EXTENDED_KEY_SIZE,
                    "an extended key has " + EXTENDED_KEY_SIZE + " bytes");
            case VERSION -> InputField.require(key.length() == 1 && value.equals(Bytes.wrap(new byte[Integer.BYTES])),
                    "only version 0 is read");
            default -> { }
        }
    }

    public Bytes encode() {
        FieldWriter writer = new FieldWriter().bytes(MAGIC).field(Bytes.wrap(new byte[] {TRANSACTION}))
                .field(transaction.encode());
        global.write(writer);
        inputs.forEach(input -> input.write(writer));
        outputs.forEach(output -> output.write(writer));
        return writer.written();
    }

    public UnsignedTransaction transaction() {
        return transaction;
    }

    /** What an input spends, as far as this PSBT says. */
    public Optional<TransactionOutput> spent(int input) {
        KeyValues said = inputs.get(input);
        int index = transaction.inputs().get(input).outPoint().index();
        return said.get(InputField.SPENT_TRANSACTION).map(raw -> ChainTransaction.parse(raw).outputs().get(index))
                .or(() -> said.get(InputField.SPENT_OUTPUT).map(raw ->
                        TransactionFields.output(new FieldReader(raw))));
    }

    /** Whether it is known that a signature of this input does not change the id of the transaction. */
    public boolean isNativeSegwit(int input) {
        return spent(input).filter(output -> SpentScript.isWitnessProgram(output.scriptPubkey())).isPresent();
    }

    /** Why an input must not be signed; empty when nothing speaks against it. */
    public Optional<String> objection(int input) {
        return spent(input).map(output -> SpentScript.objection(inputs.get(input), output))
                .orElse(Optional.of("it is not said what it spends"));
    }

    /** The last byte of the signatures that an input wants. When it does not say, 1: for all of the transaction. */
    public int sighashType(int input) {
        return inputs.get(input).get(InputField.SIGHASH_TYPE).map(type -> type.at(0) & 0xFF).orElse(1);
    }

    /** Whether an input has all that the network will ask for. */
    public boolean isFinal(int input) {
        KeyValues said = inputs.get(input);
        return said.get(InputField.FINAL_SCRIPT).isPresent() || said.get(InputField.FINAL_WITNESS).isPresent();
    }

    private Psbt withInput(int index, KeyValues input) {
        List<KeyValues> changed = new ArrayList<>(inputs);
        changed.set(index, input);
        return new Psbt(transaction, global, changed, outputs);
    }

    public Psbt withSpent(int input, TransactionOutput output) {
        return withInput(input, inputs.get(input).with(InputField.SPENT_OUTPUT,
                TransactionFields.write(output, new FieldWriter()).written()));
    }

    /**
     * The transaction for a wallet that signs whatever has no witness: only these inputs have none. What a witness is
     * changes no signature of another input.
     */
    public Bytes toSign(Collection<Integer> inputs) {
        List<Bytes> witnesses = new ArrayList<>(Collections.nCopies(this.inputs.size(), TAKEN));
        inputs.forEach(input -> witnesses.set(input, Bytes.EMPTY));
        return transaction.signed(Collections.nCopies(witnesses.size(), Bytes.EMPTY), witnesses);
    }

    /** @param transaction what has become of {@link #toSign}: a signature in each witness, and for P2WPKH its key */
    public Psbt withSignatures(Collection<Integer> inputs, Bytes transaction) {
        ChainTransaction signed = ChainTransaction.parse(transaction);
        List<KeyValues> changed = new ArrayList<>(this.inputs);
        for (int input : inputs) {
            List<Bytes> witness = signed.inputs().get(input).witness();
            changed.set(input, witness.size() == 1
                    ? changed.get(input).with(InputField.TAPROOT_SIGNATURE, witness.getFirst())
                    : changed.get(input).with(InputField.PARTIAL_SIGNATURE, witness.get(1), witness.get(0)));
        }
        return new Psbt(this.transaction, global, changed, outputs);
    }

    /** With one input more, at the end. */
    public Psbt spending(OutPoint outPoint, int sequence, TransactionOutput output) {
        List<UnsignedTransaction.Input> spending = new ArrayList<>(transaction.inputs());
        spending.add(new UnsignedTransaction.Input(outPoint, sequence));
        List<KeyValues> said = new ArrayList<>(inputs);
        said.add(KeyValues.NONE);
        return new Psbt(new UnsignedTransaction(transaction.version(), spending, transaction.outputs(),
                transaction.lockTime()), global, said, outputs).withSpent(said.size() - 1, output);
    }

    /** With one output more, at the end. */
    public Psbt paying(TransactionOutput output) {
        List<TransactionOutput> paying = new ArrayList<>(transaction.outputs());
        paying.add(output);
        List<KeyValues> said = new ArrayList<>(outputs);
        said.add(KeyValues.NONE);
        return new Psbt(new UnsignedTransaction(transaction.version(), transaction.inputs(), paying,
                transaction.lockTime()), global, inputs, said);
    }

    /** With another amount for one of its outputs. */
    public Psbt paying(int output, long amountSat) {
        List<TransactionOutput> paying = new ArrayList<>(transaction.outputs());
        paying.set(output, new TransactionOutput(amountSat, paying.get(output).scriptPubkey()));
        return new Psbt(new UnsignedTransaction(transaction.version(), transaction.inputs(), paying,
                transaction.lockTime()), global, inputs, outputs);
    }

    /** With what the network will ask for wherever the signatures for that are there. */
    public Psbt finalised() {
        List<KeyValues> done = new ArrayList<>(inputs);
        for (int i = 0; i < inputs.size(); i++) {
            int index = i;
            if (!isFinal(index)) {
                spent(index).flatMap(output -> InputFinalizer.complete(inputs.get(index), output))
                        .ifPresent(input -> done.set(index, input));
            }
        }
        return new Psbt(transaction, global, done, outputs);
    }

    /** The signed transaction. @throws IllegalArgumentException naming an input that is not final */
    public Bytes extract() {
        List<Bytes> scripts = new ArrayList<>();
        List<Bytes> witnesses = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            if (!isFinal(i)) {
                throw new IllegalArgumentException("input " + i + " is not signed, or not by all who must");
            }
            scripts.add(inputs.get(i).get(InputField.FINAL_SCRIPT).orElse(Bytes.EMPTY));
            witnesses.add(inputs.get(i).get(InputField.FINAL_WITNESS).orElse(Bytes.EMPTY));
        }
        return transaction.signed(scripts, witnesses);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Psbt that && encode().equals(that.encode());
    }

    @Override
    public int hashCode() {
        return encode().hashCode();
    }

    @Override
    public String toString() {
        return encode().toHex();
    }
}
