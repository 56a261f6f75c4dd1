package lnhub.ops.page;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.actors.signer.RemoteSigner;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerStatus;

/** What the operator must know of a validating signer. */
final class SignerCheckup {
    private static final Duration REFUSAL_SHOWN_FOR = Duration.ofDays(1);
    /** An honest hub reaches a limit now and then, which is no reason to alarm anybody for a day. */
    private static final Duration LIMIT_SHOWN_FOR = Duration.ofHours(1);
    private static final Set<Rule> LIMITS = Set.of(Rule.DAILY_BUDGET, Rule.DAILY_FEE_BUDGET, Rule.MAX_IN_FLIGHT);
    /** As in alerts.yml. */
    private static final double MOST_OF_A_LIMIT = 0.8;

    private SignerCheckup() {
    }

    static List<Finding> findings(RemoteSigner signer, Instant now) {
        return signer.status().map(status -> findings(status, now)).orElse(List.of(new Finding(true,
                "The signer is away.", "Channels pause until it is back. Run \"hub signer status\" on its machine,"
                + " and check hub.signer.address.")));
    }

    private static List<Finding> findings(SignerStatus status, Instant now) {
        SignerStatus.Accounts accounts = status.accounts();
        return Stream.of(status.stopped().map(SignerCheckup::stopped),
                status.lastRefusal().flatMap(refusal -> refused(refusal, now)),
                used("daily-budget-sat", accounts.budget(), "payments and withdrawals"),
                used("daily-fee-budget-sat", accounts.feeBudget(), "openings, splices and wallet transactions"),
                used("max-in-flight-sat", accounts.inFlight(), "forwards")).flatMap(Optional::stream).toList();
    }

    private static Finding stopped(String why) {
        return new Finding(true, "The signer has stopped: " + why + ".", "It signs only what brings funds home. Find"
                + " the cause, which may be a break-in, before you run \"hub signer resume\" on its machine.");
    }

    private static Optional<Finding> refused(SignerStatus.Refusal refusal, Instant now) {
        Rule rule = refusal.refused().rule();
        boolean limit = LIMITS.contains(rule);
        Duration ago = Duration.between(Instant.ofEpochMilli(refusal.atMs()), now);
        if (ago.compareTo(limit ? LIMIT_SHOWN_FOR : REFUSAL_SHOWN_FOR) >= 0) {
            return Optional.empty();
        }
        return Optional.of(new Finding(true,
                "The signer refused a request (" + rule.label() + "): " + refusal.refused().reason() + ".",
                String.format(Locale.ROOT, "That was %,d min ago. ", Math.max(0, ago.toMinutes())) + (limit
                        ? "If the request was yours, raise the limit on the signer's machine."
                        : "The signer's log has every refusal. The cause may be a bug or a break-in.")));
    }

    private static Optional<Finding> used(String setting, SignerStatus.Usage usage, String refused) {
        if (usage.usedSat() <= MOST_OF_A_LIMIT * usage.limitSat()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(true, String.format(Locale.ROOT, "The signer has used %,d of %,d sat of %s.",
                usage.usedSat(), usage.limitSat(), setting), "At the limit it refuses " + refused
                + ". If you expect this much, raise the limit on the signer's machine."));
    }
}
