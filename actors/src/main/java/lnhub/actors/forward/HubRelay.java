package lnhub.actors.forward;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.MessageCodec;
import lnhub.routing.forward.Candidate;
import lnhub.routing.forward.ForwardCheck;
import lnhub.routing.forward.ForwardDecision;
import lnhub.routing.forward.ForwardFailure;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.ForwardRequest;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** Chooses the next channel by {@link ForwardCheck}'s rules, from the picture in {@link NodeChannels}. */
public final class HubRelay implements Relay {
    private final NodeChannels channels;
    private final ForwardLimits limits;
    private final Function<ShortChannelId, Optional<ChannelUpdate>> updates;
    private final BooleanSupplier awake;
    private final BooleanSupplier defenceless;
    /** By which it comes what is to go on; empty: it is not known. */
    private final Optional<ChannelRef> incoming;

    /**
     * @param updates our latest channel_update for a channel of ours
     * @param awake whether all channels have had time to wake up since the process started
     */
    public HubRelay(NodeChannels channels, ForwardLimits limits,
            Function<ShortChannelId, Optional<ChannelUpdate>> updates, BooleanSupplier awake) {
        this(channels, limits, updates, awake, () -> false, Optional.empty());
    }

    private HubRelay(NodeChannels channels, ForwardLimits limits,
            Function<ShortChannelId, Optional<ChannelUpdate>> updates, BooleanSupplier awake,
            BooleanSupplier defenceless, Optional<ChannelRef> incoming) {
        this.channels = channels;
        this.limits = limits;
        this.updates = updates;
        this.awake = awake;
        this.defenceless = defenceless;
        this.incoming = incoming;
    }

    /** @param defenceless whether the incoming HTLC could not be claimed on chain: nothing is forwarded then */
    public HubRelay unless(BooleanSupplier defenceless) {
        return new HubRelay(channels, limits, updates, awake, defenceless, incoming);
    }

    @Override
    public Relay from(ChannelRef incoming) {
        return new HubRelay(channels, limits, updates, awake, defenceless, Optional.of(incoming));
    }

