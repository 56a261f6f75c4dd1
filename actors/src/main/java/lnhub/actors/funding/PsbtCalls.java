package lnhub.actors.funding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Funds PSBTs (BIP 174) with the wallet's UTXOs, leases those, and signs. Nothing here publishes anything. */
public final class PsbtCalls {
    public static final int USUAL_LEASE_S = 600;
    /** A leased UTXO does not pay for force closes, so a lease is short. */
    private static final int LONGEST_LEASE_S = 3_600;
    /** Half of what the wallet can lease: payments, batches and splices need leases too. */
    private static final int MAX_UNEXPIRING = 1_000;
    /** Each time somebody else has got one of the coins first. */
    private static final int MOST_ATTEMPTS = 20;

    private final ApiServices services;
    /** Done when the last request to pay has its coins. */
    private final AtomicReference<CompletableFuture<Void>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    /** What is to be paid, and with what. */
    public sealed interface Template {

        /** @param psbt its inputs, if it has any, are free UTXOs of the wallet, and all that pay */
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
     * @param leastConfirmations of the UTXOs that are added
     * @param maxFeeRatio        how much of what is paid the fee may be; 0: any. Only for {@link Template.Begun}
     * @param name               under which the UTXOs are leased
     */
    public record Fund(Template template, int feeratePerKw, int leastConfirmations, double maxFeeRatio,
            Bytes32 name, long leaseSeconds) {
    }

    /** @param change the index of the change output, or -1. @param leased the inputs that were added */
    public record Funded(Bytes psbt, int change, List<Leased> leased) {
        public List<OutPoint> outPoints() {
            return leased.stream().map(each -> each.utxo.outPoint()).toList();
        }

        public long leasedSat() {
            return leased.stream().mapToLong(each -> each.utxo.amountSat()).sum();
        }
    }

    public record Leased(Wallet.Lease lease, Unspent utxo) {
    }

    /** @param inputs those that were signed now */
    public record Signed(Psbt psbt, List<Integer> inputs) {
    }

    public record Finalized(Bytes psbt, Bytes transaction) {
    }

    /** What the wallet has at one moment. */
    private record Purse(List<Wallet.Coin> coins, Wallet.Balance balance) {
    }

    public PsbtCalls(ApiServices services) {
        this.services = services;
    }

    private Wallet wallet() {
        return services.chain().wallet();
    }

    private long until(long seconds) {
        Refusals.within("the seconds of a lease", seconds, 1, LONGEST_LEASE_S);
        return services.facts().clock().instant().getEpochSecond() + seconds;
    }

    // --- coins for programs ---

    /** @return the expiry, in seconds since 1970. Renewing a lease without expiry leaves it so */
    public CompletionStage<Long> lease(Bytes32 name, OutPoint coin, long seconds) {
        Refusals.check(!name.equals(Bytes32.ZEROES), "id must be 32 random bytes");
        long untilS = until(seconds);
        return held(name, coin).thenCompose(held -> {
            if (held.filter(lease -> lease.untilS() >= Wallet.NO_EXPIRY).isPresent()) {
                return CompletableFuture.completedStage(held.get().untilS());
            }
            return take(name, List.of(coin), untilS).thenApply(_ -> untilS);
        });
    }

    /** Until it is released or spent. A lease that the name had before stays if this is refused. */
    public CompletionStage<Long> leaseWithoutExpiry(Bytes32 name, OutPoint coin) {
        return held(name, coin).thenCompose(held -> lease(name, coin, USUAL_LEASE_S).thenCompose(untilS ->
                untilS >= Wallet.NO_EXPIRY ? CompletableFuture.completedStage(untilS)
                        : undoneBy(dropExpiry(name, List.of(coin)), () -> held.isPresent()
                                ? wallet().lease(name, List.of(coin), held.get().untilS())
                                : wallet().endLease(name, List.of(coin))).thenApply(_ -> Wallet.NO_EXPIRY)));
    }

