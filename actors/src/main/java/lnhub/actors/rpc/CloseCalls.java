package lnhub.actors.rpc;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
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
public record CloseCalls(ApiServices services) {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    public Subscription close(CloseChannel request, Updates<CloseUpdate> updates) {
        ActorRef<CloseStream.Message> stream =
                services.spawn("close-stream", CloseStream.create(services, request, updates));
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
        services.tell(ref, command);
        return services.ask(ref, ChannelCommand.Query::new, ANSWER_WITHIN);
    }
}
