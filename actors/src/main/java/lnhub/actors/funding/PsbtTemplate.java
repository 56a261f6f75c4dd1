package lnhub.actors.funding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.PsbtCalls.Fund;
import lnhub.actors.funding.PsbtCalls.Template;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.SpendingCost;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** What a program wants paid, and which coins of the wallet it takes. Amounts of outputs are what is paid. */
public final class PsbtTemplate {
    static final int NO_CHANGE = -1;
    /** As all transactions of the wallet: it can be replaced (BIP 125). */
    private static final int REPLACEABLE = -3;
    private static final int VERSION = 2;
    private static final int MAX_OUTPUTS = 1_000;

    private final Fund request;
    private final Psbt psbt;
    private final boolean begun;
    /** The output that gets what is left. */
    private final int change;

    /** @param coins that are added, or that the template names itself */
    record Plan(Psbt psbt, List<Unspent> coins, long feeSat, long changeSat, int change) {
    }

    private PsbtTemplate(Fund request, Psbt psbt, boolean begun, int change) {
        this.request = request;
        this.psbt = psbt;
        this.begun = begun;
        this.change = change;
    }

    /** @throws lnhub.actors.api.Refused saying what is wrong with it */
    static PsbtTemplate read(Fund request, Function<String, Bytes> scriptOf) {
        PsbtTemplate template = switch (request.template()) {
            case Template.Whole whole -> new PsbtTemplate(request, parse(whole.psbt()), false, NO_CHANGE);
            case Template.Contribution part -> new PsbtTemplate(request, parse(part.psbt()), false, NO_CHANGE);
            case Template.Payments payments ->
                    new PsbtTemplate(request, Psbt.of(transaction(payments, scriptOf)), false, NO_CHANGE);
            case Template.Begun begun -> new PsbtTemplate(request, parse(begun.psbt()), true, begun.change());
        };
        int outputs = template.psbt.transaction().outputs().size();
        Refusals.within("the number of outputs", outputs, 1, MAX_OUTPUTS);
        Refusals.within("the change's output", template.change, NO_CHANGE, outputs - 1);
        return template;
    }

    static Psbt parse(Bytes raw) {
        return Refusals.read("the PSBT", raw, Psbt::parse);
    }

    private static UnsignedTransaction transaction(Template.Payments payments, Function<String, Bytes> scriptOf) {
        return transaction(payments.inputs(), payments.amountsSat().entrySet().stream().map(payment ->
                new TransactionOutput(payment.getValue(),
                        Refusals.read("address", payment.getKey(), scriptOf))).toList());
    }

    private static UnsignedTransaction transaction(List<OutPoint> inputs, List<TransactionOutput> outputs) {
        return Refusals.read("the outputs", outputs, paid -> new UnsignedTransaction(VERSION,
                inputs.stream().map(input -> new UnsignedTransaction.Input(input, REPLACEABLE)).toList(), paid, 0));
    }

    /** A template with nothing but these. */
    public static Psbt paying(List<TransactionOutput> outputs) {
        return Psbt.of(transaction(List.of(), outputs));
    }

    /**
     * @param all  coins of the wallet
     * @param free those of them that may be taken
     * @throws lnhub.actors.api.Refused when they do not suffice, or the fee would take all that is moved
     */
    Plan plan(List<Wallet.Coin> all, List<Unspent> free) {
        IntPredicate wouldDo = perKw -> {
            try {
                return isWorthItsFee(plan(all, free, perKw));
            } catch (Refused refused) {
                return false;
            }
        };
        try {
            Plan plan = plan(all, free, request.feeratePerKw());
            if (isWorthItsFee(plan)) {
                return plan;
            }
        } catch (Refused refused) {
            long paidSat = psbt.transaction().outputSat();
            if (new SpendingCost(scriptLengths(), paidSat, request.feeratePerKw()).leastFeeSat() < paidSat
                    || !wouldDo.test(FeeRates.FLOOR_PER_KW)) {
                throw refused;
            }
        }
        throw Refusals.invalid(SpendingLimits.feeTakesAll(request.feeratePerKw(), wouldDo));
    }

    /** The change is moved too if an output of the template takes it, or if the template pays only for data. */
    private static boolean isWorthItsFee(Plan plan) {
        long paidSat = plan.psbt.transaction().outputSat();
        return plan.feeSat < paidSat + (plan.change != NO_CHANGE || paidSat == 0 ? plan.changeSat : 0);
    }

    private List<Integer> scriptLengths() {
        return psbt.transaction().outputs().stream().map(output -> output.scriptPubkey().length()).toList();
    }

