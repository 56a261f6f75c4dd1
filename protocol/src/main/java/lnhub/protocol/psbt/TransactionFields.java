package lnhub.protocol.psbt;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The unsigned transaction and the outputs inside a PSBT (BIP 174). */
final class TransactionFields {
    private static final int MIN_INPUT_SIZE = 41;
    private static final int MIN_OUTPUT_SIZE = 9;

    private TransactionFields() {
    }

    /** In the form without witnesses, since one without inputs could not be told from the other (BIP 144). */
    static UnsignedTransaction parse(Bytes raw) {
        FieldReader reader = new FieldReader(raw);
        int version = reader.number();
        int count = reader.count(MIN_INPUT_SIZE);
        List<UnsignedTransaction.Input> inputs = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            OutPoint outPoint = new OutPoint(Bytes32.wrap(reader.take(Bytes32.SIZE).toArray()), reader.number());
            if (!reader.field().isEmpty()) {
                throw FieldReader.malformed("input " + i + " of the unsigned transaction is signed");
            }
            inputs.add(new UnsignedTransaction.Input(outPoint, reader.number()));
        }
        int paid = reader.count(MIN_OUTPUT_SIZE);
        List<TransactionOutput> outputs = new ArrayList<>(paid);
        for (int i = 0; i < paid; i++) {
            outputs.add(output(reader));
        }
        int lockTime = reader.number();
        reader.requireEnd();
        return new UnsignedTransaction(version, inputs, outputs, lockTime);
    }

    static TransactionOutput output(FieldReader reader) {
        long amountSat = reader.amountSat();
        return new TransactionOutput(amountSat, reader.field());
    }

    static FieldWriter write(TransactionOutput output, FieldWriter writer) {
        return writer.amountSat(output.amountSat()).field(output.scriptPubkey());
    }
}
