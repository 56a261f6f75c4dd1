package lnhub.protocol.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The transaction of a mutual close (BOLT 3, "Closing Transaction" and "Legacy Closing Transaction"). */
public final class ClosingTransaction {
    /** A transaction with one input and no outputs, and the witness of two signatures of 73 bytes. */
    private static final int WEIGHT_WITHOUT_OUTPUTS = 4 * (4 + 1 + 41 + 1 + 4) + 224;
    /** So much less than expected the two signatures can weigh; some implementations count on it. */
    private static final int SHORTER_SIGNATURES = 4;
    private static final int SEQUENCE_FINAL = 0xFFFFFFFF;
    private static final int SEQUENCE_REPLACEABLE = 0xFFFFFFFD;
    /** In a signed transaction: after version, segwit marker, number of inputs, outpoint and the empty script. */
    private static final int SEQUENCE_OFFSET = 4 + 2 + 1 + 36 + 1;
    private static final Bytes REPLACEABLE = Bytes.fromHex("fdffffff");
    private static final Bytes NO_LOCK_TIME = Bytes.fromHex("00000000");

    private final PublicKey localFundingKey;
    private final PublicKey remoteFundingKey;
    private final long capacitySat;
    private final Optional<TransactionOutput> localOutput;
    private final Optional<TransactionOutput> remoteOutput;
    private final List<TransactionOutput> outputs;
    private final UnsignedTransaction transaction;