    private Plan plan(List<Wallet.Coin> all, List<Unspent> free, int feeratePerKw) {
        Map<OutPoint, TransactionOutput> known = new HashMap<>();
        all.forEach(coin -> known.put(coin.output().outPoint(),
                new TransactionOutput(coin.output().amountSat(), coin.output().scriptPubkey())));
        List<UnsignedTransaction.Input> inputs = psbt.transaction().inputs();
        Psbt told = psbt;
        long givenSat = 0;
        long weight = 0;
        for (int i = 0; i < inputs.size(); i++) {
            TransactionOutput spent = spent(i, known);
            told = told.withSpent(i, spent);
            givenSat += spent.amountSat();
            weight += weight(i, spent.scriptPubkey());
        }
        long paidSat = psbt.transaction().outputSat();
        if (begun) {
            requireNotFree(free);
            return plan(told, free, new SpendingCost(scriptLengths(), paidSat, feeratePerKw,
                    new SpendingCost.Given(inputs.size(), weight, givenSat)));
        }
        SpendingCost exact = new SpendingCost(scriptLengths(), paidSat, feeratePerKw);
        SpendingCost cost = request.template() instanceof Template.Contribution ? exact.asP2wpkh() : exact;
        return inputs.isEmpty() ? plan(told, free, cost) : exactly(told, free, cost);
    }

    private TransactionOutput spent(int input, Map<OutPoint, TransactionOutput> known) {
        OutPoint outPoint = psbt.transaction().inputs().get(input).outPoint();
        return Optional.ofNullable(known.get(outPoint)).or(() -> psbt.spent(input)).orElseThrow(() ->
                Refusals.precondition("input " + input + " is no coin of the wallet, and what it spends is not said"));
    }

    /** Of what a signer will add nothing is known but the form of the output. */
    private static long weight(int input, Bytes script) {
        Refusals.check(Taproot.isScript(script) || script.length() == 22 && script.at(0) == 0, "what input " + input
                + " will weigh is not known: only those that spend P2WPKH and P2TR outputs can be completed");
        return SpendingLimits.inputWeight(script);
    }

    private boolean spends(Unspent coin) {
        return psbt.transaction().inputs().stream().anyMatch(input -> input.outPoint().equals(coin.outPoint()));
    }

    /** Or somebody else could get them meanwhile. */
    private void requireNotFree(List<Unspent> free) {
        free.stream().filter(this::spends).findFirst().ifPresent(coin -> {
            throw Refusals.precondition("coin " + coin.outPoint().txid().reversed() + ":" + coin.outPoint().index()
                    + " of the template must be leased first");
        });
    }

    private Plan exactly(Psbt told, List<Unspent> free, SpendingCost cost) {
        List<Unspent> named = free.stream().filter(this::spends).toList();
        List<UnsignedTransaction.Input> inputs = psbt.transaction().inputs();
        for (int i = 0; i < inputs.size(); i++) {
            OutPoint wanted = inputs.get(i).outPoint();
            if (named.stream().noneMatch(coin -> coin.outPoint().equals(wanted))) {
                throw Refusals.precondition("input " + i + " not found in list of non-locked UTXO");
            }
        }
        Refusals.check(named.size() == inputs.size(), "an input is there twice");
        cost.requireEnough(named);
        long feeSat = cost.feeWithChangeSat(named);
        return new Plan(told, named, feeSat, cost.leftSat(named) - feeSat, NO_CHANGE);
    }

    private Plan plan(Psbt told, List<Unspent> free, SpendingCost cost) {
        List<Unspent> chosen = cost.choose(free);
        long feeSat = change == NO_CHANGE ? cost.feeWithChangeSat(chosen) : cost.feeWithoutChangeSat(chosen);
        if (begun && request.maxFeeRatio() > 0
                && feeSat > request.maxFeeRatio() * psbt.transaction().outputSat()) {
            throw Refusals.precondition("a fee of " + feeSat + " sat is more than the part of what is paid that"
                    + " max_fee_ratio allows");
        }
        Psbt funded = told;
        for (Unspent coin : chosen) {
            funded = funded.spending(coin.outPoint(), REPLACEABLE,
                    new TransactionOutput(coin.amountSat(), coin.scriptPubkey()));
        }
        return new Plan(funded, chosen, feeSat, cost.leftSat(chosen) - feeSat, change);
    }

    /** @param script where the wallet gets what is left, if no output of the template does */
    static Psbt withChange(Plan plan, Optional<Bytes> script) {
        if (plan.changeSat == 0) {
            return plan.psbt;
        }
        return script.map(own -> plan.psbt.paying(new TransactionOutput(plan.changeSat, own))).orElseGet(() ->
                plan.psbt.paying(
                plan.change, plan.psbt.transaction().outputs().get(plan.change).amountSat() + plan.changeSat));
    }
}
