package lnhub.actors.rpc;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseStream;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/** Closes and abandons channels. */
public final class CloseCalls {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final AtomicLong streams = new AtomicLong();
    private final ApiServices services;

    public CloseCalls(ApiServices services) {
        this.services = services;
    }

    public Subscription close(CloseChannel request, Updates<CloseUpdate> updates) {
        ActorRef<CloseStream.Message> stream = services.system().systemActorOf(
                CloseStream.create(services, request, updates), "close-stream-" + streams.incrementAndGet(),
                Props.empty());
        return () -> stream.tell(new CloseStream.Cancel());
    }

    public CompletionStage<Void> abandon(OutPoint funding) {
        return services.channels().members().find(funding).thenCompose(found -> {
            ShownChannel known = found.orElseThrow(() -> Refusals.notFound("channel not found"));
            boolean unpublished = known.state() instanceof Live live && live.funded().awaitsPublication();
            if (!unpublished) {
                return tell(known.ref(), new Command.Abandon());
            }
            return new UnpublishedFunding(services).require(funding).thenCompose(so ->
                    tell(known.ref(), new Command.FundingWithdrawn(Closed.GIVEN_UP)));
        }).thenApply(now -> {
            if (!(now.state() instanceof Closed)) {
                throw Refusals.precondition("the channel is not abandoned, since there may be money in it: close it,"
                        + " with force if its peer is away");
            }
            return null;
        });
    }

    private CompletionStage<ChannelCommand.Snapshot> tell(ChannelRef ref, Command command) {
        RecipientRef<ChannelCommand> channel = services.channels().entities().apply(ref);
        channel.tell(new ChannelCommand.Tell(command));
        return AskPattern.ask(channel, ChannelCommand.Query::new, ANSWER_WITHIN, services.system().scheduler());
    }
}
