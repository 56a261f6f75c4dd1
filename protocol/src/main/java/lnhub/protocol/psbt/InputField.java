package lnhub.protocol.psbt;

import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** The types of what is said of inputs and outputs (BIP 174, "Specification"), and how long each is. */
final class InputField {
    static final int SPENT_TRANSACTION = 0x00;
    static final int SPENT_OUTPUT = 0x01;
    static final int PARTIAL_SIGNATURE = 0x02;
    static final int SIGHASH_TYPE = 0x03;
    static final int REDEEM_SCRIPT = 0x04;
    static final int WITNESS_SCRIPT = 0x05;
    static final int KEY_PATH = 0x06;
    static final int FINAL_SCRIPT = 0x07;
    static final int FINAL_WITNESS = 0x08;
    /** BIP 371. */
    static final int TAPROOT_SIGNATURE = 0x13;

    private static final int OUTPUT_KEY_PATH = 0x02;
    private static final int LAST_OUTPUT_SCRIPT = 0x01;
    private static final int COMPRESSED_KEY = 33;
    private static final int UNCOMPRESSED_KEY = 65;

    private InputField() {
    }

    /** @param spent by the input */
    static void checkInput(Bytes key, Bytes value, OutPoint spent) {
        int type = KeyValues.type(key);
        switch (type) {
            case PARTIAL_SIGNATURE -> requireKey(key);
            case KEY_PATH -> checkPath(key, value);
            case SPENT_TRANSACTION, SPENT_OUTPUT, SIGHASH_TYPE, REDEEM_SCRIPT, WITNESS_SCRIPT, FINAL_SCRIPT,
                    FINAL_WITNESS, TAPROOT_SIGNATURE -> requireBare(key);
            default -> { }
        }
        switch (type) {
            case SPENT_TRANSACTION -> {
                ChainTransaction transaction = ChainTransaction.parse(value);
                if (!transaction.txid().equals(spent.txid()) || spent.index() < 0
                        || spent.index() >= transaction.outputs().size()) {
                    throw FieldReader.malformed("an input comes with another transaction than it spends");
                }
            }
            case SPENT_OUTPUT -> {
                FieldReader reader = new FieldReader(value);
                TransactionFields.output(reader);
                reader.requireEnd();
            }
            case SIGHASH_TYPE -> require(value.length() == Integer.BYTES, "a sighash type has 4 bytes");
            default -> { }
        }
    }

    static void checkOutput(Bytes key, Bytes value) {
        int type = KeyValues.type(key);
        if (type <= LAST_OUTPUT_SCRIPT) {
            requireBare(key);
        } else if (type == OUTPUT_KEY_PATH) {
            checkPath(key, value);
        }
    }

    private static void checkPath(Bytes key, Bytes value) {
        requireKey(key);
        require(value.length() >= Integer.BYTES && value.length() % Integer.BYTES == 0,
                "the path of a key has 4 bytes for each step");
    }

    private static void requireBare(Bytes key) {
        require(key.length() == 1, "the key " + key + " is longer than its type");
    }

    private static void requireKey(Bytes key) {
        int length = key.length() - 1;
        require(length == COMPRESSED_KEY && (key.at(1) == 2 || key.at(1) == 3)
                || length == UNCOMPRESSED_KEY && key.at(1) == 4, "the key " + key + " has no public key");
    }

    static void require(boolean so, String what) {
        if (!so) {
            throw FieldReader.malformed(what);
        }
    }
}
