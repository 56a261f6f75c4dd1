package lnhub.node.signer.core;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.rules.SignerState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Counts and logs the refusals since the process started, and the stop. */
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    /** For each rule, since a hub can be refused thousands of times a second. */
    private static final long LOG_INTERVAL_MS = 10_000;
    private static final int MAX_REASON_CHARACTERS = 500;

    private final Map<String, Long> counts = new TreeMap<>();
    private final Map<Rule, Long> loggedAtMs = new EnumMap<>(Rule.class);
    private Optional<SignerStatus.Refusal> last = Optional.empty();
    private Optional<String> stopped = Optional.empty();

    static SignerAnswer.Refused malformed(RuntimeException cause) {
        return new SignerAnswer.Refused(Rule.KNOWN_CHANNEL, "the request is malformed: " + cause);
    }

    /** @return with a reason that is short and printable: it may quote the hub, and the operator's terminal shows it */
    synchronized SignerAnswer.Refused note(Object asker, SignerAnswer.Refused raw) {
        SignerAnswer.Refused refused = new SignerAnswer.Refused(raw.rule(), raw.reason()
                .substring(0, Math.min(raw.reason().length(), MAX_REASON_CHARACTERS)).replaceAll("[^ -~]", "?"),
                raw.outdated());
        long nowMs = System.currentTimeMillis();
        if (!refused.isExpected()) {
            counts.merge(refused.rule().label(), 1L, Long::sum);
            last = Optional.of(new SignerStatus.Refusal(nowMs, refused));
        }
        if (Math.abs(nowMs - loggedAtMs.getOrDefault(refused.rule(), 0L)) >= LOG_INTERVAL_MS) {
            loggedAtMs.put(refused.rule(), nowMs);
            LOG.atLevel(refused.isExpected() ? Level.INFO : Level.WARN).log("{}: {}", asker, refused.text());
        }
        return refused;
    }

    synchronized SignerStatus status(Rules rules, SignerState state) {
        if (state.stopped().isPresent() && stopped.isEmpty()) {
            LOG.error("the signer has stopped, and signs only what brings funds home until `hub signer resume`: {}",
                    state.stopped().get());
        }
        stopped = state.stopped();
        return new SignerStatus(rules.accounts(), stopped, Map.copyOf(counts), last);
    }
}
