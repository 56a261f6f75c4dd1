package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.GraphRouteFinder;
import lnhub.actors.payment.Lesson;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.RouteFinder.Answer;
import lnhub.actors.payment.RouteFinder.Avoided;
import lnhub.actors.payment.RouteFinder.Path;
import lnhub.actors.payment.RouteFinder.Wanted;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.UpdateBudget;
import lnhub.routing.path.NodePair;
import lnhub.routing.path.PairResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nobody but the payee signs a hint. He may name any nodes in it, and a withdrawal that fails costs him nothing. */
class HintsOfAHostilePayeeTest {
    private static final int HEIGHT = 500;
    private static final int LEAST_BLOCKS_OF_A_FORWARD = 14;
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long AMOUNT = 5_000_000;
    private static final int UNKNOWN_NEXT_PEER = 0x400a;
    private static final PublicKey SHOP = TestStates.key(31);
    private static final PublicKey HIS_ROUTER = TestStates.key(32);
    private static final PublicKey NOBODY = TestStates.key(33);

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE));
    private final Graph graph = Graph.EMPTY.with(announced(2, TestStates.PEER, SHOP, 100))
            .with(announced(3, TestStates.PEER, HIS_ROUTER, 100)).with(announced(4, HIS_ROUTER, SHOP, 9_000));
    private final Map<NodePair, Long> penalties = new HashMap<>();
    private final GraphRouteFinder finder = new GraphRouteFinder(TestStates.NODE, () -> graph, channels,
            _ -> Optional.empty(), () -> HEIGHT, amountMsat -> penalties, Runnable::run);

    @BeforeEach
    void open() {
        channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
    }

    /** A phone that falls asleep with such an HTLC loses its channel: for that no payer may have one forwarded. */
    @Test
    void giveNoPeerOfHisChoiceAnHtlcThatExpiresAtOnce() {
        PaymentOrder his = order(NOBODY, 0, new RoutingHint(List.of(invented(TestStates.PEER, 8))));

        assertThat(find(his)).allSatisfy(path -> assertThat(path.hops().getFirst().cltvExpiry() - HEIGHT)
                .as("blocks that the peer has").isGreaterThanOrEqualTo(LEAST_BLOCKS_OF_A_FORWARD));
    }

    @Test
    void leadNoPaymentOfOthersOverHisDearChannel() {
        PaymentOrder anothers = order(SHOP, 40);
        long feeMsat = start(find(anothers).getFirst()).feeMsat();
        PaymentOrder his = order(NOBODY, 40, new RoutingHint(List.of(invented(TestStates.PEER, 8), invented(SHOP, 9))));

        find(his).stream().filter(path -> path.hops().get(1).shortChannelId().equals(TestStates.id(8)))
                .forEach(path -> thePeerKnowsNoSuchChannel(his, path));

        assertThat(start(find(anothers).getFirst()).feeMsat()).as("the fee a minute later").isEqualTo(feeMsat);
    }

    /** What {@link lnhub.actors.payment.MissionControl} makes of it. */
    private void thePeerKnowsNoSuchChannel(PaymentOrder order, Path path) {
        Attempt failed = new Attempt(start(path), Optional.of(new AttemptFailed(1, 1, UNKNOWN_NEXT_PEER, NOW_MS)));
        PaymentView view = new PaymentView(3, order, NOW_MS, PaymentStatus.IN_FLIGHT, Optional.empty(),
                Optional.empty(), List.of(failed));
        Lesson.of(view).stream().filter(lesson -> !lesson.success()).forEach(lesson -> penalties.put(lesson.pair(),
                PairResult.NOTHING.failed(lesson.amountMsat(), lesson.atMs()).penaltyMsat(AMOUNT, NOW_MS + 60_000)));
    }

    private static AttemptStarted start(Path path) {
        return new AttemptStarted(1, path.channel(), path.hops(), TestStates.bytes32(4), NOW_MS);
    }

    private List<Path> find(PaymentOrder order) {
        Answer answer = finder.find(new Wanted(order, AMOUNT, order.limits().maxFeeMsat(), 1, Avoided.NOTHING, 0))
                .toCompletableFuture().join();
        return answer instanceof Answer.Found found ? found.paths() : List.of();
    }

    private static PaymentOrder order(PublicKey payee, int minFinalCltvExpiryDelta, RoutingHint... hints) {
        return new PaymentOrder(TestStates.bytes32(1), TestStates.bytes32(2), payee, AMOUNT, minFinalCltvExpiryDelta,
                Optional.of(TestStates.bytes32(3)), Optional.empty(), List.of(hints), Optional.empty(),
                new PaymentOrder.Limits(AMOUNT / 100, 2_016, 60_000, List.of()));
    }

    private static RoutingHint.Hop invented(PublicKey from, int n) {
        return new RoutingHint.Hop(from, TestStates.id(n), 0, 0, 0);
    }

    private static Channel announced(int n, PublicKey from, PublicKey to, int feeMillionths) {
        Signature signature = Signature.wrap(new byte[Signature.SIZE]);
        int direction = from.compareTo(to) < 0 ? 0 : 1;
        PublicKey one = direction == 0 ? from : to;
        PublicKey two = direction == 0 ? to : from;
        ChannelUpdate update = new ChannelUpdate(signature, TestStates.bytes32(9), TestStates.id(n), 1, 1,
                direction, 40, 1, 0, feeMillionths, 1_000_000_000, Bytes.EMPTY);
        return Channel.announced(new ChannelAnnouncement(signature, signature, signature, signature, Features.EMPTY,
                TestStates.bytes32(9), TestStates.id(n), one, two, one, two, Bytes.EMPTY), 1_000_000)
                .with(direction, new Direction(update, UpdateBudget.full(1, 0)));
    }
}
