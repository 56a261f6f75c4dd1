package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterEvent.MemberDowned;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import java.net.ConnectException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import lnhub.actors.cluster.Failovers;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer with a channel connects to a process that does not host it. That process is a second actor system. */
@Tag("ci")
class RelocationTest extends PeerFixture {
    private static final PeerCommand.Address ADDRESS = new PeerCommand.Address("127.0.0.1", 9001);
    private static final PeerCommand.Address SILENT = new PeerCommand.Address("127.0.0.1", 9002);
    /** Of the HTLC that the channel has offered. */
    private static final int EXPIRY = 700;
    private static final int FIRST_NEAR_HEIGHT =
            EXPIRY + ChannelPolicy.DEFAULT.offeredGraceBlocks() - HtlcDeadlines.NEAR_BLOCKS;
    private static ActorTestKit otherProcess;

    private final Queue<PeerCommand.Address> probed = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void startOtherProcess() throws Exception {
        otherProcess = ActorTestKit.create(TestClusters.ofOne());
    }

    @AfterAll
    static void stopOtherProcess() {
        otherProcess.shutdownTestKit();
    }

    /** The operator's disconnect keeps the ordinary redial out of the way. */
    @BeforeEach
    void hasAChannel() {
        probe = address -> {
            probed.add(address);
            return address.equals(ADDRESS) ? CompletableFuture.completedStage(null) : new CompletableFuture<>();
        };
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        awaitChannels(1);
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        peer.tell(new PeerCommand.Disconnect(kit.system().ignoreRef()));
        channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.PeerDisconnected
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
        announced = List.of(ADDRESS);
    }

    private PeerCommand.Connected connectionAt(TestProbe<ConnectionCommand> remote) {
        String name = ActorRefResolver.get(otherProcess.system()).toSerializationFormat(remote.ref());
        return new PeerCommand.Connected(ActorRefResolver.get(kit.system()).resolveActorRef(name), Features.EMPTY,
                new Command.PeerFeatures(true, true, true, true), new PeerCommand.Address("127.0.0.1", 1), true);
    }

    private TestProbe<ConnectionCommand> arrivesElsewhere() {
        TestProbe<ConnectionCommand> remote = otherProcess.createTestProbe();
        peer.tell(connectionAt(remote));
        return remote;
    }

