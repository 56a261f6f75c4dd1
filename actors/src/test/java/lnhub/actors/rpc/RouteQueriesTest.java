package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import lnhub.actors.api.Refused;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.payment.TestChannels;
import lnhub.actors.rpc.GraphChanges.Batch;
import lnhub.actors.rpc.RouteQueries.Edge;
import lnhub.actors.rpc.RouteQueries.Query;
import lnhub.actors.rpc.RouteQueries.Restrictions;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.UpdateBudget;
import lnhub.routing.path.Avoid;
import lnhub.routing.path.NodePair;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** We have two channels with a peer, who has one with the shop, and one with a detour to it. */
@Timeout(120)
class RouteQueriesTest {
    private static final long AMOUNT = 5_000_000;
    private static final int DELTA = 40;
    private static final PublicKey SHOP = TestStates.key(7);
    private static final PublicKey DETOUR = TestStates.key(8);
    private static final ShortChannelId TO_SHOP = ShortChannelId.of(400, 1, 0);
    private static final ShortChannelId TO_DETOUR = ShortChannelId.of(400, 2, 0);
    private static final ShortChannelId DETOUR_TO_SHOP = ShortChannelId.of(400, 3, 0);

    @TempDir
    Path folder;
    private TestHub hub;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        hub.show(1, TestStates.normal(1));
        hub.show(2, TestStates.normal(2));
        hub.graph.set(Graph.EMPTY.with(channel(TestStates.id(1), TestStates.NODE, TestStates.PEER, 300))
                .with(channel(TestStates.id(2), TestStates.NODE, TestStates.PEER, 300))
                .with(channel(TO_SHOP, TestStates.PEER, SHOP, 1_000))
                .with(channel(TO_DETOUR, TestStates.PEER, DETOUR, 500))
                .with(channel(DETOUR_TO_SHOP, DETOUR, SHOP, 100)));
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    /** Both ends ask for the same. */
    private static Channel channel(ShortChannelId id, PublicKey a, PublicKey b, long feeBaseMsat) {
        Signature signature = Signature.wrap(new byte[Signature.SIZE]);
        PublicKey one = a.compareTo(b) < 0 ? a : b;
        PublicKey two = one.equals(a) ? b : a;
        Channel channel = Channel.announced(new ChannelAnnouncement(signature, signature, signature, signature,
                Features.EMPTY, TestStates.bytes32(9), id, one, two, one, two, Bytes.EMPTY), 1_000_000);
        for (int direction : List.of(0, 1)) {
            ChannelUpdate update = new ChannelUpdate(signature, TestStates.bytes32(9), id, 1, 1, direction, DELTA, 1,
                    feeBaseMsat, 0, 1_000_000_000, Bytes.EMPTY);
            channel = channel.with(direction, new Direction(update, UpdateBudget.full(1, 0)));
        }
        return channel;
    }

    private CompletionStage<List<RouteHop>> find(PublicKey to, Restrictions rules) {
        return new RouteQueries(hub.services).find(new Query(to, AMOUNT, DELTA, 10_000, List.of(), rules));
    }

    private List<ShortChannelId> way(PublicKey to, Restrictions rules) throws Exception {
        return TestHub.get(find(to, rules)).stream().map(RouteHop::shortChannelId).toList();
    }

    private static Restrictions rules(Set<PublicKey> nodes, Set<NodePair> pairs, Set<Edge> channels, PublicKey last) {
        return new Restrictions(nodes, pairs, channels, Optional.ofNullable(last), List.of(TestStates.id(1)),
                OptionalInt.empty());
    }

