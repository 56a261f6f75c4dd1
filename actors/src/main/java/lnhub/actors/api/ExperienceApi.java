package lnhub.actors.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.crypto.PublicKey;

/**
 * What the node's payments have taught it of the ways between others, which lnd calls mission control: routes that are
 * looked for later avoid where something has failed lately.
 */
public interface ExperienceApi {

    /** All there is, at most {@link Parameters#mostPairs}. */
    CompletionStage<List<Known>> pairs();

    /** All of it. */
    CompletionStage<Void> forget();

    /** The chance of an HTLC from one node to another. */
    CompletionStage<Chance> chance(PublicKey from, PublicKey to, long amountMsat);

    /**
     * Adds what somebody else has learned.
     *
     * @param force whether it replaces what is known of the same pair, even when that is newer
     */
    CompletionStage<Void> learn(List<Known> pairs, boolean force);

    /** By which chances are judged. They cannot be changed. */
    Parameters parameters();

    /**
     * Of all channels from one node to another.
     *
     * @param failed    when an HTLC did not get through
     * @param failMsat  with this amount; 0: none would have
     * @param succeeded when one did
     * @param successMsat the greatest that did
     */
    record Known(PublicKey from, PublicKey to, Optional<Instant> failed, long failMsat, Optional<Instant> succeeded,
            long successMsat) {
    }

    /** @param probability from 0 to 1 @param known what it is judged by */
    record Chance(double probability, Known known) {
    }

    /**
     * How chances are judged.
     *
     * @param halfLife after which a failure counts for half
     * @param untried  the chance where nothing is known
     * @param relax    so soon after a failure one of a greater amount counts for nothing
     */
    record Parameters(Duration halfLife, double untried, int mostPairs, Duration relax) {
    }
}
