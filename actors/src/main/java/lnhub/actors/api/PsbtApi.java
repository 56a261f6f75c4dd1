package lnhub.actors.api;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Transactions that the wallet pays for and that a program finishes (BIP 174). Nothing here publishes anything.
 *
 */
public interface PsbtApi {
    /** Under which lnd, and its command line, lease coins when nobody gives a name. */
    Bytes32 USUAL_NAME = Bytes32.fromHex("ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98");
    int USUAL_LEASE_S = 600;
    /** Coins that are leased do not pay for closing channels: so not for long. */
    int LONGEST_LEASE_S = 3_600;

    /** Adds inputs and change, and leases the coins that it has added. They must be confirmed. */
    CompletionStage<Funded> fund(Fund request);

    /** Signs the inputs that spend coins of the wallet, but for those that are kept for a channel or for fees. */
    CompletionStage<Signed> sign(Bytes psbt);

    /** The same, and then makes the transaction that the network takes: all others must have signed. */
    CompletionStage<Finalised> finalise(Bytes psbt);

    /** @return until when, in seconds since 1970 */
    CompletionStage<Long> lease(Bytes32 name, OutPoint coin, long seconds);

    /** Refuses with FAILED_PRECONDITION when that name has not leased it. */
    CompletionStage<Void> endLease(Bytes32 name, OutPoint coin);

    CompletionStage<List<LeasedCoin>> leases();

    /** What is to be paid, and with what. */
    sealed interface Template {

        /** @param psbt its inputs, if it has any, are free coins of the wallet, and all that pay */
        record Whole(Bytes psbt) implements Template {
        }

        /** The same for our part of a splice, where peers want a taproot input to pay as much as a P2WPKH one. */
        record Contribution(Bytes psbt) implements Template {
        }

        /** The same. @param amountsSat by address */
        record Payments(List<OutPoint> inputs, Map<String, Long> amountsSat) implements Template {
        }

        /**
         * @param psbt   its inputs are others' or leased already; the wallet adds what they lack
         * @param change the output that gets what is left; -1: a new one
         */
        record Begun(Bytes psbt, int change) implements Template {
        }
    }

    /**
     * @param leastConfirmations of the coins that are added
     * @param maxFeeRatio        how much of what is paid the fee may be; 0: any. Only for {@link Template.Begun}
     * @param name               under which the coins are leased
     */
    record Fund(Template template, int feeratePerKw, int leastConfirmations, double maxFeeRatio, Bytes32 name,
            long leaseSeconds) {
    }

    /** @param change the output that has what is left; -1: nothing is. @param leased what was added */
    record Funded(Bytes psbt, int change, List<LeasedCoin> leased) {
    }

    /** @param inputs that were signed now */
    record Signed(Bytes psbt, List<Integer> inputs) {
    }

    record Finalised(Bytes psbt, Bytes transaction) {
    }

    /** @param untilS in seconds since 1970 */
    record LeasedCoin(Bytes32 name, OutPoint outPoint, long amountSat, Bytes scriptPubkey, long untilS) {
    }
}
