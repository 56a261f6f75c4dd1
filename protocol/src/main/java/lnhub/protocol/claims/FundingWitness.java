package lnhub.protocol.claims;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.units.Bytes;

/**
 * Whether a transaction spends the 2-of-2 that was agreed on (BOLT 3). Whoever funds a channel may name any output, and
 * in a block any witness spends one whose version has no rules yet (BIP 141): only our signature cannot be made up.
 */
public final class FundingWitness {
    /** An empty one, two signatures in the order of their keys, and the script. */
    private static final int ITEMS = 4;
    /** With its hash type (BIP 66). */
    private static final int LONGEST_SIGNATURE = 73;

    private FundingWitness() {
    }

    /** Every close that we sign has one input, and is signed as a whole. */
    public static boolean hasOurSignature(ChainTransaction spend, PublicKey ours, PublicKey theirs, long capacitySat) {
        return spend.inputs().size() == 1 && hasOurSignature(spend, 0, ours, theirs, capacitySat);
    }

    /** The same of one input of any transaction, such as a splice. */
    public static boolean hasOurSignature(ChainTransaction spend, int input, PublicKey ours, PublicKey theirs,
            long capacitySat) {
        List<Bytes> witness = spend.inputs().get(input).witness();
        Bytes script = FundingScript.witnessScript(ours, theirs);
        if (witness.size() != ITEMS
                || !witness.getLast().equals(script)
                || !witness.stream().allMatch(item -> item.length() <= LONGEST_SIGNATURE)) {
            return false;
        }
        // A miner may take the other s.
        return DerSignature.decode(witness.get(ours.compareTo(theirs) <= 0 ? 1 : 2)).filter(signature ->
                Secp256k1.verify(spend.unsigned().sighashAll().sighash(input, script, capacitySat),
                        signature.withLowS(), ours)).isPresent();
    }

    /** The peer's funding key, if this input spends a 2-of-2 of our key and another. */
    public static Optional<PublicKey> peerKey(ChainTransaction.Input input, PublicKey ours) {
        List<Bytes> witness = input.witness();
        return witness.size() != ITEMS ? Optional.empty() : FundingScript.otherKey(witness.getLast(), ours);
    }
}
