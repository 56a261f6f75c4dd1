package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.Rebalance;

/**
 * What the fee engine has done in the last 30 days, and the operator's say in it. A channel that is not open is refused
 * with NOT_FOUND. Lists over time begin with the oldest.
 */
public interface FeeApi {

    CompletionStage<Overview> overview();

    CompletionStage<Explanation> explain(ShortChannelId channel);

    /** None while the engine is off: they would be out of date. */
    CompletionStage<List<Sample>> samples(ShortChannelId channel);

    /**
     * Takes channels from the engine, or gives them back. Pinning keeps the outbound fee, and ends the engine's inbound
     * discount and its limit on HTLCs.
     *
     * @param channel empty: all
     * @return those channels afterwards
     */
    CompletionStage<List<ChannelFees>> pin(Optional<ShortChannelId> channel, boolean pinned);

    /**
     * Returns to the fee before the last decision that was applied, and pins it. Refuses with FAILED_PRECONDITION if
     * there is none, or the channel has been pinned or changed since.
     */
    CompletionStage<ChannelFees> undo(ShortChannelId channel);

    /** @param spentMsat on rebalancing in the last 24 hours; an open payment counts with its fee limit */
    record Overview(FeeSettings settings, Optional<Instant> lastRound, List<ChannelFees> channels, long spentMsat,
            List<Rebalanced> rebalances) {
    }

    /** @param last without its result */
    record ChannelFees(ShortChannelId id, PublicKey peer, PeerSignals.Channel now, Optional<Decided> last) {
    }

    record Explanation(ChannelFees channel, List<Decided> decisions, List<Sample> samples) {
    }

    /** @param applied false for a suggestion */
    record Decided(Instant at, boolean applied, FeeDecision decision, Optional<Result> result) {
    }

    /** The forwards that left by a channel after a decision, until the next one or the last round. */
    record Result(Instant until, long forwards, long outMsat, long feeMsat) {
    }

    /** A channel after a round in which it had traffic or a decision, and its forwards since the round before. */
    record Sample(Instant at, long ppm, long balanceMsat, long forwards, long outMsat, long feeMsat) {
    }

    /** @param feeMsat once it has succeeded; while it has neither succeeded nor failed, it is open */
    record Rebalanced(Instant at, Bytes32 paymentHash, Rebalance rebalance, OptionalLong feeMsat, boolean failed) {
    }
}
