package lnhub.actors.api;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.transactions.OutPoint;

/**
 * Resizes a channel while it stays open. A call ends when both sides have signed and the transaction is published.
 * Refusals are as {@link NodeApi} has them; after DEADLINE_EXCEEDED the splice may still be signed.
 */
public interface SpliceApi {
    /** Adds so much to our balance. The wallet pays that and the fee. */
    CompletionStage<Result> in(Order order, long amountSat);

    /** Pays so much out of our balance, which also pays the fee. @param address empty: a new one of the wallet */
    CompletionStage<Result> out(Order order, long amountSat, Optional<String> address);

    /** Replaces our pending splice by one with a higher feerate. */
    CompletionStage<Result> bump(Order order);

    /**
     * @param channel its channel point, or one that it had or will have
     * @param feeratePerKw empty: as the chain estimates, and for a replacement at least what that takes
     * @param requestId repeated with the same one, a call returns the first result; may be empty
     */
    record Order(OutPoint channel, OptionalInt feeratePerKw, String requestId) {
    }

    /**
     * @param channelPoint the channel's once the splice is locked
     * @param warnings of limits that keep a channel that has grown from using its whole capacity
     */
    record Result(OutPoint channelPoint, long capacitySat, long feeSat, List<String> warnings) {
    }

    /** What lists show of a channel's splices. @param former its earlier channel points, oldest first */
    record Shown(List<Candidate> candidates, List<FormerFunding> former) {
        public static final Shown NONE = new Shown(List.of(), List.of());
    }

    /**
     * A signed transaction of a splice that is not locked yet.
     *
     * @param localSat what our balance gains by it; negative for a splice-out
     * @param confirmedHeight 0 while no block has it
     */
    record Candidate(OutPoint channelPoint, long capacitySat, long localSat, long remoteSat, long feeSat,
            int feeratePerKw, boolean initiator, int confirmedHeight) {
    }
}
