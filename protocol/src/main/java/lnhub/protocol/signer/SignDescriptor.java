package lnhub.protocol.signer;

import java.util.Optional;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.Sighashes;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * How one input of an API client's transaction is signed.
 *
 * @param doubleTweak a per-commitment secret, with which the key becomes a revocation key (BOLT 3)
 * @param singleTweak added to the key after that
 */
public record SignDescriptor(int inputIndex, int sighashType, Method method, Optional<Bytes32> doubleTweak,
        Optional<Bytes32> singleTweak) {
    public sealed interface Method {
    }

    /** @param script the witness script, or the output script of P2WPKH */
    public record WitnessV0(Bytes script, long amountSat) implements Method {
    }

    /** @param scriptRoot empty for an output without scripts (BIP 86) */
    public record TaprootKeySpend(Optional<Bytes32> scriptRoot) implements Method {
    }

    public record TaprootScriptSpend(Bytes script) implements Method {
    }

    /**
     * @return DER or a BIP 340 signature, without the sighash type
     * @throws IllegalArgumentException if it does not fit the transaction, or a tweak is out of range
     */
    Bytes sign(PrivateKey base, Sighashes transaction) {
        PrivateKey revocation = doubleTweak.map(secret -> KeyDerivation.revocationPrivateKey(base, secret))
                .orElse(base);
        PrivateKey key = singleTweak.map(tweak -> Secp256k1.add(revocation, tweak)).orElse(revocation);
        return switch (method) {
            case WitnessV0(Bytes script, long amountSat) -> DerSignature.withoutType(
                    Secp256k1.sign(transaction.witnessV0(inputIndex, sighashType, script, amountSat), key));
            case TaprootKeySpend(Optional<Bytes32> root) ->
                    schnorr(transaction, Optional.empty(), Taproot.outputKey(key, root));
            case TaprootScriptSpend(Bytes script) -> schnorr(transaction, Optional.of(script), key);
        };
    }

    private Bytes schnorr(Sighashes transaction, Optional<Bytes> leaf, PrivateKey key) {
        return Bytes.wrap(Secp256k1.signSchnorr(transaction.taproot(inputIndex, sighashType, leaf), key).unsafeArray());
    }
}