    private static void assertRefused(Supplier<CompletionStage<?>> call, Refused.Code code, String text) {
        assertThatThrownBy(() -> TestHub.get(TestHub.asked(call))).cause().isInstanceOfSatisfying(Refused.class,
                refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused).hasMessageContaining(text);
        });
    }

    @Test
    void aRouteIsAsTheOperatorWantsIt() throws Exception {
        List<ShortChannelId> direct = List.of(TestStates.id(1), TO_SHOP);
        List<ShortChannelId> detour = List.of(TestStates.id(1), TO_DETOUR, DETOUR_TO_SHOP);
        assertThat(way(SHOP, rules(Set.of(), Set.of(), Set.of(), null))).isEqualTo(direct);
        assertThat(way(SHOP, rules(Set.of(), Set.of(), Set.of(), DETOUR))).isEqualTo(detour);
        assertThat(way(SHOP, rules(Set.of(), Set.of(new NodePair(TestStates.PEER, SHOP)), Set.of(), null)))
                .isEqualTo(detour);
        boolean fromSecond = TestStates.PEER.compareTo(SHOP) > 0;
        assertThat(way(SHOP, rules(Set.of(), Set.of(), Set.of(new Edge(TO_SHOP, fromSecond)), null)))
                .isEqualTo(detour);
        assertThat(way(SHOP, rules(Set.of(), Set.of(), Set.of(new Edge(TO_SHOP, !fromSecond)), null)))
                .as("the other way").isEqualTo(direct);
        assertRefused(() -> find(SHOP, rules(Set.of(DETOUR), Set.of(new NodePair(TestStates.PEER, SHOP)), Set.of(),
                null)), Refused.Code.NOT_FOUND, "unable to find a path to destination");
        assertRefused(() -> find(SHOP, rules(Set.of(), Set.of(new NodePair(TestStates.NODE, TestStates.PEER)), Set.of(),
                null)),
                Refused.Code.NOT_FOUND, "unable to find a path to destination");
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1000000, 3", "9223372036854775807, 3"})
    void aRouteAvoidsAPairThatMissionControlPenalises(long penaltyMsat, int hops) throws Exception {
        Query query = new Query(SHOP, AMOUNT, DELTA, 10_000, List.of(), Restrictions.leavingBy(List.of()));
        assertThat(TestHub.get(new RouteQueries(hub.services).find(query,
                Map.of(new NodePair(TestStates.PEER, SHOP), penaltyMsat)))).hasSize(hops);
    }

    @Test
    void aCircleDoesNotComeBackOverABannedPair() throws Exception {
        Query circle = new Query(TestStates.NODE, AMOUNT, DELTA, 10_000, List.of(),
                Restrictions.leavingBy(List.of(TestStates.id(1))));
        RouteQueries routes = new RouteQueries(hub.services);
        assertThat(TestHub.get(routes.find(circle))).hasSize(2);
        assertRefused(() -> routes.find(circle, Map.of(new NodePair(TestStates.PEER, TestStates.NODE), Avoid.BANNED)),
                Refused.Code.NOT_FOUND, "unable to find a path to destination");
    }

    private static Restrictions within(int blocks) {
        return new Restrictions(Set.of(), Set.of(), Set.of(), Optional.empty(), List.of(), OptionalInt.of(blocks));
    }

    @Test
    void aRouteLocksMoneyForNoLongerThanAllowed() throws Exception {
        assertThat(TestHub.get(find(SHOP, within(2 * DELTA))).getFirst().cltvExpiry())
                .isEqualTo(FakeChain.HEIGHT + 2 * DELTA);
        assertRefused(() -> find(SHOP, within(2 * DELTA - 1)), Refused.Code.NOT_FOUND, "unable to find a path");
        assertRefused(() -> find(SHOP, within(DELTA - 1)), Refused.Code.INVALID_ARGUMENT, "at least the final");
    }

    /** What operators call rebalancing. */
    @Test
    void aRouteLeadsBackToUs() throws Exception {
        assertThat(way(TestStates.NODE, rules(Set.of(), Set.of(), Set.of(), TestStates.PEER)))
                .containsExactly(TestStates.id(1), TestStates.id(2));
        assertRefused(() -> find(TestStates.NODE, Restrictions.leavingBy(List.of())), Refused.Code.INVALID_ARGUMENT,
                "last_hop_pubkey");
    }

    private CompletionStage<List<RouteHop>> build(PublicKey... nodes) {
        return new RouteQueries(hub.services).build(List.of(nodes), Optional.of(TestStates.id(2)), AMOUNT, DELTA);
    }

    private static long feeMsat(CompletionStage<List<RouteHop>> route) throws Exception {
        return TestHub.get(route).getFirst().amountMsat() - AMOUNT;
    }

    @Test
    void anUnannouncedChannelOfOursIsARoute() throws Exception {
        hub.graph.set(Graph.EMPTY);

        assertThat(TestHub.get(find(TestStates.PEER, Restrictions.leavingBy(List.of(TestStates.id(1))))))
                .containsExactly(new RouteHop(TestStates.PEER, TestStates.id(1), AMOUNT, FakeChain.HEIGHT + DELTA));
        assertThat(new RouteQueries(hub.services).capacitySat(TestStates.id(1))).isEqualTo(TestStates.CAPACITY_SAT);
    }

    @Test
    void aRouteIsBuiltOverGivenNodes() throws Exception {
        int end = FakeChain.HEIGHT + DELTA;
        assertThat(TestHub.get(build(TestStates.PEER, DETOUR, SHOP))).containsExactly(
                new RouteHop(TestStates.PEER, TestStates.id(2), AMOUNT + 600, end + 2 * DELTA),
                new RouteHop(DETOUR, TO_DETOUR, AMOUNT + 100, end + DELTA),
                new RouteHop(SHOP, DETOUR_TO_SHOP, AMOUNT, end));
        assertThat(feeMsat(build(TestStates.PEER, TestStates.NODE))).isEqualTo(300);
        assertRefused(() -> build(DETOUR, SHOP), Refused.Code.NOT_FOUND, "no channel of ours to " + DETOUR);
        assertRefused(() -> build(TestStates.PEER, TestStates.key(9)), Refused.Code.NOT_FOUND, "no public channel");
    }

    @Tag("ci")
    @Test
    void howTheGraphChangesIsTold() throws Exception {
        RecordedUpdates<Batch> changes = new RecordedUpdates<>();
        hub.graphQueries.changes(changes);
        Channel dearer = channel(TO_DETOUR, TestStates.PEER, DETOUR, 700);
        hub.graph.set(hub.graph.get().with(dearer));
        assertThat(changes.next(Batch.class).changes()).containsExactly(
                new GraphChanges.ChannelUpdated(hub.graphQueries.edge(dearer), 0),
                new GraphChanges.ChannelUpdated(hub.graphQueries.edge(dearer), 1));
        Channel spent = hub.graph.get().channel(TO_SHOP).orElseThrow().spentAt(601);
        hub.graph.set(hub.graph.get().with(spent));
        assertThat(changes.next(Batch.class).changes())
                .containsExactly(new GraphChanges.ChannelSpent(hub.graphQueries.edge(spent), 601));
    }

    @Test
    void theNetworkIsToldNotToUseAChannel() throws Exception {
        assertThat(hub.orderOf(hub.policies.announce(TestStates.funding(1), true, false)))
                .isEqualTo(new ChannelCommand.Announce(true));
        assertRefused(() -> hub.policies.announce(TestStates.funding(3), true, false), Refused.Code.NOT_FOUND,
                "no open channel");
        hub.show(1, TestStates.normal(1), false);
        assertRefused(() -> hub.policies.announce(TestStates.funding(1), false, true),
                Refused.Code.FAILED_PRECONDITION, "not active");
    }

    /** Tools read the graph right after the answer. Here no gossip ever brings the new fee into it. */
    @Tag("ci")
    @Test
    void theAnswerToANewPolicyWaitsForTheGraphButNotForEver() throws Exception {
        long began = System.nanoTime();

        assertThat(TestHub.get(hub.policies.update(Optional.of(TestStates.funding(1)),
                new PolicyUpdate(7, 8, DELTA, Optional.empty(), Optional.empty(), Optional.empty())))).isEmpty();

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
    }

    /** The detour asks for 100 msat, less its inbound fee on the channel from the peer and on a parallel one. */
    @ParameterizedTest
    @CsvSource({"0, -60, -60, 540", "-500, -900, -900, 0", "0, -60, -10, 590", "20, 30, 0, 650"})
    void routesThatAreFoundOrBuiltTakeInboundFees(int ofPeer, int ofDetour, int ofParallel, long feeMsat)
            throws Exception {
        hub.graph.set(hub.graph.get().without(TO_SHOP)
                .with(TestChannels.between(TestStates.id(1), TestStates.NODE, TestStates.PEER, 0,
                        new InboundFee(ofPeer, 0)))
                .with(TestChannels.between(TO_DETOUR, TestStates.PEER, DETOUR, 500, new InboundFee(ofDetour, 0)))
                .with(TestChannels.between(TestStates.id(9), TestStates.PEER, DETOUR, 500,
                        new InboundFee(ofParallel, 0))));

        assertThat(feeMsat(find(SHOP, rules(Set.of(), Set.of(), Set.of(), null)))).isEqualTo(feeMsat);
        assertThat(feeMsat(new RouteQueries(hub.services).build(List.of(TestStates.PEER, DETOUR, SHOP),
                Optional.of(TestStates.id(1)), AMOUNT, DELTA))).isEqualTo(feeMsat);
    }

    @Test
    void aLastHopAloneGivesARouteBetweenTwoChannelsWithIt() throws Exception {
        assertThat(way(TestStates.NODE, new Restrictions(Set.of(), Set.of(), Set.of(), Optional.of(TestStates.PEER),
                List.of(), OptionalInt.empty()))).containsExactlyInAnyOrder(TestStates.id(1), TestStates.id(2));
    }
}
