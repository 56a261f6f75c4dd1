package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.DeleteMessagesSuccess;
import akka.persistence.Persistence;
import akka.persistence.RecoveryPermitter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * As in {@link InterruptedDeletionTest}, but the journal's answer comes while the next incarnation waits for its turn
 * to be read, and something waits for it that is written.
 */
@Timeout(120)
class DeletionAnsweredBeforeTheReadTest extends ChannelEntityFixture {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theChannelComesBack(boolean deletionEndsMeanwhile) throws Exception {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        assertAnswers(channel);
        TestProbe<Object> others = kit.createTestProbe();
        forEachPlace(RecoveryPermitter.RequestRecoveryPermit$.MODULE$, others);
        restartByAMistake(channel);

        if (deletionEndsMeanwhile) {
            Adapter.toClassic(channel).tell(new DeleteMessagesSuccess(1), Adapter.toClassic(others.ref()));
        }
        // It stands for whatever is recorded: a preimage that another channel repeats, say.
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
        forEachPlace(RecoveryPermitter.ReturnRecoveryPermit$.MODULE$, others);

        assertAnswers(channel);
    }

    /** Its clock throws until it starts again. */
    private void restartByAMistake(ActorRef<ChannelCommand> channel) throws Exception {
        CompletableFuture<Void> restarted = new CompletableFuture<>();
        starting = () -> {
            later = Duration.ZERO;
            restarted.complete(null);
        };
        later = null;
        channel.tell(new ChannelCommand.Tick());
        restarted.get();
    }

    private void forEachPlace(Object message, TestProbe<Object> others) {
        int places = kit.system().settings().config().getInt("akka.persistence.max-concurrent-recoveries");
        for (int i = 0; i < places; i++) {
            Persistence.get(kit.system()).recoveryPermitter().tell(message, Adapter.toClassic(others.ref()));
        }
    }

    private void assertAnswers(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        assertThat(answered.receiveMessage(SOON).state().name()).isEqualTo("Normal");
    }
}
