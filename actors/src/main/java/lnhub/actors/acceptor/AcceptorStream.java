package lnhub.actors.acceptor;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One program that decides on channels, as long as it is connected to this process. */
final class AcceptorStream extends AbstractBehavior<AcceptorMessage> {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptorStream.class);
    /** Peers that may wait for one program. */
    static final int MAX_WAITING = 200;
    /** With all places taken, those of twelve minutes. */
    private static final int MAX_OVERDUE = 10_000;
    /** A program that is wrong is so about every channel, and peers can ask for any number. */
    private static final int MAX_LOGGED = 10;

    private final Updates<AcceptorRequest> program;
    private final AnswerCheck check;
    private final TimerScheduler<AcceptorMessage> timers;
    private final Map<Bytes32, AcceptorMessage.Question> waiting = new HashMap<>();
    /** Ids whose answer may still come, the oldest first: it would pass for that to another channel. */
    private final SequencedSet<Bytes32> overdue = new LinkedHashSet<>();
    private boolean left;
    private int logged;

    static Behavior<AcceptorMessage> create(Updates<AcceptorRequest> program, AnswerCheck check) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                new AcceptorStream(context, timers, program, check)));
    }

    private AcceptorStream(ActorContext<AcceptorMessage> context, TimerScheduler<AcceptorMessage> timers,
            Updates<AcceptorRequest> program, AnswerCheck check) {
        super(context);
        this.program = program;
        this.check = check;
        this.timers = timers;
        context.getSystem().receptionist().tell(Receptionist.register(Acceptors.KEY, context.getSelf()));
    }

    @Override
    public Receive<AcceptorMessage> createReceive() {
        return newReceiveBuilder().onMessage(AcceptorMessage.class, this::onMessage)
                .onSignal(PostStop.class, signal -> stopped()).build();
    }

    private Behavior<AcceptorMessage> onMessage(AcceptorMessage message) {
        switch (message) {
            case AcceptorMessage.Question question -> ask(question);
            case AcceptorMessage.Answered answered -> answered(answered.answer());
            case AcceptorMessage.TooLate late -> tooLate(late.id());
            case AcceptorMessage.Left gone -> {
                left = true;
                return Behaviors.stopped();
            }
        }
        return this;
    }

    /** The program names a channel by the id that its peer has chosen: two with the same one could be mixed up. */
    private void ask(AcceptorMessage.Question question) {
        Bytes32 id = question.request().id();
        if (waiting.size() >= MAX_WAITING || waiting.containsKey(id) || overdue.contains(id)) {
            question.replyTo().tell(Verdict.REJECTED);
            return;
        }
        waiting.put(id, question);
        timers.startSingleTimer(id, new AcceptorMessage.TooLate(id), Acceptors.ANSWER_WITHIN);
        program.next(question.request());
    }

    private void tooLate(Bytes32 id) {
        waiting.remove(id).replyTo().tell(Verdict.REJECTED);
        overdue.add(id);
        if (overdue.size() > MAX_OVERDUE) {
            overdue.removeFirst();
        }
    }

    private void answered(AcceptorResponse answer) {
        overdue.remove(answer.id());
        AcceptorMessage.Question question = waiting.remove(answer.id());
        if (question != null) {
            timers.cancel(answer.id());
            question.replyTo().tell(verdict(answer, question.request()));
        }
    }

    private Verdict verdict(AcceptorResponse answer, AcceptorRequest request) {
        Optional<String> objection = check.objection(answer, request);
        if (objection.isPresent()) {
            if (logged++ < MAX_LOGGED) {
                LOG.warn("a channel acceptor's answer is not possible, and {} may not open its channel: {}",
                        request.nodeId(), objection.get());
            }
            return Verdict.REJECTED;
        }
        if (answer.accept()) {
            return new Verdict.Accepted(answer.terms(), answer.closeAddress().map(check::script));
        }
        return answer.error().isEmpty() ? Verdict.REJECTED : new Verdict.Refused(answer.error());
    }

    private Behavior<AcceptorMessage> stopped() {
        waiting.values().forEach(question -> question.replyTo().tell(Verdict.REJECTED));
        if (!left) {
            program.failed(new Refused(Refused.Code.UNAVAILABLE, "the node is stopping"));
        }
        return this;
    }
}
