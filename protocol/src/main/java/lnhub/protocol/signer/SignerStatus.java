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
    }

    public record Refusal(long atMs, SignerAnswer.Refused refused) {
    }
}
