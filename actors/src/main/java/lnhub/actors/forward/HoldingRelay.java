package lnhub.actors.forward;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * The node's own rules, which programs beside it may go before.
 *
 * @param programs whether there is one that decides
 * @param lately   whether there is, or was within {@link #BACK_WITHIN}: its connection may be lost for a moment, or the
 *     process that it was connected with has died
 */
public record HoldingRelay(Relay rules, BooleanSupplier programs, BooleanSupplier lately) implements Relay {
    public static final Duration BACK_WITHIN = Duration.ofMinutes(2);

    @Override
    public Relay from(ChannelRef incoming) {
        return new HoldingRelay(rules.from(incoming), programs, lately);
    }

    @Override
    public boolean isHolding() {
        return programs.getAsBoolean();
    }

    @Override
    public boolean mayHoldAgain() {
        return lately.getAsBoolean();
    }

    @Override
    public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
            int blockHeight) {
        return rules.choose(incoming, payload, refused, blockHeight);
    }

    @Override
    public Optional<ShortChannelId> channelWith(PublicKey peer) {
        return rules.channelWith(peer);
    }

    @Override
    public FailureMessage busy(ShortChannelId named) {
        return rules.busy(named);
    }

    @Override
    public int minimumBlocksLeft() {
        return rules.minimumBlocksLeft();
    }

    @Override
    public boolean haveSamePeer(ChannelRef one, ChannelRef other) {
        return rules.haveSamePeer(one, other);
    }

    @Override
    public boolean admits(ChannelRef other, List<Usage> usages) {
        return rules.admits(other, usages);
    }
}