    /** The name's lease of a UTXO. Refused if the wallet has no such UTXO. */
    private CompletionStage<Optional<Wallet.Lease>> held(Bytes32 name, OutPoint coin) {
        return Refusals.ofWallet(wallet().utxos().thenCombine(wallet().leases(), (coins, leases) -> {
            if (coins.stream().noneMatch(known -> known.output().outPoint().equals(coin))) {
                throw Refusals.notFound("unknown output");
            }
            return leases.stream().filter(lease -> lease.name().equals(name) && lease.coin().equals(coin)).findFirst();
        }));
    }

    private CompletionStage<Void> take(Bytes32 name, List<OutPoint> coins, long untilS) {
        return Refusals.ofWallet(wallet().lease(name, coins, untilS)).thenAccept(taken -> {
            if (!taken.isEmpty()) {
                throw Refusals.precondition("output already locked, or not confirmed yet");
            }
        });
    }

    /**
     * For UTXOs that are leased already: the balance lacks them, also for a request that races with this one, and a
     * crash in between leaves a lease that expires. Change does not count, since the spend may never be published.
     */
    private CompletionStage<Void> dropExpiry(Bytes32 name, List<OutPoint> leased) {
        return new AwakeChannels(services).counted().thenCompose(_ -> Refusals.ofWallet(
                FreeUtxos.forReserve(wallet()).thenCombine(wallet().leases(), (left, leases) -> {
                    if (left.confirmedSat() < left.feeReserveSat()) {
                        throw Refusals.precondition("a lease without expiry would leave " + left.confirmedSat()
                                + " sat of the anchor reserve of " + left.feeReserveSat() + " sat: deposit more, or"
                                + " lease for a limited time");
                    }
                    return leases.stream().filter(lease -> lease.untilS() == Wallet.NO_EXPIRY).count();
                }))).thenCompose(unexpiring -> {
                    if (unexpiring + leased.size() > MAX_UNEXPIRING) {
                        throw Refusals.precondition("at most " + MAX_UNEXPIRING + " UTXOs can be leased without expiry,"
                                + " and " + unexpiring + " are: release some");
                    }
                    return take(name, leased, Wallet.NO_EXPIRY);
                });
    }

    private static <T> CompletionStage<T> undoneBy(CompletionStage<T> attempt, Supplier<CompletionStage<?>> undo) {
        return attempt.exceptionallyCompose(failure -> undo.get().handle((_, _) -> null)
                .thenCompose(_ -> CompletableFuture.failedFuture(StageFailure.cause(failure))));
    }

    public CompletionStage<Void> endLease(Bytes32 name, OutPoint coin) {
        return Refusals.ofWallet(wallet().leases()).thenCompose(leases -> {
            if (leases.stream().noneMatch(lease -> lease.name().equals(name) && lease.coin().equals(coin))) {
                throw Refusals.precondition("output unlock not allowed: it is not leased under that id");
            }
            return Refusals.ofWallet(wallet().endLease(name, List.of(coin)));
        });
    }

    public CompletionStage<List<Leased>> leases() {
        return Refusals.ofWallet(wallet().leases().thenCombine(wallet().utxos(), (leases, coins) -> {
            Map<OutPoint, Wallet.Coin> known = new HashMap<>();
            coins.forEach(coin -> known.put(coin.output().outPoint(), coin));
            return leases.stream().filter(lease -> known.containsKey(lease.coin()))
                    .map(lease -> new Leased(lease, known.get(lease.coin()).output())).toList();
        }));
    }

    // --- paying ---

    /** One at a time: most programs lease under the same name, which does not keep them from each other's coins. */
    public CompletionStage<Funded> fund(Fund request) {
        ChosenFeerate.check(OptionalInt.of(request.feeratePerKw()), services.chain().view());
        PsbtTemplate template = PsbtTemplate.read(request, wallet()::scriptOf);
        long untilS = until(request.leaseSeconds());
        CompletableFuture<Void> chosen = new CompletableFuture<>();
        CompletionStage<?> counted = new AwakeChannels(services).counted();
        return last.getAndSet(chosen).thenCompose(before -> counted)
                .thenCompose(all -> attempt(request, template, untilS, new HashSet<>(), MOST_ATTEMPTS))
                .whenComplete((funded, failure) -> chosen.complete(null));
    }

