package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.Bytes32;

/** Each channel that is opened has an actor that tells how it goes on. */
public final class OpeningCalls implements OpeningApi {
    private final ApiServices services;
    private final AtomicLong streams = new AtomicLong();

    public OpeningCalls(ApiServices services) {
        this.services = services;
    }

    @Override
    public Subscription open(OpenChannel request, Wishes wishes, Updates<OpenUpdate> updates) {
        ActorRef<OpenStream.Message> stream = services.system().systemActorOf(
                OpenStream.create(services, request, wishes, updates), "open-stream-" + streams.incrementAndGet(),
                Props.empty());
        return () -> stream.tell(new OpenStream.Cancel());
    }

    @Override
    public CompletionStage<Map<Bytes32, String>> memos(List<Bytes32> fundingTxids) {
        return services.tables().ask(() -> services.tables().labels().of(fundingTxids));
    }
}
