package lnhub.protocol.claims;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A transaction that takes claims: their inputs first, then the coins for the fee; the outputs of second stages at the
 * indexes of their inputs, then one output for the rest, or two. Immutable.
 */
public final class ClaimTransaction implements ClaimResult {
    /** What relays (BOLT 5, "Penalty Transactions Weight Calculation"). */
    public static final int MAX_STANDARD_WEIGHT = 400_000;
    /** What a replacement pays on top for its own relay (BIP 125, rule 4): 1 satoshi per virtual byte. */
    public static final long INCREMENTAL_FEERATE_PER_KW = 250;

    private final ClaimRequest request;
    private final UnsignedTransaction transaction;
    private final UnsignedTransaction.SighashCache sighashes;
    private final int weight;
    private final long feeSat;

    private ClaimTransaction(ClaimRequest request, List<TransactionOutput> outputs, int weight, long feeSat) {
        this.request = request;
        this.transaction = new UnsignedTransaction(request.claims().getFirst().version(), inputs(request), outputs,
                lockTime(request));
        this.sighashes = transaction.sighashAll();
        this.weight = weight;
        this.feeSat = feeSat;
    }

    private static List<UnsignedTransaction.Input> inputs(ClaimRequest request) {
        List<UnsignedTransaction.Input> inputs = new ArrayList<>();
        request.claims().forEach(claim ->
                inputs.add(new UnsignedTransaction.Input(claim.outPoint(), claim.sequence())));
        request.feeInputs().forEach(coin ->
                inputs.add(new UnsignedTransaction.Input(coin.outPoint(), Claim.REPLACEABLE)));
        return inputs;
    }

    /** A lock time that is too high holds for all the lower ones that scripts ask for (BIP 65). */
    private static int lockTime(ClaimRequest request) {
        return (int) request.claims().stream().mapToLong(Claim::lockTime).max().orElseThrow();
    }

    /**
     * Refused when the fee is above the budget, what remains is below the dust threshold of its script, or the weight
     * is above the standard. A rest too small for an output of its own next to second stages goes to the fee.
     */
    public static ClaimResult build(ClaimRequest request) {
        List<TransactionOutput> outputs = new ArrayList<>();
        request.claims().forEach(claim -> claim.secondStage().ifPresent(stage -> outputs.add(stage.output())));
        long availableSat = availableSat(request, outputs);
        if (request.isPresigned()) {
            return new ClaimTransaction(request, outputs, weight(request, outputs), availableSat);
        }
        List<TransactionOutput> withRest = new ArrayList<>(outputs);
        withRest.add(new TransactionOutput(0, request.scriptPubkey()));
        int weight = weight(request, withRest);
        long feeSat = requiredFeeSat(request, weight);
        long minimumSat = ShutdownScript.dustThresholdSat(request.scriptPubkey());
        if (availableSat - feeSat >= minimumSat) {
            withRest.set(outputs.size(), new TransactionOutput(availableSat - feeSat, request.scriptPubkey()));
            return checked(new ClaimTransaction(request, withRest, weight, feeSat));
        }
        int smaller = weight(request, outputs);
        if (!outputs.isEmpty() && availableSat >= requiredFeeSat(request, smaller)) {
            return checked(new ClaimTransaction(request, outputs, smaller, availableSat));
        }
        return new Refused("a fee of " + feeSat + " sat leaves " + (availableSat - feeSat)
                + " sat, the least that is relayed are " + minimumSat, minimumSat + feeSat - availableSat);
    }

    /**
     * With exactly this fee. Refused when that leaves change which is not relayed.
     *
     * @param changeOutputs into how many equal outputs the change is split
     */
    public static ClaimResult paying(List<Claim> claims, List<FeeInput> utxos, Bytes script, long feeSat,
            int changeOutputs) {
        ClaimRequest request = new ClaimRequest(claims, utxos, script, 0, feeSat, 0, Unconfirmed.NONE);
        List<TransactionOutput> outputs = new ArrayList<>();
        claims.forEach(claim -> claim.secondStage().ifPresent(stage -> outputs.add(stage.output())));
        long restSat = availableSat(request, outputs) - feeSat;
        long missingSat = changeOutputs * ShutdownScript.dustThresholdSat(script) - restSat;
        if (missingSat > 0) {
            return new Refused("a fee of " + feeSat + " sat leaves only " + restSat + " sat of change", missingSat);
        }
        for (int part = 0; part < changeOutputs; part++) {
            outputs.add(new TransactionOutput((restSat + part) / changeOutputs, script));
        }
        return checked(new ClaimTransaction(request, outputs, weight(request, outputs), feeSat));
    }

