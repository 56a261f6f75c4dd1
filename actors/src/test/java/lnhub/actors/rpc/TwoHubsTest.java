package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.cluster.TestMember;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.directory.DirectoryTiming;
import lnhub.actors.directory.SharedDirectory;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.messages.PeerCommand.Address;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.Feed;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.rpc.PeerCalls.Peer;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The API of one process, with a channel that another one hosts. */
@Tag("proof")
@Timeout(300)
class TwoHubsTest {
    private static final DirectoryTiming FAST = new DirectoryTiming(Duration.ofMillis(20), Duration.ofMillis(200),
            Duration.ofSeconds(1));
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path folder;
    private List<TestMember> processes;
    private TestHub host;
    private TestHub asked;
    private TestProbe<Void> probe;

    @BeforeEach
    void start() throws SQLException {
        processes = TestMember.start(2);
        host = hub(processes.getFirst());
        asked = hub(processes.getLast());
        probe = asked.kit.createTestProbe();
        host.chain.with(FakeChain.HEIGHT);
        asked.chain.with(FakeChain.HEIGHT);
        host.show(1, TestStates.normal(1));
        probe.awaitAssert(SOON, () -> assertThat(asked.channels.all()).hasSize(1));
        // Who answers is heard of apart from that, and in each process apart.
        probe.awaitAssert(SOON, () -> assertThat(channels(asked)).hasSize(1));
        probe.awaitAssert(SOON, () -> assertThat(channels(host)).hasSize(1));
    }

    private TestHub hub(TestMember process) throws SQLException {
        return new TestHub(folder, process.kit(), (channels, connections) -> {
            process.system().systemActorOf(SharedDirectory.create(channels, FAST), "shared-directory", Props.empty());
            return AllMembers.start(process.system(), channels, connections,
                    new KryoCodec(NodeRegistry.create()), Duration.ofSeconds(2));
        });
    }

    @AfterEach
    void stop() {
        asked.close();
        host.close();
    }

