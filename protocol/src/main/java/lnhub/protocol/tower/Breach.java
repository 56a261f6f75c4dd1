package lnhub.protocol.tower;

import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/**
 * What it takes to sign the justice transaction of a revoked anchor commitment, should the peer publish it.
 *
 * @param txid of the commitment, in internal byte order
 * @param secret the peer's per-commitment secret
 * @param delayedKey the peer's, in to_local
 * @param paymentKey ours, in to_remote
 * @param toLocal the peer's output
 * @param toRemote ours
 */
public record Breach(Bytes32 txid, Bytes32 secret, PublicKey revocationKey, PublicKey delayedKey, int toSelfDelay,
        PublicKey paymentKey, Output toLocal, Optional<Output> toRemote) {

    /** The first byte of the stored form. */
    private static final int VERSION = 1;

    public record Output(int index, long amountSat) {
    }

    /** The stored form: the fields in order, big-endian, 186 bytes with both outputs. */
    public Bytes encode() {
        WireWriter out = new WireWriter(186).u8(VERSION).bytes(txid).bytes(secret).bytes(revocationKey)
                .bytes(delayedKey).u16(toSelfDelay).bytes(paymentKey);
        Stream.concat(Stream.of(toLocal), toRemote.stream())
                .forEach(output -> out.u16(output.index()).u64(output.amountSat()));
        return out.toBytes();
    }

    public static Breach decode(Bytes stored) throws MalformedMessage {
        WireReader in = WireReader.of(stored);
        if (in.u8("version") != VERSION) {
            throw in.malformed("a revoked state of an unknown version");
        }
        return new Breach(in.bytes32("txid"), in.bytes32("secret"), in.key("revocation key"), in.key("delayed key"),
                in.u16("to_self_delay"), in.key("payment key"), output(in),
                in.isAtEnd() ? Optional.empty() : Optional.of(output(in)));
    }

    private static Output output(WireReader in) throws MalformedMessage {
        return new Output(in.u16("index"), in.u64("amount"));
    }

    /** For a justice transaction that leaves our own balance where it is. */
    public Breach withoutOurOutput() {
        return new Breach(txid, secret, revocationKey, delayedKey, toSelfDelay, paymentKey, toLocal, Optional.empty());
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "Breach[" + txid.reversed() + "]";
    }
}
