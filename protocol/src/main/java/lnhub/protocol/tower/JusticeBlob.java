package lnhub.protocol.tower;

import java.util.Optional;
import lnhub.protocol.claims.ClaimSigner;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.crypto.XChaCha20Poly1305;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.WireWriter;

/**
 * What a tower keeps of one revoked state. It can read that only once it sees the commitment in a block.
 *
 * @param hint by which it recognises the commitment's txid
 * @param encrypted a nonce, then keys and signatures of the justice transaction under a key that follows from the txid
 */
public record JusticeBlob(Bytes hint, Bytes encrypted) {
    /** lnd's blob type of anchor channels without a reward. */
    public static final int TYPE = 6;
    public static final int HINT_SIZE = 16;

    private static final int PLAINTEXT_SIZE = 274;
    private static final int MAX_SCRIPT = 42;

    /**
     * Empty when the fee would leave dust.
     *
     * @param sweepScript P2WPKH, P2WSH or P2TR
     * @param nonce {@value XChaCha20Poly1305#NONCE_SIZE} random bytes
     */
    public static Optional<JusticeBlob> of(Breach breach, Bytes sweepScript, long feeratePerKw, ClaimSigner signer,
            Bytes nonce) {
        return JusticeTransaction.of(breach, sweepScript, feeratePerKw).map(justice -> {
            WireWriter plain = new WireWriter(PLAINTEXT_SIZE).u8(sweepScript.length()).bytes(sweepScript)
                    .zeroes(MAX_SCRIPT - sweepScript.length()).bytes(breach.revocationKey()).bytes(breach.delayedKey())
                    .u32(breach.toSelfDelay()).bytes(signature(justice, breach.toLocal(), signer));
            breach.toRemote().ifPresent(ours ->
                    plain.bytes(breach.paymentKey()).bytes(signature(justice, ours, signer)));
            byte[] txid = breach.txid().unsafeArray();
            Bytes sealed = XChaCha20Poly1305.seal(Hashes.sha256(txid, txid), nonce,
                    plain.zeroes(PLAINTEXT_SIZE - plain.size()).toBytes());
            return new JusticeBlob(hintOf(breach.txid()),
                    new WireWriter(nonce.length() + sealed.length()).bytes(nonce).bytes(sealed).toBytes());
        });
    }

    /** @param txid in internal byte order */
    public static Bytes hintOf(Bytes32 txid) {
        return Hashes.sha256(txid.unsafeArray()).toBytes().slice(0, HINT_SIZE);
    }

    private static Signature signature(ClaimTransaction justice, Breach.Output output, ClaimSigner signer) {
        return signer.signClaim(justice, justice.claims().getFirst().outPoint().index() == output.index() ? 0 : 1);
    }
}
