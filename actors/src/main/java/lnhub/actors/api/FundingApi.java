package lnhub.actors.api;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Channels that do not have a funding transaction of their own. */
public interface FundingApi {
    int MOST_IN_BATCH = 50;

    /**
     * Opens channels, each with another peer, that one transaction of the wallet pays for. All or none: it is published
     * when every peer has signed for what is in its channel, and that is recorded. Cancelling the stage gives
     * them up, until the last peer is asked to sign.
     *
     * @return the channels in the order of the request, once the transaction is published
     */
    CompletionStage<List<OutPoint>> openBatch(Batch request);

    /**
     * Opens a channel whose funding transaction a program makes. Updates: {@link OpenUpdate.FundingWanted} when the
     * peer has accepted, then as {@code openChannel}. What the program does is told with {@link #step}, within
     * ten minutes.
     */
    Subscription openUnfunded(OpenChannel channel, Outside funding, Updates<OpenUpdate> updates);

    /**
     * Goes on with such a channel, whichever process of the node was asked for it. Refuses with NOT_FOUND when there is
     * none with that id that waits for its funding.
     */
    CompletionStage<Void> step(Bytes32 id, Step step);

    /**
     * @param id      by which the program names the channel
     * @param begun   a PSBT that pays for more than this channel
     * @param publish whether the node publishes the transaction. If it does not, the program may do so once the channel
     *                is pending, and not before: what the transaction pays to the channel would be lost
     */
    record Outside(Bytes32 id, Optional<Bytes> begun, boolean publish) {
    }

    /** What a program does with a channel that it funds. */
    sealed interface Step {

        /** @param last whether nothing follows: somebody else publishes a transaction with the same id */
        record Verify(Bytes psbt, boolean last) implements Step {
        }

        /** The signed transaction, in one of two forms. */
        record Finalise(Optional<Bytes> psbt, Optional<Bytes> transaction) implements Step {
        }

        record Cancel() implements Step {
        }
    }

    /**
     * @param channels           without fee rates of their own
     * @param feeratePerKw       empty: as the chain estimates
     * @param leastConfirmations of the coins that pay
     * @param label              written beside the transaction; may be empty
     */
    record Batch(List<OpenChannel> channels, OptionalInt feeratePerKw, int leastConfirmations, String label) {
    }
}
