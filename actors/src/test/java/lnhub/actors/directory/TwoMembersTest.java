package lnhub.actors.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.Props;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import lnhub.actors.api.Refused;
import lnhub.actors.cluster.TestMember;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.Connections;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.AnsweredOffers;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two real processes, but for their being in one JVM. */
@Tag("proof")
@Timeout(300)
class TwoMembersTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final DirectoryTiming FAST = new DirectoryTiming(Duration.ofMillis(20), Duration.ofMillis(200),
            Duration.ofSeconds(1));

    private List<TestMember> processes;
    private final NodeChannels a = new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE));
    private final NodeChannels b = new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE));
    private final Connections connectionsOfA = new Connections(anybody -> true);
    private final Connections connectionsOfB = new Connections(anybody -> true);
    private AllMembers all;
    private TestProbe<Void> probe;

    @BeforeEach
    void start() {
        processes = TestMember.start(2);
        all = start(processes.getFirst(), a, connectionsOfA);
        start(processes.getLast(), b, connectionsOfB);
        probe = processes.getFirst().kit().createTestProbe();
    }

    @AfterEach
    void stop() {
        processes.forEach(TestMember::close);
    }

    private static AllMembers start(TestMember process, NodeChannels channels, Connections connections) {
        process.system().systemActorOf(SharedDirectory.create(channels, FAST), "shared-directory",
                Props.empty());
        return AllMembers.start(process.system(), channels, connections, new KryoCodec(NodeRegistry.create()),
                Duration.ofSeconds(2));
    }

    private static ChannelState offered(int n, long amountMsat) {
        return TestStates.withOutgoing(TestStates.normal(n), amountMsat);
    }

    private static Optional<Long> sendable(NodeChannels channels, int n) {
        return channels.get(TestStates.ref(n)).filter(NodeChannel::usable).map(NodeChannel::sendableMsat);
    }

    private void await(Supplier<?> actual, Object expected) {
        probe.awaitAssert(SOON, () -> assertThat(actual.get()).isEqualTo(expected));
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void eachShowsWhatTheOtherHosts() throws Exception {
        a.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        b.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        await(() -> sendable(b, 1), sendable(a, 1));
        await(() -> sendable(a, 2), sendable(b, 2));
        assertThat(a.get(TestStates.ref(2))).isEqualTo(b.get(TestStates.ref(2)));
        assertThat(a.with(TestStates.PEER)).hasSize(2);
        assertThat(a.withAnchors()).isEqualTo(2);

        b.update(TestStates.ref(2), offered(2, 30_000_000), true, 4);
        assertThat(sendable(b, 2)).isPresent().isNotEqualTo(sendable(a, 1));
        await(() -> sendable(a, 2), sendable(b, 2));

        b.left(TestStates.ref(2));
        a.update(TestStates.ref(2), offered(2, 40_000_000), true, 7);
        await(() -> sendable(b, 2), sendable(a, 2));

        a.left(TestStates.ref(1));
        await(() -> b.get(TestStates.ref(1)), Optional.empty());
        assertThat(b.withAnchors()).as("one is on its way").isEqualTo(2);
        a.update(TestStates.ref(1), TestStates.normal(1), true, 8);
        await(() -> b.all().size(), 2);

        b.update(TestStates.ref(3), TestStates.normal(3), true, 1);
        await(() -> a.all().size(), 3);
        processes.getLast().kill();
        processes.getFirst().down(processes.getLast());
        await(() -> a.get(TestStates.ref(3)), Optional.empty());
        assertThat(a.all()).hasSize(2);
        assertThat(a.withAnchors()).as("it wakes up again").isEqualTo(3);
    }

    /** Only one of them keeps the wallet, and would let a payment have the coins that the other counts on. */
    @Test
    void eachKnowsWhatTheOtherHasPromisedOfTheWallet() {
        b.update(TestStates.ref(2), offered(2, 30_000_000), true, 1);
        assertThat(b.claimWeight()).isPositive();
        await(() -> a.remote().claimWeight(), b.claimWeight());
        assertThat(b.remote().claimWeight()).isZero();

        b.update(TestStates.ref(2), TestStates.normal(2), true, 2);
        await(() -> a.remote().claimWeight(), 0L);
    }

    @Test
    void eachSaysWhatItHasToDo() throws Exception {
        Address self = Cluster.get(processes.getFirst().system()).selfMember().address();
        await(() -> all.loads(self).toCompletableFuture().join().size(), 2);
        assertThat(all.loads(self).toCompletableFuture().join().get(self).heapUsedBytes()).isPositive();
        processes.getLast().kill();
        await(() -> all.loads(self).toCompletableFuture().join().keySet(), Set.of(self));
    }

    /** 900 HTLCs: with their onions more than a megabyte. */
    private static ChannelState large(int n, int onionBytes) {
        List<Update> updates = LongStream.range(0, 900).<Update>mapToObj(id -> new Update.Add(id, 100_000,
                TestStates.bytes32(3), 700, Bytes.wrap(new byte[onionBytes]), Optional.empty())).toList();
        return TestStates.normal(n).apply(new Event.CommitmentReceived(updates,
                Signature.wrap(new byte[Signature.SIZE]), List.of(), 1));
    }

    @Test
    void statesAreShownWhereverTheyAreAskedFor() throws Exception {
        a.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        for (int n = 2; n <= 60; n++) {
            b.update(TestStates.ref(n), n == 30 ? large(n, 1_366) : TestStates.normal(n), n % 2 == 0, 1);
        }
        b.update(TestStates.ref(1), TestStates.awaitingReady(1), true, 0);
        awaitCount(all::channels, 60);
        List<ShownChannel> shownChannels = answer(all::channels);
        for (int n = 2; n <= 60; n++) {
            ShownChannel shown = shownChannels.get(n - 1);
            assertThat(shown.ref()).isEqualTo(TestStates.ref(n));
            assertThat(shown.state()).isEqualTo(n == 30 ? large(n, 0) : TestStates.normal(n));
            assertThat(shown.connected()).isEqualTo(n % 2 == 0);
        }
        assertThat(shownChannels.getFirst().state()).as("the later one").isEqualTo(TestStates.normal(1));
        assertThat(answer(all::summaries)).hasSize(60).filteredOn(ChannelSummary::connected).hasSize(31);
        assertThat(answer(() -> all.find(TestStates.funding(30)))).map(ShownChannel::ref).contains(TestStates.ref(30));
        assertThat(answer(() -> all.find(TestStates.funding(61)))).isEmpty();

        processes.getLast().kill();
        assertRefused(all::channels, "does not tell of its channels");
        processes.getFirst().down(processes.getLast());
        awaitCount(all::channels, 1);
    }

    @Test
    void onePeersLongReasonsDoNotHideAllChannels() throws Exception {
        a.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        b.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        awaitCount(all::channels, 2);
        b.update(TestStates.ref(2), TestStates.normal(2).apply(new Event.Recorded(TestStates.longReasons())),
                true, 5);
        assertThat(answer(all::channels)).hasSize(2);
    }

    /** Of 140 incoming channels whose peer owes a revocation. */
    @Test
    void outcomesThatOneChannelOwesDoNotHideAllChannels() throws Exception {
        Map<Origin, Settlement> owed = IntStream.range(0, 140 * 385).boxed().collect(Collectors.toMap(
                n -> new Origin.Forwarded(TestStates.ref(10 + n / 385), n % 385),
                n -> new Settlement.Failed(Bytes.EMPTY)));
        a.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        b.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        awaitCount(all::channels, 2);
        b.update(TestStates.ref(2), withDebts(2, owed, Map.of()), true, 5);
        assertThat(answer(all::channels)).hasSize(2);
    }

    /** What channels leave behind whose last offers came while an earlier one had no answer, closed or not. */
    private static ChannelState withAnsweredOffers(int n, int formerChannels) {
        List<Long> ids = LongStream.range(1, 5_000).boxed().toList();
        Map<ChannelRef, AnsweredOffers> answered = IntStream.range(0, formerChannels).boxed()
                .collect(Collectors.toMap(former -> TestStates.ref(10 + former), former -> new AnsweredOffers(0, ids)));
        return withDebts(n, Map.of(), answered);
    }

    private static ChannelState withDebts(int n, Map<Origin, Settlement> owed,
            Map<ChannelRef, AnsweredOffers> answered) {
        Live normal = (Live) TestStates.normal(n);
        Funded was = normal.funded();
        return normal.with(new Funded(was.commitments(), new Debts(owed, answered, Map.of(), was.debts().revoked()),
                was.remoteReady(), was.remoteAlias(),
                was.localShutdown(), was.remoteShutdown(), was.openedAtHeight(), was.highestClosingPerKw(),
                was.chosenClosingPerKw(), Optional.empty(), false,
                was.splices()));
    }

    @Test
    void offersThatOneChannelHasAnsweredDoNotHideAllChannels() throws Exception {
        a.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        b.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        awaitCount(all::channels, 2);
        b.update(TestStates.ref(2), withAnsweredOffers(2, 220), true, 5);
        assertThat(answer(all::channels)).hasSize(2);
    }

    @Test
    void connectionsAreShownWhicheverProcessHasThem() throws Exception {
        TestConnection own = TestConnection.of(TestStates.key(1), 1, true, 10).openIn(connectionsOfA);
        List<TestConnection> others = IntStream.range(0, 3_000).mapToObj(n -> TestConnection.of(
                TestStates.key(2 + n % 5), 10_000 + n, n % 2 == 0, n).openIn(connectionsOfB)).toList();
        others.getLast().pingedIn(connectionsOfB, Duration.ofMillis(3));
        awaitCount(all::connections, 3_001);
        List<ShownConnection> shown = answer(all::connections);
        assertThat(shown.subList(1, 3_001)).as("in pages").extracting(ShownConnection::bytesSent).isEqualTo(
                others.stream().map(TestConnection::bytesSent).toList());
        assertThat(shown.getFirst()).isEqualTo(new ShownConnection(own.nodeId(), PeerCommand.Address.of(own.remote()),
                true, 10, 11, 0));
        assertThat(shown.getLast().ping()).isEqualTo(Duration.ofMillis(3));
        others.getFirst().closeIn(connectionsOfB);
        assertThat(answer(all::connections)).hasSize(3_000);

        processes.getLast().kill();
        assertRefused(all::connections, "does not tell of its connections");
        processes.getFirst().down(processes.getLast());
        awaitCount(all::connections, 1);
    }

    /** The first that comes: a busy machine may take longer for a page than is waited here. */
    private <T> T answer(Supplier<? extends CompletionStage<T>> question) {
        return probe.awaitAssert(SOON, () -> question.get().toCompletableFuture().join());
    }

    private void awaitCount(Supplier<? extends CompletionStage<? extends List<?>>> question, int count) {
        probe.awaitAssert(SOON, () -> {
            try {
                return assertThat(get(question.get())).hasSize(count);
            } catch (Exception failed) {
                throw new AssertionError(failed);
            }
        });
    }

    private static void assertRefused(Supplier<? extends CompletionStage<?>> question, String why) {
        assertThatThrownBy(() -> get(question.get())).cause().isInstanceOfSatisfying(Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(Refused.Code.UNAVAILABLE);
            assertThat(refused).hasMessageContaining(why);
        });
    }
}