    private void channelAnswers() {
        ChannelCommand asked = channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Order
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).getLast();
        ((ChannelCommand.Order) asked).replyTo().tell(
                new ChannelCommand.Snapshot(TestStates.withOutgoing(TestStates.normal(1), 1_000_000), false));
    }

    private TestProbe<ConnectionCommand> isSentAway() {
        TestProbe<ConnectionCommand> remote = arrivesElsewhere();
        channelAnswers();
        remote.expectMessageClass(ConnectionCommand.Close.class, SOON);
        dialled.expectMessage(SOON, ADDRESS);
        return remote;
    }

    private void isTakenElsewhereWithoutAProbe() {
        probed.clear();
        arrivesElsewhere().expectMessageClass(ConnectionCommand.Attach.class, SOON);
        assertThat(probed).isEmpty();
    }

    private void arrivesAtItsHost() {
        TestProbe<ConnectionCommand> local = kit.createTestProbe();
        connected(local);
        local.expectMessageClass(ConnectionCommand.Attach.class, SOON);
    }

    @Test
    void theHostClosesTheConnectionAndDialsTheAddressThatAnswers() {
        announced = List.of(SILENT, ADDRESS);
        height = FIRST_NEAR_HEIGHT - 1;

        TestProbe<ConnectionCommand> remote = isSentAway();
        peer.tell(connectionAt(remote));
        TestProbe<ConnectionCommand> local = kit.createTestProbe();
        connected(local);

        assertThat(channel.expectMessageClass(ChannelCommand.PeerConnected.class, SOON).connection())
                .as("the first connection that the channel is told of").isEqualTo(local.ref());
    }

    @Test
    void aConnectionThatArrivesDuringAFailoverIsUsedAtOnce() {
        MemberDowned downed = new MemberDowned(
                Cluster.get(otherProcess.system()).selfMember().copy(MemberStatus.down()));
        channel.awaitAssert(SOON, () -> {
            Adapter.toClassic(kit.system()).eventStream().publish(downed);
            return assertThat(failovers.isUnderWay()).isTrue();
        });

        isTakenElsewhereWithoutAProbe();

        later = Failovers.DURATION.multipliedBy(2);
        isSentAway();
    }

    @Test
    void aRefusedDialIsRepeated() {
        isSentAway();

        dialled.expectMessage(Relocation.DIAL_FOR, ADDRESS);
        dialled.expectMessage(Relocation.DIAL_FOR, ADDRESS);
    }

    @Test
    void aPeerIsNeverSentAwayTwiceInARow() {
        isSentAway();
        later = Relocation.PAUSE_AFTER_FAILURE.multipliedBy(2);

        isTakenElsewhereWithoutAProbe();
    }

    @Test
    void afterAFailedDialThePeerStaysForAnHour() {
        isSentAway();
        isTakenElsewhereWithoutAProbe();

        later = Relocation.PAUSE_AFTER_FAILURE.minusMinutes(5);
        isTakenElsewhereWithoutAProbe();

        later = Relocation.PAUSE_AFTER_FAILURE;
        isSentAway();
    }

    @Test
    void afterASuccessThePeerStaysForAMinute() {
        isSentAway();
        arrivesAtItsHost();
        isTakenElsewhereWithoutAProbe();

        later = Relocation.LEAST_PAUSE;
        isSentAway();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPeerWhoseAddressDoesNotAnswerKeepsItsConnection(boolean refuses) {
        announced = List.of(SILENT);
        if (refuses) {
            probe = _ -> CompletableFuture.failedStage(new ConnectException("refused"));
        }

        TestProbe<ConnectionCommand> remote = arrivesElsewhere();
        channelAnswers();

        remote.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        announced = List.of(ADDRESS);
        isTakenElsewhereWithoutAProbe();
    }

    @Test
    void aPeerKeepsItsConnectionWhileAnHtlcIsNearItsDeadline() {
        height = FIRST_NEAR_HEIGHT;

        TestProbe<ConnectionCommand> remote = arrivesElsewhere();
        channelAnswers();

        remote.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        height = 0;
        later = Relocation.LEAST_PAUSE;
        isSentAway();
    }

    @Test
    void aPeerKeepsItsConnectionIfAChannelDoesNotTellItsDeadlines() {
        arrivesElsewhere().expectMessageClass(ConnectionCommand.Attach.class, SOON);

        assertThat(probed).containsExactly(ADDRESS);
    }

    @Test
    void anOnionAddressIsNotTried() {
        announced = List.of(new PeerCommand.Address("a".repeat(56) + ".onion", 9735));

        isTakenElsewhereWithoutAProbe();
    }

    @Test
    void aPeerWithoutAChannelStaysWhereItArrives() {
        peer.tell(new PeerCommand.Ended(CHANNEL));
        awaitChannels(0);

        isTakenElsewhereWithoutAProbe();
    }

    @Test
    void aPeerThatReconnectsDuringTheProbeIsNotProbedAgain() {
        TestProbe<ConnectionCommand> first = arrivesElsewhere();

        arrivesElsewhere().expectMessageClass(ConnectionCommand.Attach.class, SOON);

        first.expectMessageClass(ConnectionCommand.Close.class, SOON);
        assertThat(probed).containsExactly(ADDRESS);
    }

    @Test
    void aConnectionAtTheHostReplacesTheHeldOne() {
        TestProbe<ConnectionCommand> remote = arrivesElsewhere();

        arrivesAtItsHost();

        remote.expectMessageClass(ConnectionCommand.Close.class, SOON);
    }
}
