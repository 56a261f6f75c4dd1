package lnhub.actors.news;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.forward.ChannelRecords;
import lnhub.actors.forward.ForwardCounts;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.PayloadResult;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.units.ShortChannelId;

/**
 * Makes news of one thing that a channel has recorded about its HTLCs. Of one that is forwarded the outgoing channel
 * tells what becomes of it, since only that knows both; the incoming one tells what this node has refused itself.
 */
public final class HtlcReports {
    private static final ShortChannelId UNKNOWN = new ShortChannelId(0);

    private final NodeChannels channels;
    private final Funded funded;
    private final ChannelRecords.Step step;
    private final Consumer<HtlcNews> feed;

    private HtlcReports(NodeChannels channels, Funded funded, ChannelRecords.Step step, Consumer<HtlcNews> feed) {
        this.channels = channels;
        this.funded = funded;
        this.step = step;
        this.feed = feed;
    }

    public static void start(NodeChannels channels, Feed<HtlcNews> feed) {
        channels.records().listen(step -> {
            if (feed.isWanted() && step.before() instanceof Live live) {
                HtlcReports reports = new HtlcReports(channels, live.funded(), step, feed::tell);
                step.decision().events().forEach(reports::report);
            }
        });
    }

    private void report(Event event) {
        switch (event) {
            case Event.ForwardAssigned assigned when assigned.assignment() instanceof Assignment.ToChannel ->
                    received(assigned.htlcId()).ifPresent(htlc ->
                            feed.accept(new HtlcNews.Admitted(place(htlc.id()), shown(htlc))));
            case Event.CommitmentSent sent -> sent.updates().forEach(this::signed);
            case Event.CommitmentReceived received -> {
                received.updates().forEach(this::fulfilled);
                funded.commitments().received().htlcs().forEach(this::ended);
            }
            case Event.RevocationReceived revoked ->
                    funded.commitments().offered().htlcs().forEach(this::failed);
            case Event.OfferedResolved resolved -> resolved.outcomes().forEach((id, outcome) ->
                    offered(id).ifPresent(htlc -> answered(htlc, outcome)));
            case Event.SettlementRecorded recorded ->
                    received(recorded.htlcId()).ifPresent(htlc -> settled(htlc, recorded.settlement()));
            case Event.LocalRefused refused -> refused(refused);
            case Event.ForwardsEarned earned -> earned.forwards().forEach(forward ->
                    received(forward.htlcId()).ifPresent(htlc -> ended(htlc, true, true)));
            default -> { }
        }
    }

    private Optional<Htlc.Received> received(long id) {
        return funded.commitments().received().get(id);
    }

    private Optional<Htlc.Offered> offered(long id) {
        return funded.commitments().offered().get(id);
    }

    private Origin.Forwarded place(long id) {
        return new Origin.Forwarded(funded.params().ref(), id);
    }

    private HtlcEvent.Htlc shown(Htlc htlc) {
        return shown(htlc.id(), htlc.amountMsat(), htlc.cltvExpiry());
    }

    private HtlcEvent.Htlc shown(long id, long amountMsat, long cltvExpiry) {
        return new HtlcEvent.Htlc(funded.routingId().orElse(UNKNOWN), id, amountMsat, cltvExpiry);
    }

    // --- those that we offer ---

    private void tell(Origin origin, HtlcEvent.Htlc outgoing, What what) {
        feed.accept(new HtlcNews.Happened(
                origin instanceof Origin.Forwarded forwarded ? Optional.of(forwarded) : Optional.empty(),
                new HtlcEvent(Optional.empty(), Optional.of(outgoing), what, step.atMs())));
    }

    private void signed(Update update) {
        switch (update) {
            case Update.Add add -> tell(add.origin().orElseThrow(),
                    shown(add.id(), add.amountMsat(), add.cltvExpiry()), new What.Offered());
            // What was recorded before was told then.
            case Update.Remove remove -> received(remove.id()).filter(htlc -> htlc.settlement().isEmpty())
                    .ifPresent(htlc -> settled(htlc, remove.settlement()));
            case Update.Fee fee -> { }
        }
    }

    private void fulfilled(Update update) {
        if (update instanceof Update.Remove remove && remove.settlement().isFulfilled()) {
            offered(remove.id()).ifPresent(htlc -> answered(htlc, remove.settlement()));
        }
    }