    private static List<ChannelView> channels(TestHub hub) {
        try {
            return TestHub.get(hub.channelQueries.open());
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    private static CloseChannel close(boolean force) {
        return new CloseChannel(TestStates.funding(1), force, OptionalInt.empty(), Optional.empty(),
                OptionalInt.empty(), false, false);
    }

    @Test
    void aProgramBesideOneProcessDecidesForAllAndSpeaksWithAllPeers() throws Exception {
        RecordedUpdates<HeldForward> forwards = new RecordedUpdates<>();
        Subscription deciding = asked.interceptor.connect(forwards);
        probe.awaitAssert(SOON, () -> assertThat(host.feeds.held().isWanted()).isTrue());
        host.feeds.held().tell(PluginCallsTest.held(3));
        forwards.expect(PluginCallsTest.held(3));
        deciding.cancel();
        probe.awaitAssert(SOON, () -> assertThat(host.feeds.held().isWanted()).isFalse());

        RecordedUpdates<PeerMessage> heard = new RecordedUpdates<>();
        asked.peerCalls.messages(heard);
        probe.awaitAssert(SOON, () -> assertThat(host.feeds.heard().isWanted()).isTrue());
        PeerMessage message = new PeerMessage(TestStates.PEER, 42_069, Bytes.fromHex("beef"));
        host.feeds.heard().tell(message);
        heard.expect(message);
    }

    @Test
    void channelsAreListedWhicheverProcessIsAsked() throws Exception {
        host.nanos.addAndGet(5_000_000_000L);
        host.show(2, TestStates.awaitingReady(2));
        asked.show(3, TestStates.normal(3), false);
        assertThat(channels(asked)).extracting(ChannelView::channelPoint).containsExactly(TestStates.funding(1),
                TestStates.funding(3));
        assertThat(channels(asked).getFirst().shown().seenFor()).as("as its host has seen it")
                .isGreaterThanOrEqualTo(Duration.ofSeconds(5));
        assertThat(channels(asked)).isEqualTo(channels(host));
        assertThat(TestHub.get(asked.channelQueries.pending())).singleElement().satisfies(pending ->
                assertThat(pending.channelPoint()).isEqualTo(TestStates.funding(2)));
        NodeInfo info = TestHub.get(asked.nodeQueries.info());
        assertThat(info.channels()).hasSize(3).filteredOn(ChannelSummary::open).extracting(ChannelSummary::connected)
                .containsExactlyInAnyOrder(true, false);

        processes.getFirst().kill();
        assertThatThrownBy(() -> TestHub.get(asked.channelQueries.open())).cause().isInstanceOfSatisfying(Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(Refused.Code.UNAVAILABLE));
    }

    private TestConnection connect(TestHub hub, PublicKey nodeId, int port, boolean incoming, long bytesSent) {
        TestConnection connection = TestConnection.of(nodeId, port, incoming, bytesSent).openIn(hub.connections);
        List.of(host, asked).forEach(each -> each.know(nodeId, Optional.of(connection)));
        return connection;
    }

    @Test
    void peersAreListedWhicheverProcessTheyAreConnectedTo() throws Exception {
        host.show(1, TestStates.outgoingFulfilled(TestStates.withOutgoing(TestStates.normal(1), 30_000_000), 1));
        connect(host, TestStates.key(3), 3, true, 300);
        connect(asked, TestStates.PEER, 4, false, 400).pingedIn(asked.connections, Duration.ofMillis(7));
        for (TestHub hub : List.of(host, asked)) {
            List<Peer> peers = TestHub.get(hub.peerCalls.peers());
            assertThat(peers).extracting(Peer::connection).containsExactlyInAnyOrder(
                    new ShownConnection(TestStates.PEER, new Address("peer.example", 4), false, 400, 401, 7_000_000),
                    new ShownConnection(TestStates.key(3), new Address("peer.example", 3), true, 300, 301, 0));
            assertThat(peers).extracting(peer -> peer.channels().stream().mapToLong(ChannelSummary::sentMsat).sum())
                    .containsExactlyInAnyOrder(30_000_000L, 0L);
            assertThat(TestHub.get(hub.nodeQueries.info()).peers()).isEqualTo(2);
        }
        processes.getFirst().kill();
        for (CompletionStage<?> question : List.of(asked.peerCalls.peers(), asked.nodeQueries.info())) {
            assertThatThrownBy(() -> TestHub.get(question)).cause().isInstanceOfSatisfying(Refused.class,
                    refused -> assertThat(refused.code()).isEqualTo(Refused.Code.UNAVAILABLE));
        }
    }

    @Test
    void ofTwoConnectionsOfAPeerTheOneThatIsUsedIsListed() throws Exception {
        TestConnection first = connect(host, TestStates.PEER, 5, true, 500);
        TestConnection second = connect(asked, TestStates.PEER, 6, true, 600);
        TestConnection dialled = connect(asked, TestStates.PEER, 6, false, 700);
        for (TestConnection used : List.of(dialled, first, second)) {
            for (TestHub hub : List.of(host, asked)) {
                hub.know(TestStates.PEER, Optional.of(used));
                assertThat(TestHub.get(hub.peerCalls.peers())).extracting(peer -> peer.connection().bytesSent())
                        .containsExactly(used.bytesSent());
                assertThat(TestHub.get(hub.nodeQueries.info()).peers()).isEqualTo(1);
            }
        }
        host.know(TestStates.PEER, Optional.of(TestConnection.of(TestStates.PEER, 7, true, 0)));
        assertThat(TestHub.get(host.peerCalls.peers())).as("the used one has closed meanwhile").hasSize(1);
        host.know(TestStates.PEER, Optional.empty());
        assertThat(TestHub.get(host.peerCalls.peers())).isEmpty();
    }

    @Test
    void rejectHtlcHoldsForAllProcesses() throws Exception {
        for (boolean reject : List.of(true, false)) {
            TestHub.get(asked.policies.rejectHtlc(reject));
            assertThat(asked.policies.rejectsHtlc()).isEqualTo(reject);
            probe.awaitAssert(SOON, () -> assertThat(host.policies.rejectsHtlc()).isEqualTo(reject));
        }
    }

    @Test
    void aPolicyIsTheSameEverywhereAndItsHostFollows() throws Exception {
        Set<ChannelRef> followed = ConcurrentHashMap.newKeySet();
        host.channels.onPolicy(followed::add);
        assertThat(TestHub.get(asked.policies.update(Optional.of(TestStates.funding(1)),
                new PolicyUpdate(7, 8, 40, Optional.of(5_000L), Optional.empty(), Optional.empty())))).isEmpty();
        RelayPolicy policy = new RelayPolicy(7, 8, 40, 5_000, 900_000_000);
        assertThat(asked.channels.get(TestStates.ref(1))).map(NodeChannel::policy).contains(policy);
        probe.awaitAssert(SOON, () -> assertThat(host.channels.get(TestStates.ref(1))).map(NodeChannel::policy)
                .contains(policy));
        probe.awaitAssert(SOON, () -> assertThat(followed).containsExactly(TestStates.ref(1)));
        host.channels.left(TestStates.ref(1));
        asked.show(1, TestStates.normal(1));
        assertThat(asked.channels.get(TestStates.ref(1))).map(NodeChannel::policy).contains(policy);
    }

    /** Else it would take effect at some later time, in each process at another. */
    @Test
    void aPolicyThatWasStoredWithoutAnAnswerIsTheSameEverywhere() throws Exception {
        RelayPolicy policy = new RelayPolicy(7, 8, 40, 5_000, 900_000_000);
        assertThatThrownBy(() -> UnansweredCommit.tables(asked.database, 1).storePolicies(asked.channels,
                Map.of(TestStates.ref(1), policy))).isInstanceOf(SQLException.class);
        assertThat(host.tables.policies().page("", 1)).hasSize(1);
        probe.awaitAssert(Duration.ofSeconds(15), () -> assertThat(host.channels.get(TestStates.ref(1)))
                .map(NodeChannel::policy).contains(policy));
        host.channels.left(TestStates.ref(1));
        asked.show(1, TestStates.normal(1));
        probe.awaitAssert(SOON, () -> assertThat(asked.channels.get(TestStates.ref(1))).map(NodeChannel::policy)
                .contains(policy));
    }

    @Test
    void aChannelIsClosedAndFollowedFromAnotherProcess() throws Exception {
        host.startLog();
        RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();
        asked.closeCalls.close(close(true), closing);
        asked.channel.expectMessageClass(ChannelCommand.Ask.class, SOON);
        Bytes32 txid = TestStates.spender(1).txid();
        ChannelState state = host.show(1, TestStates.normal(1).apply(TestStates.spent(TestStates.spender(1), 599,
                new FundingSpend.Unknown("none that we know"))));
        closing.expect(new CloseUpdate.Pending(txid));
        host.show(1, state.apply(new Event.ChannelClosed(FakeChain.HEIGHT)));
        closing.expect(new CloseUpdate.Closed(txid), RecordedUpdates.END);
    }

    private ActorRef<Outcome> open(RecordedUpdates<OpenUpdate> opening) {
        asked.fundingCalls.open(TestStates.order(TestStates.PEER, new OpenRequest(1_000_000, 0, true)), opening);
        asked.peer.expectMessageClass(PeerCommand.Query.class, SOON).replyTo().tell(new PeerCommand.Status(true,
                Optional.empty(), false, Optional.empty(), 0, 0));
        return asked.peer.expectMessageClass(PeerCommand.OpenFrom.class, SOON).open().replyTo();
    }

    @Test
    void anOpeningIsFollowedFromAnotherProcess() throws Exception {
        RecordedUpdates<OpenUpdate> opening = new RecordedUpdates<>();
        host.show(2, TestStates.awaitingReady(2));
        open(opening).tell(new Outcome.FundingPublished(TestStates.funding(2)));
        opening.expect(new OpenUpdate.Pending(TestStates.funding(2)));
        host.show(2, TestStates.normal(2));
        opening.expect(new OpenUpdate.Opened(TestStates.funding(2)), RecordedUpdates.END);
    }

    @Test
    void anOpeningThatFailsInAnotherProcessEnds() throws Exception {
        host.startLog();
        RecordedUpdates<OpenUpdate> opening = new RecordedUpdates<>();
        host.show(2, TestStates.awaitingReady(2));
        open(opening).tell(new Outcome.FundingPublished(TestStates.funding(2)));
        opening.expect(new OpenUpdate.Pending(TestStates.funding(2)));
        host.show(2, TestStates.awaitingReady(2).apply(new Event.FundingAbandoned("too late")));
        opening.expectRefused(Refused.Code.FAILED_PRECONDITION, "the channel has ended: before you open another");
    }

    @Test
    void whatHappensInOneProcessIsHeardInTheOther() throws Exception {
        RecordedUpdates<PeerPresence> peers = new RecordedUpdates<>();
        RecordedUpdates<ChannelNews> events = new RecordedUpdates<>();
        Subscription following = asked.peerCalls.events(peers);
        asked.channelQueries.events(events);
        // The two find each other by themselves, sooner or later.
        probe.awaitAssert(SOON, () -> {
            host.feeds.peers().tell(new PeerPresence(TestStates.PEER, true));
            return assertThat(peers.isQuiet()).isFalse();
        });
        assertThat(peers.next(PeerPresence.class)).isEqualTo(new PeerPresence(TestStates.PEER, true));
        probe.awaitAssert(SOON, () -> {
            host.show(1, TestStates.normal(1), false);
            host.show(1, TestStates.normal(1), true);
            return assertThat(events.isQuiet()).isFalse();
        });
        assertThat(events.next(ChannelNews.Active.class).funding()).isEqualTo(TestStates.funding(1));
        host.show(2, TestStates.awaitingReady(2));
        host.show(2, TestStates.normal(2));
        ChannelNews event = events.next(ChannelNews.class);
        while (!(event instanceof ChannelNews.Opened)) {
            event = events.next(ChannelNews.class);
        }
        assertThat(((ChannelNews.Opened) event).channel().ref()).isEqualTo(TestStates.ref(2));
        following.cancel();
        probe.awaitAssert(SOON, () -> assertThat(host.feeds.peers().isWanted()).isFalse());
    }

    @Test
    void aClosingThatNobodyCanBeAskedAboutIsRefused() throws Exception {
        processes.getFirst().kill();
        RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();
        asked.closeCalls.close(close(false), closing);
        closing.expectRefused(Refused.Code.UNAVAILABLE, "does not tell of its channels");
    }

    /**
     * Its host has died with the database, so nobody is struck off until a standby takes over. A client that repeats
     * what is unavailable would carry the order through all that time.
     */
    @Test
    void anOrderToForceThatNobodyCanBeAskedAboutIsNotToBeRepeated() throws Exception {
        processes.getFirst().kill();
        RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();
        asked.closeCalls.close(close(true), closing);
        closing.expectRefused(Refused.Code.DEADLINE_EXCEEDED, "nothing was done");
    }

    /** The process beside which it ran is updated; this one has had no HTLC for some minutes, or is new. */
    @Test
    void whatAnotherProcessLeavesBehindIsStillItsPrograms() {
        Feed<HeldForward> held = host.feeds.held();
        assertThat(held.wasWantedWithin(HoldingRelay.BACK_WITHIN)).as("nobody was ever there").isFalse();
        Subscription deciding = asked.interceptor.connect(new RecordedUpdates<>());
        probe.awaitAssert(SOON, () -> assertThat(held.isWanted()).isTrue());
        deciding.cancel();
        probe.awaitAssert(SOON, () -> assertThat(held.isWanted()).isFalse());
        assertThat(held.wasWantedWithin(HoldingRelay.BACK_WITHIN)).isTrue();
    }

    @Test
    void aChannelThatOneProcessDisablesIsDisabledInAll() throws Exception {
        for (boolean disabled : List.of(true, false)) {
            asked.tables.storeDisabled(asked.channels, TestStates.ref(1), disabled);
            probe.awaitAssert(SOON, () ->
                    assertThat(host.channels.disabled().contains(TestStates.ref(1))).isEqualTo(disabled));
        }
    }
}
