package lnhub.protocol.interactivetx;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;

/** What must hold once both sides have sent tx_complete (BOLT 2, "The tx_complete Message"). */
final class CompletedTransaction {
    /** Of inputs, and of outputs: the counts then take one byte each. */
    private static final int MAX_COUNT = 252;
    /** Of the peer's own, as in Eclair: a force close has to outbid the splice, or pay for it as its parent. */
    private static final int MAX_PEER_COUNT = 10;

    private CompletedTransaction() {
    }

    static void check(SharedTransaction transaction, TxTerms terms) {
        NegotiationFailure.check(transaction.inputsOf(Owner.REMOTE).size() <= MAX_PEER_COUNT,
                "a peer may add at most " + MAX_PEER_COUNT + " inputs");
        NegotiationFailure.check(transaction.outputsOf(Owner.REMOTE).size() <= MAX_PEER_COUNT,
                "a peer may add at most " + MAX_PEER_COUNT + " outputs");
        NegotiationFailure.check(transaction.inputs().size() <= MAX_COUNT, "more than " + MAX_COUNT + " inputs");
        NegotiationFailure.check(transaction.outputs().size() <= MAX_COUNT, "more than " + MAX_COUNT + " outputs");
        NegotiationFailure.check(transaction.inputsOf(Owner.SHARED).size() == 1, "the funding input is missing");
        NegotiationFailure.check(transaction.outputsOf(Owner.SHARED).equals(List.of(terms.sharedOutput())),
                "there must be exactly one funding output, of " + terms.sharedOutput().amountSat() + " sat");
        NegotiationFailure.check(Stream.of(Owner.values()).mapToLong(transaction::inputSat).sum()
                <= UnsignedTransaction.MAX_MONEY_SAT, "the inputs have more than all bitcoin");
        // With these counts and standard scripts the estimate stays far below the weight limit; see PeerWitnesses.
        checkFee(transaction, Owner.LOCAL, terms.localSat(), terms.initiator(), terms.feeratePerKw());
        checkFee(transaction, Owner.REMOTE, terms.remoteSat(), !terms.initiator(), terms.feeratePerKw());
    }

    private static void checkFee(SharedTransaction transaction, Owner side, long contributionSat, boolean initiator,
            int feeratePerKw) {
        long weight = initiator ? TxWeights.COMMON_FIELDS + TxWeights.LEAST_SHARED_INPUT + TxWeights.SHARED_OUTPUT : 0;
        for (SharedTransaction.Input input : transaction.inputsOf(side)) {
            weight += TxWeights.leastInput(input.spent().scriptPubkey());
        }
        for (TransactionOutput output : transaction.outputsOf(side)) {
            weight += UnsignedTransaction.outputWeight(output.scriptPubkey());
        }
        long paidSat = transaction.inputSat(side) - transaction.outputSat(side) - contributionSat;
        long owedSat = weight * feeratePerKw / 1000;
        NegotiationFailure.check(paidSat >= owedSat, "the " + (initiator ? "initiator" : "non-initiator")
                + " pays a fee of " + paidSat + " sat, and owes " + owedSat + " sat");
    }
}
