package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** One decision in the making: the rows that it changes, on top of the state. A refusal discards all of it. */
final class Draft {
    /** The feerate that is allowed whatever the estimate is: 20 sat/vB, twice what commitments and towers pay. */
    private static final int FEERATE_FLOOR_PER_KW = 5_000;
    private static final int ESTIMATE_MULTIPLE = 4;

    final SignerState state;
    final SignerContext context;
    final SignerPolicy policy;
    private final Set<Rule> enforced;
    private final long nowMs;
    private final Map<Object, ChannelDraft> channels = new LinkedHashMap<>();
    private final Map<Bytes32, Account> accounts = new LinkedHashMap<>();
    private final List<Row> others = new ArrayList<>();
    private Budget spending;
    private Budget fees;
    private Optional<String> stopped;

    /** Ends a decision. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        final transient SignerAnswer.Refused answer;

        Refusal(Rule rule, String reason) {
            this(new SignerAnswer.Refused(rule, reason));
        }

        Refusal(SignerAnswer.Refused answer) {
            super(answer.reason(), null, false, false);
            this.answer = answer;
        }
    }

    Draft(SignerState state, SignerContext context, Set<Rule> enforced) {
        this.state = state;
        this.context = context;
        this.policy = context.policy();
        this.enforced = enforced;
        this.nowMs = context.nowMs();
        this.spending = state.budgets().spending();
        this.fees = state.budgets().fees();
        this.stopped = state.budgets().stopped();
    }

    boolean enforces(Rule rule) {
        return enforced.contains(rule);
    }

    /** @param reason a format for {@code values} */
    void require(Rule rule, boolean holds, String reason, Object... values) {
        if (!holds && enforces(rule)) {
            throw new Refusal(rule, String.format(Locale.ROOT, reason, values));
        }
    }

    void requireRunning() {
        require(Rule.STOPPED, stopped.isEmpty(), "it has stopped, since %s; run \"hub signer resume\" on its machine",
                stopped.orElse(""));
    }

    /** @return the highest that would have been allowed */
    int requireFeerate(long feeratePerKw) {
        int limit = Math.clamp((long) ESTIMATE_MULTIPLE * context.feeratePerKw(), FEERATE_FLOOR_PER_KW,
                Integer.MAX_VALUE);
        if (feeratePerKw < 0) {
            // Times a weight, it could overflow to any fee.
            throw new IllegalArgumentException("a feerate of " + feeratePerKw + " sat/kw");
        }
        require(Rule.FEERATE, feeratePerKw <= limit, "a feerate of %d sat/kw is above its limit of %d sat/kw",
                feeratePerKw, limit);
        return limit;
    }

    /** Whether what is paid there has not left the operator. */
    boolean isOurs(Bytes script) {
        return context.isWallet(script) || policy.allowedScripts().contains(script);
    }

    // --- rows ---

    ChannelDraft channel(ChannelRef ref) {
        return edit(state.channel(ref).orElseThrow(
                () -> new Refusal(Rule.KNOWN_CHANNEL, "it does not know channel " + ref)));
    }

    ChannelDraft edit(SignedChannel channel) {
        return channels.computeIfAbsent(channel.key(), _ -> new ChannelDraft(channel, this));
    }

    Account account(Bytes32 paymentHash) {
        Account changed = accounts.get(paymentHash);
        return changed != null ? changed
                : state.find(paymentHash, Account.class).orElseGet(() -> Account.empty(paymentHash));
    }

    void change(Bytes32 paymentHash, UnaryOperator<Account> change) {
        accounts.put(paymentHash, change.apply(account(paymentHash)));
    }

    void add(Row row) {
        others.add(row);
    }

    // --- budgets ---

    private Exposure exposure() {
        Exposure all = state.exposure();
        for (Account account : accounts.values()) {
            all = all.replacing(state.find(account.key(), Row.class).orElse(null), account);
        }
        return all;
    }

    /** What may still be spent today. */
    long roomSat() {
        return Math.max(0, spending.roomMsat(policy.dailyBudgetSat(), nowMs) - exposure().uncoveredMsat()) / 1000;
    }