    private ClosingTransaction(OutPoint funding, long capacitySat, PublicKey localFundingKey,
            PublicKey remoteFundingKey, Optional<TransactionOutput> local, Optional<TransactionOutput> remote,
            int sequence, int lockTime) {
        this.localFundingKey = localFundingKey;
        this.remoteFundingKey = remoteFundingKey;
        this.capacitySat = capacitySat;
        this.localOutput = local;
        this.remoteOutput = remote;
        List<TransactionOutput> sorted = new ArrayList<>(2);
        local.ifPresent(sorted::add);
        remote.ifPresent(sorted::add);
        if (sorted.isEmpty()) {
            throw new IllegalArgumentException("all outputs of the closing transaction are below the dust limit");
        }
        sorted.sort(null);
        this.outputs = List.copyOf(sorted);
        this.transaction = new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION, funding, sequence, outputs,
                lockTime);
    }

    /**
     * The transaction of closing_complete and closing_sig.
     *
     * @throws IllegalArgumentException when it has no output
     */
    public static ClosingTransaction simple(OutPoint funding, long capacitySat, PublicKey localFundingKey,
            PublicKey remoteFundingKey, Optional<TransactionOutput> local, Optional<TransactionOutput> remote,
            long lockTime) {
        return new ClosingTransaction(funding, capacitySat, localFundingKey, remoteFundingKey, local, remote,
                SEQUENCE_REPLACEABLE, (int) lockTime);
    }

    /**
     * Whether a signed spend of a funding output has the sequence of a simple close or the lock time of a legacy one.
     * No commitment has either. Nothing is parsed, so that applying an event cannot fail.
     */
    public static boolean isMutualClose(Bytes signed) {
        return isSimpleClose(signed) || signed.length() > NO_LOCK_TIME.length()
                && signed.slice(signed.length() - NO_LOCK_TIME.length(), signed.length()).equals(NO_LOCK_TIME);
    }

    /** Whether a signed spend of a funding output has the sequence of a simple close. */
    public static boolean isSimpleClose(Bytes signed) {
        int end = SEQUENCE_OFFSET + REPLACEABLE.length();
        return signed.length() > end && signed.slice(SEQUENCE_OFFSET, end).equals(REPLACEABLE);
    }

    /**
     * The transaction of closing_signed.
     *
     * @param localSat the local balance, rounded down, before the fee
     * @param remoteSat the remote balance, rounded down, before the fee
     * @param feeSat the fee_satoshis proposed, paid by the funder
     * @param dustLimitSat the dust_limit_satoshis of the side that signs; outputs below it are removed
     * @throws IllegalArgumentException when the balances are more than the capacity, the funder cannot pay the fee, or
     *         no output is left
     */
    public static ClosingTransaction build(
            OutPoint funding, long capacitySat, PublicKey localFundingKey, PublicKey remoteFundingKey,
            boolean localIsFunder, Bytes localScript, Bytes remoteScript, long localSat, long remoteSat,
            long feeSat, long dustLimitSat) {
        if (localSat < 0 || remoteSat < 0 || localSat > capacitySat || remoteSat > capacitySat - localSat) {
            throw new IllegalArgumentException("balances of " + localSat + " and " + remoteSat
                    + " sat in a channel of " + capacitySat + " sat");
        }
        long funderSat = localIsFunder ? localSat : remoteSat;
        if (feeSat < 0 || feeSat > funderSat) {
            throw new IllegalArgumentException(
                    "fee_satoshis " + feeSat + ", the funder has " + funderSat + " sat to pay it");
        }
        return new ClosingTransaction(funding, capacitySat, localFundingKey, remoteFundingKey,
                output(localSat - (localIsFunder ? feeSat : 0), localScript, dustLimitSat),
                output(remoteSat - (localIsFunder ? 0 : feeSat), remoteScript, dustLimitSat), SEQUENCE_FINAL, 0);
    }

    private static Optional<TransactionOutput> output(long amountSat, Bytes script, long dustLimitSat) {
        return amountSat > 0 && amountSat >= dustLimitSat
                ? Optional.of(new TransactionOutput(amountSat, script))
                : Optional.empty();
    }

    /**
     * The legacy variant in which the remote side gives up its own output, which it may (BOLT 3), and which a
     * signature it sends may therefore be for. Empty when it is the only output, or there is none.
     */
    public Optional<ClosingTransaction> withoutRemoteOutput() {
        return remoteOutput.isEmpty() || localOutput.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClosingTransaction(transaction.inputs().getFirst().outPoint(), capacitySat,
                        localFundingKey, remoteFundingKey, localOutput, Optional.empty(), SEQUENCE_FINAL, 0));
    }

    /**
     * Whether every output reaches the dust threshold of its script. If not, no mempool takes the transaction and the
     * channel must be failed (BOLT 2, "Legacy Closing Negotiation").
     */
    public boolean isRelayable() {
        return outputs.stream()
                .allMatch(output -> output.amountSat() >= ShutdownScript.dustThresholdSat(output.scriptPubkey()));
    }

    /** In order. */
    public List<TransactionOutput> outputs() {
        return outputs;
    }

    /** In internal byte order. */
    public Bytes32 txid() {
        return transaction.txid();
    }

    /** What both sides sign (SIGHASH_ALL). */
    public Bytes32 sighash() {
        return transaction.sighash(0, FundingScript.witnessScript(localFundingKey, remoteFundingKey),
                capacitySat, UnsignedTransaction.SIGHASH_ALL);
    }

    public Bytes unsignedTransaction() {
        return transaction.encode();
    }

    /** The transaction as either side can broadcast it; the signatures are not checked. */
    public Bytes signed(Signature local, Signature remote) {
        return transaction.signed(List.of(FundingScript.witness(localFundingKey, local, remoteFundingKey, remote)));
    }

    /** What it pays in all: fee_satoshis, what is below the dust limit, and what was rounded off. */
    public long feeSat() {
        return capacitySat - outputs.stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    /** The expected weight, from which a fee is estimated; signatures count 73 bytes each. */
    public int weight() {
        return weight(outputs.stream().map(TransactionOutput::scriptPubkey).toArray(Bytes[]::new));
    }

    /** The expected weight with outputs to these scripts. */
    public static int weight(Bytes... outputScripts) {
        int weight = WEIGHT_WITHOUT_OUTPUTS;
        for (Bytes script : outputScripts) {
            weight += 4 * (9 + script.length());
        }
        return weight;
    }

    /** Whether it pays this rate, in satoshi per 1,000 weight units, as whoever pays it may have rounded. */
    public boolean pays(int feeratePerKw) {
        return feeSat() >= (long) feeratePerKw * (weight() - SHORTER_SIGNATURES) / 1000;
    }

    public UnsignedTransaction transaction() {
        return transaction;
    }

    public FundingOutput funding() {
        return new FundingOutput(transaction.inputs().getFirst().outPoint(), capacitySat, localFundingKey,
                remoteFundingKey);
    }
}