    private static ClaimResult checked(ClaimTransaction transaction) {
        Claim first = transaction.claims().getFirst();
        int maxWeight = maxWeight(first.version(), first.kind() == Claim.Kind.ANCHOR);
        if (transaction.weight > maxWeight) {
            return new Refused("a weight of " + transaction.weight + ", at most " + maxWeight + " are relayed", 0);
        }
        long budgetSat = transaction.request.budgetSat();
        return transaction.feeSat <= budgetSat
                ? transaction
                : new Refused("a fee of " + transaction.feeSat + " sat is above the budget of " + budgetSat + " sat",
                        transaction.feeSat - budgetSat);
    }

    /** The most that is relayed. @param child whether it spends an unconfirmed output */
    public static int maxWeight(int version, boolean child) {
        return version != Truc.VERSION ? MAX_STANDARD_WEIGHT : child ? Truc.MAX_CHILD_WEIGHT : Truc.MAX_WEIGHT;
    }

    private static long availableSat(ClaimRequest request, List<TransactionOutput> paired) {
        long sum = 0;
        for (Claim claim : request.claims()) {
            sum = Math.addExact(sum, claim.amountSat());
        }
        for (FeeInput coin : request.feeInputs()) {
            sum = Math.addExact(sum, coin.amountSat());
        }
        for (TransactionOutput output : paired) {
            sum -= output.amountSat();
        }
        return sum;
    }

    private static int weight(ClaimRequest request, List<TransactionOutput> outputs) {
        int inputs = request.claims().size() + request.feeInputs().size();
        int weight = UnsignedTransaction.overheadWeight(inputs, outputs.size());
        for (Claim claim : request.claims()) {
            weight += Claim.INPUT_WEIGHT + claim.witnessSize();
        }
        for (FeeInput coin : request.feeInputs()) {
            weight += coin.weight();
        }
        for (TransactionOutput output : outputs) {
            weight += UnsignedTransaction.outputWeight(output.scriptPubkey());
        }
        return weight;
    }

    /** For itself, and together with what is unconfirmed; at least the minimum. */
    private static long requiredFeeSat(ClaimRequest request, int weight) {
        Unconfirmed unconfirmed = request.unconfirmed();
        long own = feeSat(request.feeratePerKw(), weight);
        long together = feeSat(request.feeratePerKw(), weight + unconfirmed.weight()) - unconfirmed.feeSat();
        long minimum = request.minimumFeeSat() == 0
                ? 0
                : request.minimumFeeSat() + feeSat(INCREMENTAL_FEERATE_PER_KW, weight);
        // A commitment that pays more than this rate needs no help; its anchor still pays what relaying itself costs.
        long relay = feeSat(INCREMENTAL_FEERATE_PER_KW, weight);
        long wanted = unconfirmed.equals(Unconfirmed.NONE) ? own : Math.max(together, relay);
        return Math.max(wanted, minimum);
    }

    private static long feeSat(long feeratePerKw, long weight) {
        return (feeratePerKw * weight + 999) / 1000;
    }

    /** What a signature of a claim's input signs (SIGHASH_ALL). @param index into {@link #claims} */
    public Bytes32 sighash(int index) {
        Claim claim = request.claims().get(index);
        return sighashes.sighash(index, claim.scriptCode(), claim.amountSat());
    }

    /**
     * The transaction with the witnesses of all claims. Those of the wallet's coins are empty: the wallet adds them,
     * which changes neither the txid nor what the claims' signatures signed.
     */
    public Bytes signed(ClaimSigner signer) {
        List<List<Bytes>> witnesses = new ArrayList<>();
        for (int index = 0; index < request.claims().size(); index++) {
            Claim claim = request.claims().get(index);
            witnesses.add(!claim.needsSignature() ? List.of() : claim.witness().stack(Bytes.wrap(
                    DerSignature.encode(signer.signClaim(this, index), UnsignedTransaction.SIGHASH_ALL))));
        }
        request.feeInputs().forEach(coin -> witnesses.add(List.of()));
        return transaction.signed(witnesses);
    }

    /** In internal byte order; known before it is signed. */
    public Bytes32 txid() {
        return transaction.txid();
    }

    public List<Claim> claims() {
        return request.claims();
    }

    public List<TransactionOutput> outputs() {
        return transaction.outputs();
    }

    /** The height that nLockTime is. */
    public long lockTime() {
        return transaction.lockTime();
    }

    /** With signatures of the greatest length; the signed transaction weighs at most this. */
    public int weight() {
        return weight;
    }

    public long feeSat() {
        return feeSat;
    }

    /** The first block that may contain the transaction. */
    public long fromHeight() {
        return request.claims().stream().mapToLong(Claim::fromHeight).max().orElseThrow();
    }

    /** The first block in which somebody else can take one of the outputs. */
    public long deadline() {
        return request.claims().stream().mapToLong(Claim::deadline).min().orElseThrow();
    }

    public UnsignedTransaction unsigned() {
        return transaction;
    }
}
