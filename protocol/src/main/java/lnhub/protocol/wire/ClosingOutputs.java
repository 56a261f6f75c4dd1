package lnhub.protocol.wire;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;

/** Whose outputs a closing transaction has. Each has its record in {@code closing_tlvs}, for the signature (BOLT 2). */
public enum ClosingOutputs {
    CLOSER_ONLY(1), CLOSEE_ONLY(2), BOTH(3);

    static final TlvNamespace TLVS = new TlvNamespace(Arrays.stream(values()).collect(
            Collectors.toMap(outputs -> outputs.type, _ -> value -> value.skip(Signature.SIZE, "sig"))));

    private final long type;

    ClosingOutputs(long type) {
        this.type = type;
    }

    /** @param tlvs of a decoded closing_complete or closing_sig */
    public Optional<Signature> signatureIn(TlvStream tlvs) {
        return tlvs.get(type).map(value -> Signature.wrap(value.toArray()));
    }

    public static TlvStream tlvs(Map<ClosingOutputs, Signature> signatures) {
        return new TlvStream(signatures.keySet().stream().sorted().map(outputs ->
                new TlvStream.Tlv(outputs.type, Bytes.copyOf(signatures.get(outputs).unsafeArray()))).toList());
    }
}
