package lnhub.actors.api;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What an operator can do about single transactions on chain. */
public interface TransactionApi {
    /** In characters. */
    int MAX_LABEL = 500;

    /**
     * Hands a signed transaction to the network. Refuses with FAILED_PRECONDITION, and the reason, when that does not
     * take it; with DEADLINE_EXCEEDED when it is not known whether it has.
     *
     * @param label shown beside it, if it is one of the wallet; may be empty
     */
    CompletionStage<Void> publish(Bytes transaction, String label);

    /**
     * Writes something beside a transaction of the wallet. Refuses with NOT_FOUND, and with ALREADY_EXISTS when there
     * is a label that is not to be overwritten.
     */
    CompletionStage<Void> label(Bytes32 txid, String label, boolean overwrite);

    /** Pays several with one transaction, as {@code sendCoins} pays one. @return its id */
    CompletionStage<Bytes32> sendMany(SendMany request);

    /** The same for outputs whose scripts may have no address. @return the transaction, signed */
    CompletionStage<Bytes> sendOutputs(SendOutputs request);

    /**
     * Lets a transaction that is in no block yet confirm sooner: another one takes what it pays the wallet, pays that
     * to the wallet again, and a fee for both. Refuses with FAILED_PRECONDITION when that costs too much, or there is
     * no need.
     *
     * @return the id of the other one
     */
    CompletionStage<Bytes32> raiseFee(RaiseFee request);

    /**
     * Lets the commitment of a channel that was closed by force confirm sooner. The node does that by itself as its
     * deadlines come nearer; this is for who does not want to wait. A restart forgets it. Refuses with
     * FAILED_PRECONDITION when no such commitment waits.
     *
     * @param feeratePerKw in satoshi per 1000 weight units
     * @param mostSat      what it may cost
     */
    CompletionStage<Void> hastenClose(OutPoint channel, int feeratePerKw, long mostSat);

    /**
     * @param amountsSat         by address
     * @param feeratePerKw       in satoshi per 1000 weight units; empty: as the chain estimates
     * @param leastConfirmations of the coins that pay
     * @param requestId          the caller's name for this payment, so that repeating it finds the first; may be empty
     */
    record SendMany(Map<String, Long> amountsSat, OptionalInt feeratePerKw, int leastConfirmations, String requestId) {
    }

    /** The rest is as in {@link SendMany}. */
    record SendOutputs(List<TransactionOutput> outputs, OptionalInt feeratePerKw, int leastConfirmations) {
    }

    /**
     * @param coin         of the transaction, which pays the wallet; its change will do
     * @param feeratePerKw for both together; empty: as the chain estimates
     * @param blocks       within which they shall confirm, when no fee rate is given; empty: soon
     * @param mostSat      what it may cost; empty: half of the coin
     */
    record RaiseFee(OutPoint coin, OptionalInt feeratePerKw, OptionalInt blocks, OptionalLong mostSat) {
    }
}
