package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * After an outage of bitcoind the watcher tells of preimages first, and that this was all when it has read the mempool.
 * A channel that fails with an exception in between starts again, and has forgotten what it had not recorded.
 */
@Tag("ci")
@Timeout(120)
class CaughtUpBeforeARestartTest extends ChannelEntityFixture {
    private ActorRef<ChannelCommand> channel;
    private Origin origin;

    @BeforeEach
    void closedByThePeerWithAnHtlcOfOurs() {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(1));
        events.addAll(TestStates.offered(500_000_000, 610));
        Commitments commitments = ((Live) ChannelState.NEW.apply(new Event.Recorded(events))).funded().commitments();
        origin = commitments.offered().get(0).orElseThrow().origin();
        Bytes peers = CommitmentTransactions.remote(commitments, commitments.remote().point(),
                commitments.remote().number(), View.REMOTE).unsignedTransaction();
        channel = recovered(events);
        watcherHearsOfTheStart();
        channel.tell(new ChannelCommand.Tell(new Command.OutputSpent(TestStates.funding(1), peers, 600,
                Bytes32.ZEROES)));
        state();
    }

    @Test
    void whatWasMeantForTheIncarnationBeforeFailsNoHtlcUpstream() {
        restart(this::caughtUp);
        assertThat(failedWhenUpstreamExpires()).isEmpty();
    }

    @Test
    void norDoesWhatLayInTheMailboxWhenItFailed() {
        restart(this::caughtUp, () -> { });
        watcherHearsOfTheStart();
        assertThat(failedWhenUpstreamExpires()).isEmpty();
    }

    @Test
    void norWhatTheWatcherSaysBeforeItHasHeardOfTheRestart() {
        restart(() -> { });
        state();
        caughtUp();
        assertThat(failedWhenUpstreamExpires()).isEmpty();
    }

    @Test
    void theAnswerToItsOwnQuestionDoes() {
        restart(() -> { });
        assertThat(failedWhenUpstreamExpires()).isEmpty();
        watcherHearsOfTheStart();
        caughtUp();
        assertThat(failedWhenUpstreamExpires()).containsExactly(0L);
    }

    private void restart(Runnable meanwhile) {
        restart(() -> { }, meanwhile);
    }

    private void restart(Runnable justBefore, Runnable meanwhile) {
        CompletableFuture<Void> started = new CompletableFuture<>();
        starting = () -> {
            readingTheClock = () -> { };
            meanwhile.run();
            started.complete(null);
        };
        readingTheClock = () -> {
            justBefore.run();
            throw new IllegalStateException("the channel is to fail");
        };
        channel.tell(new ChannelCommand.Tick());
        started.join();
    }

    private void caughtUp() {
        localEntities.tell(REF, new Command.CaughtUp(view.heightForDeadlines()));
    }

    private List<Long> failedWhenUpstreamExpires() {
        channel.tell(new ChannelCommand.Tell(new Command.UpstreamExpiring(origin, view.height())));
        return state().failed();
    }

    private OnChain state() {
        TestProbe<ChannelCommand.Snapshot> shown = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(shown.ref()));
        return (OnChain) shown.receiveMessage(Duration.ofSeconds(60)).state();
    }
}
