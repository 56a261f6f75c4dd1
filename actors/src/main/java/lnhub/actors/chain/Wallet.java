package lnhub.actors.chain;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.AddressSignature;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The hub's own money on chain. Fee rates are in satoshi per 1000 weight units and at least
 * {@link FeeRates#FLOOR_PER_KW}; a stage fails with {@link InsufficientFunds} when the coins do not suffice, with
 * {@link IllegalArgumentException} when an argument cannot be used, with {@link ChainException} when the chain does
 * not answer, and with {@link SignerFailure} when a signer refuses or is away.
 */
public interface Wallet extends AutoCloseable {
    /** The request of a payment that nobody will ask for again. */
    Bytes32 UNNAMED = Bytes32.ZEROES;
    /**
     * The end of the lease of a UTXO that a signed splice spends: the last second of the year 9999. It is ended when no
     * candidate can use the UTXO. Claims get such a UTXO when the wallet has nothing else for them.
     */
    long UNTIL_SPLICED = 253_402_300_799L;
    /** The end of a client's lease that lasts until it is released, or the UTXO is spent. Claims never get it. */
    long NO_EXPIRY = UNTIL_SPLICED - 1;

    /** A fresh address to be paid at; never one that was handed out before. */
    CompletionStage<String> newAddress();

    /** The same for a taproot output (BIP 86). */
    CompletionStage<String> newTaprootAddress();

    /**
     * An address for a channel's closing output. What is paid there is found again from the wallet's backup alone,
     * however many channels there are.
     */
    CompletionStage<String> closingAddress();

    /** Its script (BOLT 2, "Closing Initiation: shutdown"). */
    default CompletionStage<Bytes> closingScript() {
        return closingAddress().thenApply(this::scriptOf);
    }

    /** The output script of an address. @throws IllegalArgumentException when it is no address of this network */
    Bytes scriptOf(String address);

    CompletionStage<Balance> balance();

    CompletionStage<List<Coin>> utxos();

    /**
     * Makes and signs a transaction that pays {@code amountSat} to {@code scriptPubkey} from confirmed coins, and locks
     * these, over restarts too, until it confirms or is released. It is not published: that is the caller's, once the
     * peer has signed for the first commitment (BOLT 2, "The funding_signed Message").
     *
     * @param coins when one that is chosen cannot pay, it fails with an {@link IllegalArgumentException} that says why
     */
    CompletionStage<FundedTransaction> fund(Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice coins);

    /** The same, from whatever coins the wallet chooses. */
    default CompletionStage<FundedTransaction> fund(Bytes scriptPubkey, long amountSat, int feeratePerKw) {
        return fund(scriptPubkey, amountSat, feeratePerKw, CoinChoice.ANY);
    }

    /**
     * Whether {@link #fund} leaves its transaction unsigned: a validating signer signs a channel's funding only after
     * the peer has signed our first commitment. Unless it is only a template, the caller passes it to {@link #keep}
     * before the peer hears of it, and to {@link #signFeeInputs} to publish it. All inputs are segwit, so the txid
     * stays.
     */
    default boolean signsAtPublication() {
        return false;
    }

    /**
     * Gives back the coins of a funded transaction that no channel will publish, nor does the wallet any more. Not
     * while the mempool or a block has it: its channel could lose its funding to a double spend. An unknown txid is
     * ignored.
     */
    CompletionStage<Void> release(Bytes32 txid);

    /**
     * A funded transaction may be published now, and the mempool has no room for it. From now on it counts as
     * published: its change is unconfirmed. To publish it again stays the
     * caller's. An unknown txid is ignored.
     */
    CompletionStage<Void> adopt(Bytes32 txid);

    /**
     * The funded transactions whose coins are locked and which nobody has seen published. After a restart, whoever
     * asked for them releases those it knows nothing of: it stopped between asking and recording.
     */
    CompletionStage<List<FundedTransaction>> unseen();

    /**
     * Pays. The answer comes once the wallet keeps the payment, over restarts too: if the chain does not answer then,
     * it is published again until a block has it.
     *
     * @param request a {@link PaymentName}. Whoever does not know what became of it asks again with the same: then it
     *                answers as {@link #sent} does, whatever else is asked for now
     * @param coins   as for {@link #fund}
     */
    CompletionStage<FundedTransaction> send(
            Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice coins);

    /** The same, from whatever coins the wallet chooses. */
    default CompletionStage<FundedTransaction> send(
            Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw) {
        return send(request, scriptPubkey, amountSat, feeratePerKw, CoinChoice.ANY);
    }

    /**
     * What {@link #send} or {@link #pay} has paid for that request, without its bytes. Fails with
     * {@link IllegalArgumentException} when its id was used for another payment, and says for which; and when
     * another transaction has spent one of its coins for good.
     */
    CompletionStage<Optional<FundedTransaction>> sent(Bytes32 request, Bytes scriptPubkey);

    /**
     * Hands the sweeper a channel's claims that the wallet must pay for (BOLT 3: HTLC transactions and commitments with
     * anchors). A channel repeats this with each look; a list that is not repeated for two minutes is forgotten.
     *
     * @return what this channel is to publish. Its UTXOs are kept from payments, and may be the fee reserve
     */
    CompletionStage<List<SweepOrder>> sweep(ChannelSweeps sweeps);

    /**
     * Signs the inputs that have no witness yet and spend coins of the wallet, with SIGHASH_ALL; so all else in the
     * transaction must be what it will be. Inputs with a witness, and the txid, stay as they are. Fails with
     * {@link IllegalArgumentException} when an input without a witness is not ours or the bytes are no transaction; and
     * when one of ours is taproot, and neither the chain nor {@code parent} has the output of another input.
     *
     * @param parent an unconfirmed transaction whose outputs to the wallet count as its coins, though nobody has it.
     *     An input that spends its {@link PayToAnchor} keeps its empty witness
     */
    CompletionStage<Bytes> signFeeInputs(Bytes transaction, Optional<Bytes> parent);

    /**
     * Keeps coins that are confirmed and free out of everything else, over restarts too, until some moment. Asked again
     * by the same name, that is when they are free.
     *
     * @param name   of whoever will spend them
     * @param untilS in seconds since 1970
     * @return those that are not free; then nothing has changed
     */
    CompletionStage<List<OutPoint>> lease(Bytes32 name, List<OutPoint> coins, long untilS);

    /** They are free again at once. What that name has not leased is ignored. */
    CompletionStage<Void> endLease(Bytes32 name, List<OutPoint> coins);

    CompletionStage<List<Lease>> leases();

    /**
     * The coins of a transaction are locked for it from now on, as if {@link #fund} had made it: until it
     * confirms or is released. Fails with {@link IllegalArgumentException} when that name has not leased all of them.
     * For an unsigned funding the signer sets aside what it will cost; if it does not, the coins are released.
     */
    CompletionStage<Void> keep(Bytes32 name, FundedTransaction transaction);

    /**
     * The same, and it is published until a block has it, as what {@link #send} has made. Fails with {@link
     * IllegalArgumentException}, and nothing is paid, also when the network refuses it.
     *
     * @param name of the lease, and of the request: once something is paid for it, which {@link #sent} finds, no
     *             other transaction is
     */
    CompletionStage<Void> pay(Bytes32 name, FundedTransaction transaction);

    /**
     * From now on {@link #fund} and {@link #send} leave at least so much of the coins that are confirmed and free; what
     * would leave less fails with {@link InsufficientFunds}. The change of that one transaction counts as left, though
     * it must confirm first, or a wallet with one large coin could never use it. Coins that are kept for fees already
     * do not count. Only {@link #sweep} goes below it.
     *
     * @param sat asked each time, since it grows with the channels, of which a wallet knows nothing; must not block
     */
    void feeReserve(LongSupplier sat);

    /**
     * Stops publishing a transaction that neither a block nor the mempool has, frees its inputs, and takes it and its
     * descendants off the list. Its request id stays used, since anybody who has it can still publish it. Refused for
     * the funding of a channel.
     */
    default CompletionStage<Void> remove(Bytes32 txid) {
        return CompletableFuture.failedFuture(new IllegalArgumentException("only the seed's wallet removes"
                + " transactions, and hub.chain.wallet is bitcoind"));
    }

    /** An {@link AddressSignature} by the key of one of the wallet's scripts. */
    default CompletionStage<Bytes> signMessage(Bytes scriptPubkey, Bytes message) {
        return CompletableFuture.failedFuture(new IllegalArgumentException("only the seed's wallet signs messages, and"
                + " hub.chain.wallet is bitcoind"));
    }

    /** Empty unless the wallet had to scan the chain from its birth when it was opened. Does not wait for the scan. */
    default CompletionStage<Optional<Recovery>> recovery() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    void close();

    /**
     * Satoshis. The first three together are all the wallet's coins.
     *
     * @param confirmedSat   spendable now
     * @param unconfirmedSat in the mempool only, or a block reward that is not mature
     * @param lockedSat      confirmed, but promised to a funded transaction that has not been seen yet, or to fees
     * @param feeReserveSat  of {@code confirmedSat}, what is kept for the fees of claims; more when that is less
     */
    record Balance(long confirmedSat, long unconfirmedSat, long lockedSat, long feeReserveSat) {
    }

    /** @param height of the last block that was scanned */
    record Recovery(int fromHeight, int height, boolean finished) {
    }

    /** One of our unspent outputs. @param locked whether it is promised to something */
    record Coin(Unspent output, String address, boolean locked) {
    }

    /** @param untilS in seconds since 1970 */
    record Lease(Bytes32 name, OutPoint coin, long untilS) {
    }

    /**
     * A transaction of ours: signed, but for a funding that the wallet {@link #signsAtPublication}.
     *
     * @param txid        in internal byte order
     * @param outputIndex of the output that was asked for; the other one, if any, is our change
     */
    record FundedTransaction(Bytes signedTx, Bytes32 txid, int outputIndex, long feeSat) {
        public FundedTransaction signed(Bytes withWitnesses) {
            return new FundedTransaction(withWitnesses, txid, outputIndex, feeSat);
        }

        /** Of the output that was asked for. */
        public Bytes script() {
            return ChainTransaction.parse(signedTx).outputs().get(outputIndex).scriptPubkey();
        }
    }
}