    private void failed(Htlc.Offered htlc) {
        htlc.removal().filter(removal -> removal.stage() == Stage.ACKED && !removal.settlement().isFulfilled())
                .ifPresent(removal -> answered(htlc, removal.settlement()));
    }

    private void answered(Htlc.Offered htlc, Settlement outcome) {
        tell(htlc.origin(), shown(htlc), outcome instanceof Settlement.Fulfilled fulfilled
                ? new What.Settled(fulfilled.preimage()) : new What.Failed());
    }

    /** One that was given up with its connection has no offer any more that would tell its amount. */
    private void refused(Event.LocalRefused refused) {
        HtlcEvent.Htlc htlc = step.cause() instanceof Command.OfferHtlc asked
                ? shown(0, asked.offer().amountMsat(), asked.offer().cltvExpiry()) : shown(0, 0, 0);
        tell(refused.origin(), htlc, refusal(FailureMessage.decode(refused.failure()), Optional.of(htlc)));
    }

    private What.Refused refusal(FailureMessage failure, Optional<HtlcEvent.Htlc> outgoing) {
        return new What.Refused(failure.code(), outgoing
                .filter(_ -> failure instanceof FailureMessage.TemporaryChannelFailure)
                .map(htlc -> ForwardCounts.cause(channels.get(htlc.channel()), htlc.amountMsat()))
                .orElse(HtlcEvent.Cause.OTHER));
    }

    // --- those of the peer's ---

    private void tell(Htlc.Received incoming, Optional<HtlcEvent.Htlc> outgoing, What what) {
        feed.accept(new HtlcNews.Happened(Optional.empty(),
                new HtlcEvent(Optional.of(shown(incoming)), outgoing, what, step.atMs())));
    }

    private void ended(Htlc.Received htlc) {
        htlc.removal().filter(removal -> removal.stage() == Stage.ACKED)
                .ifPresent(removal -> ended(htlc, removal.settlement().isFulfilled(), false));
    }

    private void ended(Htlc.Received htlc, boolean settled, boolean onChain) {
        tell(htlc, Optional.empty(), new What.Ended(settled, onChain));
    }

    private void settled(Htlc.Received htlc, Settlement settlement) {
        boolean goesOn = htlc.assignment().orElse(null) instanceof Assignment.ToChannel;
        if (settlement instanceof Settlement.Fulfilled fulfilled) {
            if (!goesOn) {
                tell(htlc, Optional.empty(), new What.Settled(fulfilled.preimage()));
            }
        } else if (!goesOn || !step.decision().link().acks().taken().contains(htlc.id())) {
            refused(htlc, settlement);
        }
    }

    /** Of an onion that cannot be read nobody knows where it was to go; lnd does not tell of those either. */
    private void refused(Htlc.Received htlc, Settlement settlement) {
        if (step.nodeKey().peelAccepted(htlc.onion(), htlc.paymentHash(), htlc.pathKey())
                instanceof PeelResult.Peeled peeled) {
            failure(peeled.onion(), settlement).ifPresent(failure ->
                    tell(htlc, wanted(peeled.onion()), refusal(failure, wanted(peeled.onion()))));
        }
    }

    private static Optional<FailureMessage> failure(PeeledOnion onion, Settlement settlement) {
        return switch (settlement) {
            case Settlement.Rejected rejected -> Optional.of(FailureMessage.decode(rejected.failure()));
            case Settlement.Failed failed -> FailureOnion.unwrap(List.of(onion.sharedSecret()), failed.reason())
                    .map(FailureOnion.Attributed::failure);
            case Settlement.FailedMalformed malformed -> Optional.of(malformed)
                    .filter(blinded -> blinded.failureCode() == FailureMessage.INVALID_ONION_BLINDING)
                    .map(blinded -> new FailureMessage.InvalidOnionBlinding(blinded.sha256OfOnion()));
            case Settlement.Fulfilled fulfilled -> Optional.empty();
        };
    }

    /** What the sender has asked for; nothing is known of it where that cannot be read. */
    private static Optional<HtlcEvent.Htlc> wanted(PeeledOnion onion) {
        if (onion.last()) {
            return Optional.empty();
        }
        return Optional.of(HopPayload.decode(onion.payload(), false) instanceof PayloadResult.Valid valid
                && valid.payload() instanceof HopPayload.Forward forward
                ? new HtlcEvent.Htlc(forward.shortChannelId(), 0, forward.amountToForwardMsat(), forward.outgoingCltv())
                : new HtlcEvent.Htlc(UNKNOWN, 0, 0, 0));
    }
}
