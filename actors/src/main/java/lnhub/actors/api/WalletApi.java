package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What an operator can see of the node's money on chain. */
public interface WalletApi {
    int MAX_TRANSACTIONS = 10_000;

    /** Those that are promised to nothing. */
    CompletionStage<List<Coin>> unspent();

    /** For a transaction that shall confirm within so many blocks. */
    FeeEstimate feeWithin(int blocks);

    /** Whether the chain has none at the moment: what {@link #feeWithin} says is of another time then. */
    boolean lacksEstimates();

    /**
     * Transactions that paid the wallet or were paid by it, the oldest first and what is in no block last. Refuses with
     * FAILED_PRECONDITION when the wallet is bitcoind's, which has a list of its own.
     */
    CompletionStage<List<Transaction>> transactions(Span span);

    /** One of them. Refuses with NOT_FOUND if the wallet has none with that id. */
    CompletionStage<Transaction> find(Bytes32 txid);

    /** A new address of the wallet for a taproot output (BIP 86). */
    CompletionStage<String> newTaprootAddress();

    /** The latest that the API has handed out, and each that has a UTXO. */
    CompletionStage<List<Address>> addresses();

    /** @param internal whether it has change, or what a channel has paid */
    record Address(String address, boolean taproot, boolean internal, long balanceSat) {
    }

    /** How many of them there are, claims or not. The arguments are those of a {@link Span}. */
    CompletionStage<Long> count(int from, int to, boolean unconfirmed);

    /**
     * What it would cost to pay these now, in one transaction that confirms within so many blocks. Nothing is reserved.
     *
     * @param amountsSat         by address
     * @param leastConfirmations of the coins that pay
     */
    CompletionStage<Cost> costOf(Map<String, Long> amountsSat, int blocks, int leastConfirmations);

    /** @param perKw as in {@link FeeEstimate} */
    record Cost(long feeSat, int perKw, List<OutPoint> coins) {
    }

    record Coin(OutPoint outPoint, long amountSat, Bytes scriptPubkey, String address, int confirmations) {
    }

    /** Both in satoshi per 1000 weight units. @param leastPerKw below it nothing is relayed */
    record FeeEstimate(int perKw, int leastPerKw) {
    }

    /**
     * @param from        height, inclusive
     * @param to          the same
     * @param unconfirmed whether those that are in no block are wanted, too
     * @param claims      whether only those are wanted that took what channels had left on chain
     * @param offset      how many to skip
     * @param limit       1 to {@link #MAX_TRANSACTIONS}
     */
    record Span(int from, int to, boolean unconfirmed, boolean claims, long offset, int limit) {
    }

    /**
     * @param height    of its block, 0 while it is in none
     * @param amountSat by how much the wallet's balance changed, its fee included
     * @param feeSat    when the wallet has paid it or it is a sweep, else 0
     * @param raw       empty when it is larger than 1 MB; then its inputs and outputs are not told either
     * @param label     what an operator has written beside it; may be empty
     */
    record Transaction(Bytes32 txid, int height, int confirmations, Optional<Bytes32> blockHash, Instant time,
            long amountSat, long feeSat, List<Input> inputs, List<Output> outputs, Bytes raw, String label) {
    }

    /** @param ours whether it was a coin of the wallet */
    record Input(OutPoint outPoint, boolean ours) {
    }

    /** @param address if its script has one @param ours whether it pays the wallet */
    record Output(long amountSat, Bytes scriptPubkey, Optional<String> address, boolean ours) {
    }
}