    /** The same, and the inputs that it adds are leased as by {@link #leaseWithoutExpiry}. */
    public CompletionStage<Funded> fundWithoutExpiry(Fund request) {
        return fund(request).thenCompose(funded -> funded.leased.isEmpty() ? CompletableFuture.completedStage(funded)
                : undoneBy(dropExpiry(request.name, funded.outPoints()),
                        () -> wallet().endLease(request.name, funded.outPoints()))
                        .thenApply(_ -> new Funded(funded.psbt, funded.change, funded.leased.stream().map(each ->
                                new Leased(new Wallet.Lease(request.name, each.utxo.outPoint(), Wallet.NO_EXPIRY),
                                        each.utxo)).toList())));
    }

    /** @param taken coins that looked free and are not */
    private CompletionStage<Funded> attempt(
            Fund request, PsbtTemplate template, long untilS, Set<OutPoint> taken, int attempts) {
        return purse().thenCompose(purse -> {
            PsbtTemplate.Plan plan = template.plan(purse.coins, purse.coins.stream()
                    .filter(coin -> !coin.locked() && !taken.contains(coin.output().outPoint())
                            && coin.output().confirmations() >= Math.max(1, request.leastConfirmations()))
                    .map(Wallet.Coin::output).toList());
            requireReserve(plan, purse, 0);
            List<OutPoint> coins = plan.coins().stream().map(Unspent::outPoint).toList();
            return changeScript(plan).thenCompose(script -> coins.isEmpty()
                    ? CompletableFuture.completedFuture(funded(request, plan, script, untilS))
                    : Refusals.ofWallet(wallet().lease(request.name(), coins, untilS)).thenCompose(others -> {
                        if (others.isEmpty()) {
                            return reserveIsLeft(request.name(), plan)
                                    .thenApply(left -> funded(request, plan, script, untilS));
                        }
                        if (attempts == 1) {
                            throw Refusals.unavailable("others take the wallet's coins all the time: try again");
                        }
                        taken.addAll(others);
                        return attempt(request, template, untilS, taken, attempts - 1);
                    }));
        });
    }

    private CompletionStage<Purse> purse() {
        return Refusals.ofWallet(wallet().utxos().thenCombine(wallet().balance(), Purse::new));
    }

    /** Once more when the coins are leased: until then another payment may have counted on them for the reserve. */
    private CompletionStage<Void> reserveIsLeft(Bytes32 name, PsbtTemplate.Plan plan) {
        long leasedSat = plan.coins().stream().mapToLong(Unspent::amountSat).sum();
        return undoneBy(purse().thenAccept(now -> requireReserve(plan, now, leasedSat)),
                () -> wallet().endLease(name, plan.coins().stream().map(Unspent::outPoint).toList()));
    }

    /**
     * As for every payment of the wallet, what closing channels may cost stays there; the change counts as left.
     *
     * @param leasedSat of the plan's coins, what the balance lacks already
     */
    private static void requireReserve(PsbtTemplate.Plan plan, Purse purse, long leasedSat) {
        Wallet.Balance balance = purse.balance;
        Set<OutPoint> taken = Set.copyOf(plan.coins().stream().map(Unspent::outPoint).toList());
        FreeUtxos free = FreeUtxos.of(purse.coins);
        long uncountedSat = new FreeUtxos(free.all().stream().filter(utxo -> !taken.contains(utxo.outPoint())).toList())
                .uncountedSat();
        long takenSat = plan.coins().stream().mapToLong(Unspent::amountSat).sum();
        // An output of the template may be anybody's.
        long spentSat = plan.change() == PsbtTemplate.NO_CHANGE ? takenSat - plan.changeSat() : takenSat;
        long spendableSat = balance.confirmedSat() + leasedSat - uncountedSat - balance.feeReserveSat();
        if (spentSat > 0 && balance.feeReserveSat() > 0 && spentSat > spendableSat) {
            try {
                SpendingLimits.requireUsableReserve(free.forClaims(), balance.feeReserveSat());
            } catch (IllegalArgumentException tooSmall) {
                throw Refusals.precondition(tooSmall.getMessage());
            }
            throw Refusals.precondition("the wallet " + new InsufficientFunds(spentSat, Math.max(0, spendableSat),
                    balance.feeReserveSat()).getMessage());
        }
    }

