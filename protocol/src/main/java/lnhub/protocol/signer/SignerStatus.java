package lnhub.protocol.signer;

import java.util.Map;
import java.util.Optional;

/**
 * What a validating signer tells the operator and the hub of itself.
 *
 * @param stopped why it signs only what brings funds home
 * @param refusals since its process started, by {@link Rule#label}; without those that {@link Rule#awaitsChain}
 */
public record SignerStatus(Accounts accounts, Optional<String> stopped, Map<String, Long> refusals,
        Optional<Refusal> lastRefusal) {

    /** @param height of the last block that it has taken as buried */
    public record Accounts(int height, int channels, Usage budget, Usage feeBudget, Usage inFlight) {
    }

    /** @param limitSat with what the operator has approved */
    public record Usage(long usedSat, long limitSat) {
        long leftSat() {
            return Math.max(0, limitSat - usedSat);
        }
    }

    public record Refusal(long atMs, SignerAnswer.Refused refused) {
    }

    /** Why the signer would not reserve the HTLCs of an own payment, by this status. */
    public Optional<SignerAnswer.Refused> refusalOfPayment(long amountSat) {
        if (stopped.isPresent()) {
            return Optional.of(new SignerAnswer.Refused(Rule.STOPPED, "it has stopped, since " + stopped.get()));
        }
        boolean overBudget = amountSat > accounts.budget.leftSat();
        Usage usage = overBudget ? accounts.budget : accounts.inFlight;
        Rule rule = overBudget ? Rule.DAILY_BUDGET : Rule.MAX_IN_FLIGHT;
        return amountSat <= usage.leftSat() ? Optional.empty() : Optional.of(new SignerAnswer.Refused(rule,
                "the payment is " + amountSat + " sat, and " + rule.label() + "-sat has " + usage.leftSat()
                        + " sat left; raise it on the signer's machine"));
    }
}
