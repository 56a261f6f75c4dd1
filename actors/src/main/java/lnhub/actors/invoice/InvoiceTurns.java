package lnhub.actors.invoice;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Lets a few invoices be read at a time. Akka has one queue for all entities that are to be read, and HTLCs with
 * unknown hashes cost nothing: the channels of a dead process would wait behind thousands of those.
 */
final class InvoiceTurns extends AbstractBehavior<InvoiceTurns.Message> {
    /** Of Akka's fifty places; more than the journal has connections. */
    private static final int AT_ONCE = 16;
    private static final int MAX_TOLD = 100_000;

    sealed interface Message {
    }

    private record Waits(ActorRef<InvoiceCommand> invoice) implements Message {
    }

    /** It is read, or has ended. */
    private record Done(ActorRef<InvoiceCommand> invoice) implements Message {
    }

    private final SequencedSet<ActorRef<InvoiceCommand>> waiting = new LinkedHashSet<>();
    private final Set<ActorRef<InvoiceCommand>> reading = new HashSet<>();

    InvoiceTurns(ActorContext<Message> context) {
        super(context);
    }

    /** An invoice that keeps what it is told until its turn. @param entity made with what to run when it is read */
    static Behavior<InvoiceCommand> inTurn(ActorRef<Message> turns,
            Function<Runnable, Behavior<InvoiceCommand>> entity) {
        return Behaviors.setup(context -> {
            EarlyStop stop = new EarlyStop();
            return Behaviors.intercept(() -> stop, waiting(turns, entity.apply(() -> {
                stop.allowed = false;
                turns.tell(new Done(context.getSelf()));
            })));
        });
    }

    /**
     * Until one that was told to stop has done so, its shard keeps each repetition for it. So it does not wait to be
     * read first, where all that it was told comes again.
     */
    private static final class EarlyStop extends BehaviorInterceptor<InvoiceCommand, InvoiceCommand> {
        private boolean allowed = true;

        EarlyStop() {
            super(InvoiceCommand.class);
        }

        @Override
        public Behavior<InvoiceCommand> aroundReceive(TypedActorContext<InvoiceCommand> context, InvoiceCommand message,
                ReceiveTarget<InvoiceCommand> invoice) {
            if (allowed && message instanceof InvoiceCommand.Stop) {
                return Behaviors.stopped();
            }
            allowed &= message.repeated().isPresent() || message instanceof InvoiceCommand.Next;
            return invoice.apply(context, message);
        }
    }

    private static Behavior<InvoiceCommand> waiting(ActorRef<Message> turns, Behavior<InvoiceCommand> entity) {
        return Behaviors.setup(context -> {
            turns.tell(new Waits(context.getSelf()));
            Set<InvoiceCommand> kept = new HashSet<>();
            return Behaviors.withStash(MAX_TOLD, told -> Behaviors.receive(InvoiceCommand.class)
                    .onMessage(InvoiceCommand.Next.class, turn -> told.unstashAll(entity))
                    .onAnyMessage(message -> {
                        if (message.repeated().map(kept::add).orElse(true)) {
                            told.stash(message);
                        }
                        return Behaviors.same();
                    }).build());
        });
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::on).build();
    }

    private Behavior<Message> on(Message message) {
        switch (message) {
            case Waits(ActorRef<InvoiceCommand> invoice) -> {
                getContext().watchWith(invoice, new Done(invoice));
                waiting.add(invoice);
            }
            case Done(ActorRef<InvoiceCommand> invoice) -> {
                getContext().unwatch(invoice);
                waiting.remove(invoice);
                reading.remove(invoice);
            }
        }
        while (reading.size() < AT_ONCE && !waiting.isEmpty()) {
            ActorRef<InvoiceCommand> next = waiting.removeFirst();
            reading.add(next);
            next.tell(new InvoiceCommand.Next());
        }
        return this;
    }
}