    private CompletionStage<Optional<Bytes>> changeScript(PsbtTemplate.Plan plan) {
        return plan.changeSat() == 0 || plan.change() != PsbtTemplate.NO_CHANGE
                ? CompletableFuture.completedFuture(Optional.empty())
                : Refusals.ofWallet(wallet().newAddress()).thenApply(address ->
                        Optional.of(wallet().scriptOf(address)));
    }

    private static Funded funded(Fund request, PsbtTemplate.Plan plan, Optional<Bytes> script, long untilS) {
        Psbt psbt = PsbtTemplate.withChange(plan, script);
        return new Funded(psbt.encode(), script.isPresent() ? psbt.transaction().outputs().size() - 1 : plan.change(),
                plan.coins().stream().map(utxo ->
                        new Leased(new Wallet.Lease(request.name(), utxo.outPoint(), untilS), utxo)).toList());
    }

    // --- signing ---

    /** Signs the wallet's inputs. Refused for a UTXO that is locked for a channel or for fees. */
    public CompletionStage<Signed> sign(Bytes raw) {
        Psbt psbt = PsbtTemplate.parse(raw);
        for (int i = 0; i < psbt.transaction().inputs().size(); i++) {
            Refusals.check(psbt.spent(i).isPresent(), "input (index=" + i + ") doesn't specify any UTXO info");
        }
        return signed(psbt);
    }

    /** Signs, and extracts the transaction: all others must have signed. */
    public CompletionStage<Finalized> finalizePsbt(Bytes raw) {
        Psbt psbt = PsbtTemplate.parse(raw);
        int inputs = psbt.transaction().inputs().size();
        Refusals.within("the number of inputs", inputs, 1, Integer.MAX_VALUE);
        Refusals.check(!IntStream.range(0, inputs).allMatch(psbt::isFinal), "PSBT is already fully signed");
        return signed(psbt).thenApply(signed -> {
            Psbt done = signed.psbt.finalised();
            return new Finalized(done.encode(), Refusals.read("the PSBT", done, Psbt::extract));
        });
    }

    private CompletionStage<Signed> signed(Psbt psbt) {
        List<Integer> ours = new ArrayList<>();
        return Refusals.ofWallet(wallet().utxos().thenCombine(wallet().leases(), (coins, leases) -> {
            Set<OutPoint> leased = new HashSet<>();
            leases.forEach(lease -> leased.add(lease.coin()));
            Map<OutPoint, Wallet.Coin> known = new HashMap<>();
            coins.forEach(coin -> known.put(coin.output().outPoint(), coin));
            Psbt told = psbt;
            for (int i = 0; i < psbt.transaction().inputs().size(); i++) {
                Wallet.Coin coin = known.get(psbt.transaction().inputs().get(i).outPoint());
                if (coin != null && !psbt.isFinal(i)) {
                    told = told.withSpent(i, new TransactionOutput(coin.output().amountSat(),
                            coin.output().scriptPubkey()));
                    requireSignable(told, i, !coin.locked() || leased.contains(coin.output().outPoint()));
                    ours.add(i);
                }
            }
            return told;
        })).thenCompose(told -> ours.isEmpty() ? CompletableFuture.completedFuture(new Signed(told, ours))
                : Refusals.ofWallet(wallet().signFeeInputs(told.toSign(ours), Optional.empty()))
                        .thenApply(transaction -> new Signed(told.withSignatures(ours, transaction), ours)));
    }

    private static void requireSignable(Psbt psbt, int input, boolean free) {
        if (!free) {
            throw Refusals.precondition("input " + input + " spends a coin that is kept for a channel or for the fees"
                    + " of closing one");
        }
        psbt.objection(input).ifPresent(objection -> {
            throw Refusals.invalid("input " + input + " cannot be signed: " + objection);
        });
        // SIGHASH_DEFAULT, which is 0, signs the same in taproot.
        Refusals.check(psbt.sighashType(input) == 1 || psbt.sighashType(input) == 0
                && psbt.spent(input).filter(output -> Taproot.isScript(output.scriptPubkey())).isPresent(),
                "input " + input + " wants another signature than for all of the transaction (SIGHASH_ALL), which"
                        + " this wallet does not give");
    }
}
