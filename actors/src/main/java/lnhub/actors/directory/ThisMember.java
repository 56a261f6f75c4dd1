package lnhub.actors.directory;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.units.Bytes;

/**
 * Answers for what this process has, a page at a time: it keeps nothing between two pages, and who asks determines how
 * fast they come. A channel that would make its page larger than {@link #PAGE_BYTES} comes with the next one, alone if
 * need be: a state with 966 HTLCs and a history that stalls takes most of a megabyte.
 */
final class ThisMember extends AbstractBehavior<QueryMessage> {
    static final ServiceKey<QueryMessage> KEY = ServiceKeys.named("this-process");
    static final int PAGE_BYTES = 100_000;

    private final Hosted hosted;
    private final KryoCodec codec;
    private final Consumer<Set<ActorRef<QueryMessage>>> members;

    /** @param members told of all that answer, those that cannot be reached too */
    static Behavior<QueryMessage> create(Hosted hosted, KryoCodec codec,
            Consumer<Set<ActorRef<QueryMessage>>> members) {
        return Behaviors.<QueryMessage>supervise(Behaviors.setup(context ->
                new ThisMember(context, hosted, codec, members))).onFailure(SupervisorStrategy.restart());
    }

    private ThisMember(ActorContext<QueryMessage> context, Hosted hosted, KryoCodec codec,
            Consumer<Set<ActorRef<QueryMessage>>> members) {
        super(context);
        this.hosted = hosted;
        this.codec = codec;
        this.members = members;
        ActorRef<Receptionist.Command> receptionist = context.getSystem().receptionist();
        ServiceKeys.register(context.getSystem(), KEY, context.getSelf());
        receptionist.tell(Receptionist.subscribe(KEY,
                context.messageAdapter(Receptionist.Listing.class, QueryMessage.Members::new)));
    }

    @Override
    public Receive<QueryMessage> createReceive() {
        return newReceiveBuilder().onMessage(QueryMessage.class, this::onMessage).build();
    }

    private Behavior<QueryMessage> onMessage(QueryMessage question) {
        switch (question) {
            case QueryMessage.Page page -> page.replyTo().tell(answer(page));
            case QueryMessage.Members found ->
                    members.accept(Set.copyOf(found.listing().getAllServiceInstances(KEY)));
        }
        return this;
    }

    private QueryMessage.Answer answer(QueryMessage.Page page) {
        List<Bytes> encoded = new ArrayList<>();
        Optional<MemberQuery> next = Optional.empty();
        int bytes = 0;
        Iterator<Hosted.Item> rest = hosted.items(page.wanted()).iterator();
        while (rest.hasNext()) {
            Hosted.Item item = rest.next();
            byte[] one = codec.encode(item.answered());
            if (next.isPresent() && bytes + one.length > PAGE_BYTES) {
                return new QueryMessage.Answer(List.copyOf(encoded), next);
            }
            encoded.add(Bytes.wrap(one));
            bytes += one.length;
            next = Optional.of(item.next());
        }
        return new QueryMessage.Answer(List.copyOf(encoded), Optional.empty());
    }
}
