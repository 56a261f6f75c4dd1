package lnhub.protocol.interactivetx;

import java.util.List;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Checks the witnesses in the peer's tx_signatures (BOLT 2, "The tx_signatures Message"). No script is run. */
public final class PeerWitnesses {
    private static final int P2WPKH_SIZE = 22;
    /** Bitcoin Core's policy for P2WSH. */
    private static final int MAX_ITEMS = 100;
    private static final int MAX_ITEM_BYTES = 80;
    private static final int MAX_SCRIPT_BYTES = 3_600;
    /** A Schnorr signature with its sighash type; without one it signs all (BIP 341). */
    private static final int SCHNORR_WITH_TYPE = 65;
    private static final byte ANNEX = 0x50;

    private PeerWitnesses() {
    }

    /** @throws NegotiationFailure saying what is wrong with them */
    public static void check(SharedTransaction transaction, List<Bytes> witnesses) {
        List<SharedTransaction.Input> inputs = transaction.inputsOf(Owner.REMOTE);
        NegotiationFailure.check(witnesses.size() == inputs.size(),
                "expected " + inputs.size() + " witnesses, got " + witnesses.size());
        long weight = 4L * transaction.unsigned().encode().length() + TxWeights.LONGEST_SHARED_INPUT
                + (long) TxWeights.walletInput() * transaction.inputsOf(Owner.LOCAL).size();
        for (int i = 0; i < inputs.size(); i++) {
            check(inputs.get(i).spent().scriptPubkey(), stack(witnesses.get(i)));
            weight += witnesses.get(i).length();
        }
        NegotiationFailure.check(weight <= TxWeights.MAX_STANDARD, "the transaction is too heavy to be relayed");
    }

    /** Read as the witness of a transaction with one input, so that there is one parser of witnesses. */
    private static List<Bytes> stack(Bytes witness) {
        UnsignedTransaction carrier = new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION,
                List.of(new UnsignedTransaction.Input(new OutPoint(Bytes32.ZEROES, 0), 0)), List.of(), 0);
        try {
            return List.copyOf(ChainTransaction.parse(carrier.signed(List.of(Bytes.EMPTY), List.of(witness))).inputs()
                    .getFirst().witness());
        } catch (IllegalArgumentException malformed) {
            throw new NegotiationFailure("a witness is malformed");
        }
    }

    private static void check(Bytes script, List<Bytes> stack) {
        NegotiationFailure.check(!stack.isEmpty(), "a witness is empty");
        boolean version0 = script.at(0) == 0;
        NegotiationFailure.check(version0 ? isStandardV0(script, stack) : !hasAnnex(stack),
                "a witness is not standard");
        // The last item of a script path is its control block, which may have the length of a signature.
        for (Bytes item : version0 || stack.size() == 1 ? stack : stack.subList(0, stack.size() - 1)) {
            boolean isSignature = version0 ? DerSignature.decode(item).isPresent() : item.length() == SCHNORR_WITH_TYPE;
            NegotiationFailure.check(!isSignature || item.at(item.length() - 1) == UnsignedTransaction.SIGHASH_ALL,
                    "a signature does not use SIGHASH_ALL");
        }
    }

    private static boolean isStandardV0(Bytes script, List<Bytes> stack) {
        List<Bytes> arguments = stack.subList(0, stack.size() - 1);
        return (script.length() == P2WPKH_SIZE ? arguments.size() == 1 : arguments.size() <= MAX_ITEMS)
                && arguments.stream().allMatch(item -> item.length() <= MAX_ITEM_BYTES)
                && stack.getLast().length() <= MAX_SCRIPT_BYTES;
    }

    private static boolean hasAnnex(List<Bytes> stack) {
        return stack.size() > 1 && !stack.getLast().isEmpty() && stack.getLast().at(0) == ANNEX;
    }
}
