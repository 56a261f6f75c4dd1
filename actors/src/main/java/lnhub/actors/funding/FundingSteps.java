package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.actors.Stages;
import lnhub.actors.api.Refused;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.actors.funding.StepMessage.Answer;
import lnhub.protocol.units.Bytes32;

/** Finds the channel that a program funds, in whichever process of the node it was asked for. For all threads. */
final class FundingSteps {
    private static final ServiceKey<StepMessage> KEY = ServiceKeys.named("funding-steps");
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);
    private static final int MOST_AT_A_TIME = 200;

    private final ActorSystem<?> system;
    private final Map<Bytes32, ActorRef<OpenStream.Message>> here = new ConcurrentHashMap<>();
    private final ActorRef<StepMessage> self;
    private volatile Set<ActorRef<StepMessage>> processes = Set.of();

    FundingSteps(ActorSystem<?> system) {
        this.system = system;
        this.self = system.systemActorOf(listen(), "funding-steps-" + UUID.randomUUID(), Props.empty());
    }

    private Behavior<StepMessage> listen() {
        return Behaviors.setup(context -> {
            ActorRef<Receptionist.Command> receptionist = context.getSystem().receptionist();
            receptionist.tell(Receptionist.register(KEY, context.getSelf()));
            receptionist.tell(Receptionist.subscribe(KEY,
                    context.messageAdapter(Receptionist.Listing.class, StepMessage.Processes::new)));
            return Behaviors.receiveMessage(message -> {
                switch (message) {
                    case StepMessage.Processes found ->
                            processes = Set.copyOf(found.listing().getAllServiceInstances(KEY));
                    case StepMessage.Ask ask -> answer(ask);
                }
                return Behaviors.same();
            });
        });
    }

    private void answer(StepMessage.Ask ask) {
        ActorRef<OpenStream.Message> stream = here.get(ask.id());
        if (stream == null) {
            ask.replyTo().tell(Answer.UNKNOWN);
        } else {
            stream.tell(new OpenStream.Stepped(ask.step(), ask.replyTo()));
        }
    }

    /** @throws Refused when there is no room for another one */
    void requireRoom(Bytes32 id) {
        if (here.containsKey(id)) {
            throw new Refused(Refused.Code.ALREADY_EXISTS, "another channel with this pending_chan_id is being opened");
        }
        if (here.size() >= MOST_AT_A_TIME) {
            throw new Refused(Refused.Code.RESOURCE_EXHAUSTED, MOST_AT_A_TIME + " channels wait for their funding");
        }
    }

    void add(Bytes32 id, ActorRef<OpenStream.Message> stream) {
        here.put(id, stream);
    }

    void remove(Bytes32 id, ActorRef<OpenStream.Message> stream) {
        here.remove(id, stream);
    }

    CompletionStage<Void> tell(Bytes32 id, FundingStep step) {
        return ask(self, id, step).thenCompose(answer -> answer.equals(Answer.UNKNOWN) ? elsewhere(id, step)
                : CompletableFuture.completedFuture(answer)).thenAccept(answer -> {
                    if (!answer.refusal().isEmpty()) {
                        throw new Refused(Refused.Code.valueOf(answer.refusal()), answer.text());
                    }
                });
    }

    private CompletionStage<Answer> ask(ActorRef<StepMessage> process, Bytes32 id, FundingStep step) {
        return AskPattern.<StepMessage, Answer>ask(process, replyTo -> new StepMessage.Ask(id, step, replyTo),
                ANSWER_WITHIN, system.scheduler()).exceptionally(silence -> Answer.SILENCE);
    }

    private CompletionStage<Answer> elsewhere(Bytes32 id, FundingStep step) {
        return Stages.all(processes.stream().filter(process -> process.path().address().hasGlobalScope())
                .map(process -> ask(process, id, step))).thenApply(all -> {
            List<Answer> answers = all.stream().filter(answer -> !answer.equals(Answer.UNKNOWN)).toList();
            return answers.stream().filter(answer -> !answer.equals(Answer.SILENCE)).findFirst()
                    .orElse(answers.isEmpty() ? Answer.UNKNOWN : Answer.SILENCE);
        });
    }
}
