package lnhub.ops.metrics;

import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerStatus;

/** The metrics of a validating signer. */
final class SignerSamples {
    private SignerSamples() {
    }

    /** @param status empty while the signer is away */
    static void add(Samples samples, Optional<SignerStatus> status) {
        samples.gauge(Metric.SIGNER_UP, status.isPresent() ? 1 : 0);
        status.ifPresent(known -> add(samples, known));
    }

    private static void add(Samples samples, SignerStatus status) {
        samples.gauge(Metric.SIGNER_STOPPED, status.stopped().isPresent() ? 1 : 0);
        samples.gauge(Metric.SIGNER_HEIGHT, status.accounts().height());
        usage(samples, Rule.DAILY_BUDGET, status.accounts().budget());
        usage(samples, Rule.DAILY_FEE_BUDGET, status.accounts().feeBudget());
        usage(samples, Rule.MAX_IN_FLIGHT, status.accounts().inFlight());
        // Also those at 0: increase() misses the first value of a series that appears.
        Stream.of(Rule.values()).filter(rule -> !rule.awaitsChain()).map(Rule::label).forEach(rule ->
                samples.count(Metric.SIGNER_REFUSALS, status.refusals().getOrDefault(rule, 0L), rule));
    }

    private static void usage(Samples samples, Rule limit, SignerStatus.Usage usage) {
        samples.gauge(Metric.SIGNER_USED, usage.usedSat(), limit.label());
        samples.gauge(Metric.SIGNER_LIMIT, usage.limitSat(), limit.label());
    }
}
