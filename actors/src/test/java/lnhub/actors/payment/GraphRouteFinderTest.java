package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.payment.RouteFinder.Answer;
import lnhub.actors.payment.RouteFinder.Avoided;
import lnhub.actors.payment.RouteFinder.Path;
import lnhub.actors.payment.RouteFinder.Wanted;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.UpdateBudget;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Over a channel with the payee itself a payment may hold money for longer than the operator allows, and a peer that is
 * away is taken for a lack of money.
 */
class GraphRouteFinderTest {
    private static final int HEIGHT = 500;
    private static final long AMOUNT = 5_000_000;

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE));
    private Graph graph = Graph.EMPTY;
    private final GraphRouteFinder finder = new GraphRouteFinder(TestStates.NODE, () -> graph, channels,
            _ -> Optional.empty(), () -> HEIGHT, amountMsat -> Map.of(), Runnable::run);

    @BeforeEach
    void open() {
        channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
    }

    private Answer find(int minFinalCltvExpiryDelta, int maxCltvExpiryDelta) {
        return find(TestStates.PEER, AMOUNT, minFinalCltvExpiryDelta,
                new PaymentOrder.Limits(0, maxCltvExpiryDelta, 60_000, List.of()));
    }

    private Answer find(PublicKey to, long amountMsat, int minFinalCltvExpiryDelta, PaymentOrder.Limits limits) {
        PaymentOrder order = new PaymentOrder(TestStates.bytes32(1), TestStates.bytes32(2), to, amountMsat,
                minFinalCltvExpiryDelta, Optional.of(TestStates.bytes32(3)), Optional.empty(), List.of(),
                Optional.empty(), limits);
        return finder.find(new Wanted(order, amountMsat, limits.maxFeeMsat(), limits.maxParts(), Avoided.NOTHING, 0))
                .toCompletableFuture().join();
    }

    private static PaymentOrder.Limits parts(int most) {
        return new PaymentOrder.Limits(0, 144, 60_000, List.of(), most, Optional.empty(), Long.MAX_VALUE);
    }

    /** Half of all payments of 1,000,000 sat find no single path on the real network. */
    @Test
    void whatNoChannelCarriesAloneIsSplit() {
        channels.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        long amountMsat = channels.get(TestStates.id(1)).orElseThrow().sendableMsat() / 2 * 3;
        assertThat(find(TestStates.PEER, amountMsat, 40, parts(1)))
                .isEqualTo(new Answer.None(PaymentFailure.INSUFFICIENT_BALANCE));
        Answer split = find(TestStates.PEER, amountMsat, 40, parts(2));
        assertThat(split).isInstanceOfSatisfying(Answer.Found.class, found -> {
            assertThat(found.paths()).extracting(Path::channel)
                    .containsExactlyInAnyOrder(TestStates.ref(1), TestStates.ref(2));
            assertThat(found.paths()).extracting(path -> path.hops().getLast().amountMsat())
                    .containsExactly(amountMsat / 2, amountMsat / 2);
        });
        assertThat(find(TestStates.PEER, amountMsat * 2, 40, parts(50)))
                .isEqualTo(new Answer.None(PaymentFailure.INSUFFICIENT_BALANCE));
    }

    /** What operators call rebalancing: out over one channel, back over another. */
    @Test
    void aPaymentToOurselvesComesBackOverAnotherChannel() {
        channels.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        graph = graph.with(announced(1)).with(announced(2));
        PaymentOrder.Limits out = new PaymentOrder.Limits(10_000, 144, 60_000, List.of(TestStates.id(1)));
        assertThat(find(TestStates.NODE, AMOUNT, 40, out)).isInstanceOfSatisfying(Answer.Found.class, found -> {
            Path path = found.paths().getFirst();
            assertThat(path.channel()).isEqualTo(TestStates.ref(1));
            assertThat(path.hops()).extracting(RouteHop::nodeId).containsExactly(TestStates.PEER, TestStates.NODE);
            assertThat(path.hops()).extracting(RouteHop::shortChannelId)
                    .containsExactly(TestStates.id(1), TestStates.id(2));
            assertThat(path.hops()).extracting(RouteHop::amountMsat).containsExactly(AMOUNT + 1_000, AMOUNT);
        });
        PaymentOrder.Limits tooCheap = new PaymentOrder.Limits(999, 144, 60_000, List.of(TestStates.id(1)));
        assertThat(find(TestStates.NODE, AMOUNT, 40, tooCheap)).isEqualTo(new Answer.None(PaymentFailure.NO_ROUTE));
    }

    /** Anybody can sign with the secret 1, and so announce a channel with what stands for ourselves in a search. */
    @Test
    void nobodyElseCanPoseAsTheEndOfAPaymentToOurselves() {
        channels.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        graph = graph.with(announced(1)).with(announced(2)).with(withTheSecretOne(3));
        PaymentOrder.Limits out = new PaymentOrder.Limits(10_000, 144, 60_000, List.of(TestStates.id(1)));
        assertThat(find(TestStates.NODE, AMOUNT, 40, out)).isInstanceOfSatisfying(Answer.Found.class, found ->
                assertThat(found.paths().getFirst().hops()).extracting(RouteHop::shortChannelId)
                        .as("out by one channel of ours, back by the other")
                        .containsExactly(TestStates.id(1), TestStates.id(2)));
    }

    private static Channel withTheSecretOne(int n) {
        byte[] secret = new byte[32];
        secret[31] = 1;
        PublicKey stranger = PrivateKey.wrap(secret).publicKey();
        Signature signature = Signature.wrap(new byte[Signature.SIZE]);
        boolean first = TestStates.PEER.compareTo(stranger) < 0;
        PublicKey one = first ? TestStates.PEER : stranger;
        PublicKey two = first ? stranger : TestStates.PEER;
        ChannelUpdate update = new ChannelUpdate(signature, TestStates.bytes32(9), TestStates.id(n), 1, 1,
                first ? 0 : 1, 1, 1, 0, 0, 1_000_000_000, Bytes.EMPTY);
        return Channel.announced(new ChannelAnnouncement(signature, signature, signature, signature, Features.EMPTY,
                TestStates.bytes32(9), TestStates.id(n), one, two, one, two, Bytes.EMPTY), 1_000_000)
                .with(first ? 0 : 1, new Direction(update, UpdateBudget.full(1, 0)));
    }

    private static Channel announced(int n) {
        Signature signature = Signature.wrap(new byte[Signature.SIZE]);
        boolean first = TestStates.NODE.compareTo(TestStates.PEER) < 0;
        PublicKey one = first ? TestStates.NODE : TestStates.PEER;
        PublicKey two = first ? TestStates.PEER : TestStates.NODE;
        ChannelUpdate update = new ChannelUpdate(signature, TestStates.bytes32(9), TestStates.id(n), 1, 1,
                first ? 1 : 0, 40, 1, 1_000, 0, 1_000_000_000, Bytes.EMPTY);
        ChannelAnnouncement announcement = new ChannelAnnouncement(signature, signature, signature, signature,
                Features.EMPTY, TestStates.bytes32(9), TestStates.id(n), one, two, one, two, Bytes.EMPTY);
        return Channel.announced(announcement, 1_000_000)
                .with(first ? 1 : 0, new Direction(update, UpdateBudget.full(1, 0)));
    }

    @Test
    void aGivenPathIsTakenOnceAndNoOtherIsFound() {
        Path path = new Path(TestStates.ref(1), List.of(
                new RouteHop(TestStates.PEER, TestStates.id(1), AMOUNT, HEIGHT + 40)));
        finder.given(TestStates.bytes32(1), path);
        assertThat(find(2_016, 1)).isEqualTo(new Answer.Found(List.of(path)));
        assertThat(find(2_016, 1)).isEqualTo(new Answer.None(PaymentFailure.NO_ROUTE));
    }

    @Test
    void whatThePayeeAsksForWithinTheLimitIsGranted() {
        assertThat(find(40, 144)).isInstanceOfSatisfying(Answer.Found.class, found ->
                assertThat(found.paths().getFirst().hops().getFirst().cltvExpiry())
                        .isBetween(HEIGHT + 40L, HEIGHT + 144L));
    }

    /**
     * Whoever pays on what a hold invoice brings must know how the one ends before the other has to be given back. The
     * blocks that a payee may be ahead of us are within the limit, too, as lnd has it.
     */
    @Test
    void theFirstHtlcExpiresWithinTheLimit() {
        assertThat(find(141, 144)).isInstanceOfSatisfying(Answer.Found.class, found ->
                assertThat(found.paths().getFirst().hops().getFirst().cltvExpiry()).isEqualTo(HEIGHT + 144));
        assertThat(find(142, 144)).isEqualTo(new Answer.None(PaymentFailure.NO_ROUTE));
    }

    /** An invoice may ask for two weeks; a payee who never answers holds the money so long. */
    @Test
    void aPayeeCannotHoldMoneyForLongerThanTheOperatorAllows() {
        assertThat(find(2_016, 144)).as("a route for 2,016 blocks, of which 144 are allowed")
                .isEqualTo(new Answer.None(PaymentFailure.NO_ROUTE));
    }

    /** As after every restart, until the peers are back: the operator is told to bring money, and has it. */
    @Test
    void aPeerThatIsAwayIsNoLackOfMoney() {
        channels.update(TestStates.ref(1), TestStates.normal(1), false, 2);
        assertThat(find(40, 144)).as("a route over a peer that is away")
                .isEqualTo(new Answer.None(PaymentFailure.NO_ROUTE));
    }
}
