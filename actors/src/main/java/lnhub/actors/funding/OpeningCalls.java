package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.api.OpenChannel;
import lnhub.actors.api.OpenUpdate;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.services.ApiServices;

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

    public Subscription open(OpenChannel request, Updates<OpenUpdate> updates) {
        return open(request, Wishes.NONE, updates);
    }
}
