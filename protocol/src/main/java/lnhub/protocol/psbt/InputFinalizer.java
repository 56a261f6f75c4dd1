package lnhub.protocol.psbt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * Makes what the network checks out of an input's signatures (BIP 174, "Input Finalizer"): for one key, for several
 * (BIP 11), and for the key of a taproot output.
 */
final class InputFinalizer {
    private static final byte OP_CHECKMULTISIG = (byte) 0xae;
    private static final int OP_PUSHDATA1 = 0x4c;
    private static final int OP_PUSHDATA2 = 0x4d;
    /** OP_1 is one more. */
    private static final int BEFORE_OP_1 = 0x50;
    private static final int LAST_TAPROOT_FIELD = 0x18;

    private final KeyValues input;
    private final Map<Bytes, Bytes> signatures;

    private InputFinalizer(KeyValues input) {
        this.input = input;
        this.signatures = input.all(InputField.PARTIAL_SIGNATURE);
    }

    /** @return empty when signatures are missing, or are not what the input asks for */
    static Optional<KeyValues> complete(KeyValues input, TransactionOutput spent) {
        return SpentScript.objection(input, spent).isPresent() ? Optional.empty()
                : new InputFinalizer(input).complete(spent.scriptPubkey());
    }

    private Optional<KeyValues> complete(Bytes scriptPubkey) {
        if (input.get(InputField.SIGHASH_TYPE).filter(type -> !signatures.values().stream().allMatch(signature ->
                !signature.isEmpty() && signature.at(signature.length() - 1) == type.at(0))).isPresent()) {
            return Optional.empty();
        }
        Optional<Bytes> redeem = input.get(InputField.REDEEM_SCRIPT);
        Bytes script = redeem.orElse(scriptPubkey);
        if (SpentScript.isWitnessProgram(script)) {
            return witness(script).map(stack -> done(redeem.map(nested -> pushes(List.of(nested))),
                    Optional.of(serialised(stack))));
        }
        return redeem.flatMap(this::ofSeveral).or(() -> ofOne(script))
                .map(stack -> done(Optional.of(pushes(stack)), Optional.empty()));
    }

    private Optional<List<Bytes>> witness(Bytes program) {
        return SpentScript.isTaproot(program) ? input.get(InputField.TAPROOT_SIGNATURE).map(List::of)
                : input.get(InputField.WITNESS_SCRIPT).flatMap(this::ofSeveral).or(() -> ofOne(program));
    }

    /** @param script that pays to the hash of a key */
    private Optional<List<Bytes>> ofOne(Bytes script) {
        return signatures.entrySet().stream().filter(signed -> SpentScript.p2wpkh(signed.getKey()).equals(script)
                || SpentScript.p2pkh(signed.getKey()).equals(script)).findFirst()
                .map(signed -> List.of(signed.getValue(), signed.getKey()));
    }

    /** Signatures stand in the order of their keys, after an item that nothing reads. */
    private Optional<List<Bytes>> ofSeveral(Bytes script) {
        int end = script.length() - 2;
        if (end < 1 || script.at(end + 1) != OP_CHECKMULTISIG) {
            return Optional.empty();
        }
        int wanted = script.at(0) - BEFORE_OP_1;
        List<Bytes> stack = new ArrayList<>(List.of(Bytes.EMPTY));
        int at = 1;
        while (at < end && stack.size() <= wanted) {
            int next = at + 1 + script.at(at);
            if (next <= at + 1 || next > end) {
                return Optional.empty();
            }
            Optional.ofNullable(signatures.get(script.slice(at + 1, next))).ifPresent(stack::add);
            at = next;
        }
        stack.add(script);
        return wanted > 0 && stack.size() == wanted + 2 ? Optional.of(stack) : Optional.empty();
    }

    /** What signers needed is left out. */
    private KeyValues done(Optional<Bytes> script, Optional<Bytes> witness) {
        KeyValues done = input.without(InputField.PARTIAL_SIGNATURE, InputField.KEY_PATH)
                .without(InputField.TAPROOT_SIGNATURE, LAST_TAPROOT_FIELD);
        KeyValues scripted = script.map(bytes -> done.with(InputField.FINAL_SCRIPT, bytes)).orElse(done);
        return witness.map(bytes -> scripted.with(InputField.FINAL_WITNESS, bytes)).orElse(scripted);
    }

    private static Bytes serialised(List<Bytes> stack) {
        FieldWriter writer = new FieldWriter().count(stack.size());
        stack.forEach(writer::field);
        return writer.written();
    }

    private static Bytes pushes(List<Bytes> stack) {
        FieldWriter writer = new FieldWriter();
        for (Bytes item : stack) {
            int length = item.length();
            if (length >= OP_PUSHDATA1) {
                boolean oneByte = length <= 0xFF;
                writer.bytes(Bytes.wrap(oneByte ? new byte[] {OP_PUSHDATA1, (byte) length}
                        : new byte[] {OP_PUSHDATA2, (byte) length, (byte) (length >> 8)}));
            } else {
                writer.count(length);
            }
            writer.bytes(item);
        }
        return writer.written();
    }
}