    @Override
    public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
            int blockHeight) {
        Optional<NodeChannel> named = channels.get(payload.shortChannelId())
                .filter(_ -> !channels.isHidden(payload.shortChannelId()));
        if (named.isEmpty()) {
            return new Choice.Decline(unknown(payload.shortChannelId()));
        }
        if (named.get().hasRetired(payload.shortChannelId(), blockHeight)) {
            return new Choice.Decline(new FailureMessage.UnknownNextPeer());
        }
        // The named one first: its failure is the one the sender is told (BOLT 4, "Non-strict Forwarding").
        List<NodeChannel> able = new ArrayList<>(channels.with(named.get().peer()));
        able.sort(Comparator.comparing(channel -> !channel.ref().equals(named.get().ref())));
        List<Candidate> candidates = able.stream().filter(channel -> !refused.contains(channel.ref()))
                .map(this::candidate).toList();
        if (candidates.isEmpty() || defenceless.getAsBoolean() || channels.rejectHtlc().isOn()) {
            return new Choice.Decline(busy(payload.shortChannelId()));
        }
        ForwardRequest request = new ForwardRequest(incoming.amountMsat(), incoming.cltvExpiry(),
                payload.amountToForwardMsat(), payload.outgoingCltv(), incoming.paymentHash().hashCode(),
                inboundFees());
        return switch (ForwardCheck.check(request, candidates, blockHeight, limits)) {
            case ForwardDecision.Forward forward ->
                    new Choice.Via(new ChannelRef(forward.channelIds().getFirst()));
            case ForwardDecision.Refuse refuse -> new Choice.Decline(
                    message(refuse.failure(), payload.shortChannelId()));
        };
    }

    private List<InboundFee> inboundFees() {
        return incoming.flatMap(channels::get).map(channels::accepted).orElse(List.of()).stream()
                .map(RelayPolicy::inbound).toList();
    }

    @Override
    public Optional<ShortChannelId> channelWith(PublicKey peer) {
        return channels.with(peer).stream().findFirst().map(channel -> channel.params().alias());
    }

    @Override
    public FailureMessage busy(ShortChannelId named) {
        return new FailureMessage.TemporaryChannelFailure(update(named).orElse(Bytes.EMPTY));
    }

    @Override
    public int minimumBlocksLeft() {
        return limits.minimumBlocksLeft();
    }

    /** Names that are alike prove nothing: a peer could be counted with another, and take what is left to that one. */
    @Override
    public boolean haveSamePeer(ChannelRef one, ChannelRef other) {
        return one.equals(other) || one.isOfSamePeer(other)
                && channels.get(one).map(NodeChannel::peer).equals(channels.get(other).map(NodeChannel::peer));
    }

    @Override
    public boolean admits(ChannelRef other, List<Usage> usages) {
        return incoming.flatMap(channels::get).map(own -> channels.reputations().admits(own.peer(),
                channels.get(other).map(NodeChannel::peer), usages)).orElse(true);
    }

    /**
     * A channel that still wakes up, here or in the process that takes it over, is only away: unknown_next_peer is for
     * ever, and payers would avoid it long after it is back.
     */
    private FailureMessage unknown(ShortChannelId named) {
        return awake.getAsBoolean() && update(named).isEmpty() ? new FailureMessage.UnknownNextPeer() : busy(named);
    }

    private Optional<Bytes> update(ShortChannelId named) {
        return updates.apply(named).filter(_ -> !channels.isHidden(named))
                .map(ours -> Bytes.wrap(MessageCodec.encode(ours)));
    }

    private Candidate candidate(NodeChannel channel) {
        return new Candidate(channel.ref().value(), channels.accepted(channel), channel.sendableMsat(),
                channel.freeSlots(), channel.usable());
    }

    /**
     * With our channel_update, which BOLT 4 leaves to us: lnd cannot read a failure of this kind without one, and then
     * avoids the whole node for a quarter of an hour; with it, it pays by the new terms at once. Only in
     * temporary_channel_failure can it be missing, so that is what we say while we have none. It is that of the
     * short_channel_id which the sender named, so it tells of no other channel.
     */
    private FailureMessage message(ForwardFailure failure, ShortChannelId named) {
        Bytes update = update(named).orElse(Bytes.EMPTY);
        FailureMessage message = message(failure, update);
        return message.isUpdate() && update.isEmpty() ? new FailureMessage.TemporaryChannelFailure(update) : message;
    }

    /**
     * Of a peer that is away we say temporary_channel_failure, which BOLT 4 has for whatever is transient: Eclair
     * cannot read a channel_disabled with the two zero bytes that BOLT 4 demands, and would blame every node on the
     * way.
     */
    private static FailureMessage message(ForwardFailure failure, Bytes update) {
        return switch (failure) {
            case ForwardFailure.UnknownNextPeer f -> new FailureMessage.UnknownNextPeer();
            case ForwardFailure.TemporaryChannelFailure f -> new FailureMessage.TemporaryChannelFailure(update);
            case ForwardFailure.AmountBelowMinimum f -> new FailureMessage.AmountBelowMinimum(f.htlcMsat(), update);
            case ForwardFailure.FeeInsufficient f -> new FailureMessage.FeeInsufficient(f.htlcMsat(), update);
            case ForwardFailure.IncorrectCltvExpiry f ->
                    new FailureMessage.IncorrectCltvExpiry(f.cltvExpiry(), update);
            case ForwardFailure.ExpiryTooSoon f -> new FailureMessage.ExpiryTooSoon(update);
            case ForwardFailure.ChannelDisabled f -> new FailureMessage.TemporaryChannelFailure(update);
            case ForwardFailure.ExpiryTooFar f -> new FailureMessage.ExpiryTooFar();
        };
    }
}