    /** After outgoing HTLCs have been added. */
    void requireRoomForHtlcs() {
        requireRunning();
        require(Rule.COVER, context.isChainCurrent(), "its bitcoind is behind or unreachable");
        Exposure after = exposure();
        long moreMsat = after.uncoveredMsat() - state.exposure().uncoveredMsat();
        long roomMsat = spending.roomMsat(policy.dailyBudgetSat(), nowMs) - state.exposure().uncoveredMsat();
        requireBudget(moreMsat <= Math.max(0, roomMsat), Math.ceilDiv(moreMsat, 1000), Math.max(0, roomMsat) / 1000);
        require(Rule.MAX_IN_FLIGHT, after.inFlightMsat() <= policy.maxInFlightSat() * 1000,
                "%d sat would be in flight, and max-in-flight-sat is %d", Math.ceilDiv(after.inFlightMsat(), 1000),
                policy.maxInFlightSat());
    }

    private void requireBudget(boolean holds, long sat, long roomSat) {
        require(Rule.DAILY_BUDGET, holds, "this would spend %d sat, and daily-budget-sat has %d sat left; run"
                + " \"hub signer approve\" on its machine to allow more", sat, roomSat);
    }

    /**
     * Charges what a transaction costs us, less what has been charged for its inputs before.
     *
     * @param feeSat how much of the cost is a fee; the rest is spending
     * @param spillSat how much of the fee may count as spending when the fee budget is used up
     * @return how much has done so
     */
    long charge(List<OutPoint> inputs, long costSat, long feeSat, long spillSat) {
        long dueSat = Math.subtractExact(costSat, inputs.stream().mapToLong(this::prepaidSat).sum());
        if (dueSat <= 0) {
            return 0;
        }
        long dueFeeSat = Math.clamp(feeSat, 0, dueSat);
        if (dueSat > dueFeeSat) {
            spend(dueSat - dueFeeSat);
        }
        long feeRoomSat = Math.max(0, fees.roomMsat(policy.dailyFeeBudgetSat(), nowMs)) / 1000;
        long spilledSat = Math.max(0, dueFeeSat - feeRoomSat);
        require(Rule.DAILY_FEE_BUDGET, spilledSat <= spillSat, "this would pay a fee of %d sat, and"
                + " daily-fee-budget-sat has %d sat left; run \"hub signer approve --fees\" on its machine to allow"
                + " more", dueFeeSat, feeRoomSat);
        fees = fees.spending((dueFeeSat - spilledSat) * 1000, nowMs);
        lose(Math.multiplyExact(spilledSat, 1000));
        add(new Row.Prepaid(inputs.getFirst(), prepaidSat(inputs.getFirst()) + dueSat, nowMs));
        return spilledSat;
    }

    private long prepaidSat(OutPoint input) {
        return state.find(input, Row.Prepaid.class).map(Row.Prepaid::sat).orElse(0L);
    }

    /** Books what is about to leave the node, if the budget has room for it. */
    void spend(long sat) {
        requireRunning();
        requireBudget(sat <= roomSat(), sat, roomSat());
        lose(Math.multiplyExact(sat, 1000));
    }

    /** Books what has left the node, whether the budget has room for it or not. */
    void lose(long msat) {
        spending = spending.spending(msat, nowMs);
    }

    void stop(String why) {
        stopped = stopped.or(() -> Optional.of(why));
    }

    /** The rows that have changed. A loss that overdraws the budget stops the signer. */
    List<Row> finish() {
        List<Row> rows = new ArrayList<>();
        channels.values().forEach(channel -> rows.add(channel.finish()));
        accounts.replaceAll((_, account) -> {
            lose(account.spentMsat());
            return account.settled();
        });
        long beforeMsat = state.budgets().spending().roomMsat(policy.dailyBudgetSat(), nowMs)
                - state.exposure().signedUncoveredMsat();
        long afterMsat = spending.roomMsat(policy.dailyBudgetSat(), nowMs) - exposure().signedUncoveredMsat();
        if (afterMsat < Math.min(0, beforeMsat)) {
            stop("losses have exceeded daily-budget-sat by " + Math.ceilDiv(-afterMsat, 1000) + " sat");
        }
        rows.addAll(accounts.values());
        rows.add(new Budgets(spending, fees, stopped));
        rows.removeIf(row -> state.find(row.key(), Row.class).map(row::equals)
                .orElse(row.isEmpty() || row.equals(Budgets.UNUSED)));
        rows.addAll(others);
        // The state's sums must not overflow when it applies them.
        Exposure all = state.exposure();
        for (Row row : rows) {
            all = all.replacing(state.find(row.key(), Row.class).orElse(null), row);
        }
        return rows;
    }
}
