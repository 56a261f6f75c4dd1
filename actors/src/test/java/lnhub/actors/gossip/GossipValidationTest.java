package lnhub.actors.gossip;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.Outcome;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One turn runs at a time: all later gossip, our own updates and that of other processes too, waits for its end. */
class GossipValidationTest {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<Outcome> judged = kit.createTestProbe();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aMistakeCostsOneMessage() {
        failsOnce(() -> {
            throw new IllegalStateException("a mistake");
        });
        judged.expectMessageClass(Outcome.Rejected.class, PATIENCE);
        judged.expectMessageClass(Outcome.Accepted.class, PATIENCE);
    }

    @Test
    void aMomentWithoutMemoryCostsNone() {
        failsOnce(() -> {
            throw new OutOfMemoryError("for a moment");
        });
        judged.expectMessageClass(Outcome.Accepted.class, PATIENCE);
        judged.expectMessageClass(Outcome.Accepted.class, PATIENCE);
    }

    private void failsOnce(Runnable failure) {
        AtomicBoolean first = new AtomicBoolean(true);
        GossipValidation.Step step = view -> {
            if (first.getAndSet(false)) {
                failure.run();
            }
            return new Outcome.Accepted(view, List.of());
        };
        kit.spawn(Behaviors.supervise(Behaviors.<GossipCommand>setup(context -> judgesTwice(context, step)))
                .onFailure(SupervisorStrategy.resume()));
    }

    /** In two turns, as the gossip actor does. */
    private Behavior<GossipCommand> judgesTwice(ActorContext<GossipCommand> context, GossipValidation.Step step) {
        GossipValidation validation = new GossipValidation(context, ForkJoinPool.commonPool(),
                NetworkView.of(GossipRules.standard(Party.CHAIN, GossipFixture.US.id()), Graph.EMPTY));
        validation.submit(step, judged.ref()::tell);
        validation.next(Optional::empty);
        validation.submit(step, judged.ref()::tell);
        context.getSelf().tell(new GossipInternal.Tick());
        return Behaviors.receiveMessage(message -> {
            if (message instanceof GossipInternal.TurnOver over) {
                validation.over(over);
            }
            validation.next(Optional::empty);
            return Behaviors.same();
        });
    }
}
