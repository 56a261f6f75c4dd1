package lnhub.protocol.psbt;

import java.util.Arrays;
import java.util.Optional;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** The forms of the scripts that outputs pay to, and whether what an input says fits the output that it spends. */
final class SpentScript {
    private static final int HASH160 = 20;
    private static final int HASH256 = 32;
    private static final byte OP_1 = 0x51;
    private static final byte OP_16 = 0x60;
    private static final byte OP_DUP = 0x76;
    private static final byte OP_EQUAL = (byte) 0x87;
    private static final byte OP_EQUALVERIFY = (byte) 0x88;
    private static final byte OP_HASH160 = (byte) 0xa9;
    private static final byte OP_CHECKSIG = (byte) 0xac;

    private SpentScript() {
    }

    /** BIP 141, "Witness program". */
    static boolean isWitnessProgram(Bytes script) {
        return script.length() >= 4 && script.length() <= 42 && script.at(1) == script.length() - 2
                && (script.at(0) == 0 || script.at(0) >= OP_1 && script.at(0) <= OP_16);
    }

    static boolean isTaproot(Bytes script) {
        return script.length() == 2 + HASH256 && script.at(0) == OP_1;
    }

    private static boolean isScriptHash(Bytes script) {
        return script.length() == 3 + HASH160 && script.at(0) == OP_HASH160 && script.at(1) == HASH160
                && script.at(2 + HASH160) == OP_EQUAL;
    }

    private static Bytes p2sh(Bytes script) {
        return joined(new byte[] {OP_HASH160, HASH160}, Hashes.hash160(script.unsafeArray()), new byte[] {OP_EQUAL});
    }

    private static Bytes p2wsh(Bytes script) {
        return joined(new byte[] {0, HASH256}, Hashes.sha256(script.unsafeArray()).unsafeArray(), new byte[0]);
    }

    static Bytes p2wpkh(Bytes key) {
        return joined(new byte[] {0, HASH160}, Hashes.hash160(key.unsafeArray()), new byte[0]);
    }

    static Bytes p2pkh(Bytes key) {
        return joined(new byte[] {OP_DUP, OP_HASH160, HASH160}, Hashes.hash160(key.unsafeArray()),
                new byte[] {OP_EQUALVERIFY, OP_CHECKSIG});
    }

    private static Bytes joined(byte[] before, byte[] hash, byte[] after) {
        byte[] script = Arrays.copyOf(before, before.length + hash.length + after.length);
        System.arraycopy(hash, 0, script, before.length, hash.length);
        System.arraycopy(after, 0, script, before.length + hash.length, after.length);
        return Bytes.wrap(script);
    }

    /** Why nobody should sign an input (BIP 174, "Data Signers Check For"); empty when nothing speaks against it. */
    static Optional<String> objection(KeyValues input, TransactionOutput spent) {
        Optional<Bytes> redeem = input.get(InputField.REDEEM_SCRIPT);
        if (redeem.filter(script -> !p2sh(script).equals(spent.scriptPubkey())).isPresent()) {
            return Optional.of("its redeem script is not that of the output it spends");
        }
        Bytes program = redeem.orElse(spent.scriptPubkey());
        if (input.get(InputField.WITNESS_SCRIPT).filter(script -> !p2wsh(script).equals(program)).isPresent()) {
            return Optional.of("its witness script is not that of the output it spends");
        }
        boolean maybeNested = redeem.isEmpty() && isScriptHash(program);
        return input.get(InputField.SPENT_OUTPUT).isPresent() && !isWitnessProgram(program) && !maybeNested
                ? Optional.of("it needs the whole transaction that it spends from, not the output alone")
                : Optional.empty();
    }
}
