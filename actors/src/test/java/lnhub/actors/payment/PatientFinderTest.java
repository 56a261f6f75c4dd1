package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.payment.RouteFinder.Answer;
import lnhub.actors.payment.RouteFinder.Avoided;
import lnhub.actors.payment.RouteFinder.AvoidedChannel;
import lnhub.actors.payment.RouteFinder.Wanted;
import lnhub.actors.rpc.TestStates;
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

/** A node has started again, with channel 1 open from before. Time passes only where a test lets it. */
class PatientFinderTest {
    private static final long AMOUNT = 5_000_000;
    private static final long MINUTE = 60_000;
    private static final PublicKey FAR = TestStates.key(8);
    private static final Answer NO_ROUTE = new Answer.None(PaymentFailure.NO_ROUTE);

    private long nowMs = 1_000_000;
    private boolean chainIsHeard = true;
    private Graph graph = Graph.EMPTY;
    private final NodeChannels channels =
            new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE), () -> nowMs * 1_000_000);
    private final Deque<Pause> pauses = new ArrayDeque<>();
    /** What happens on other threads during each of the next searches, after it has looked at the channels. */
    private final Deque<Runnable> meanwhile = new ArrayDeque<>();
    private final PatientFinder finder = new PatientFinder(new GraphRouteFinder(TestStates.NODE, this::graph, channels,
            _ -> Optional.empty(),
            () -> 500, amountMsat -> Map.of(), Runnable::run), channels, List.of(TestStates.ref(1)),
            () -> Instant.ofEpochMilli(nowMs), () -> chainIsHeard, ms -> then -> pauses.add(new Pause(ms, then)));

    private record Pause(long ms, Runnable then) {
    }

    @BeforeEach
    void wakeUp() {
        peerIs(false);
    }

    private Graph graph() {
        Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
        return graph;
    }

    private void peerIs(boolean there) {
        channels.update(TestStates.ref(1), TestStates.normal(1), there, 1);
    }

    private CompletableFuture<Answer> find(PublicKey to, long amountMsat, long timeoutMs) {
        return finder.find(wanted(to, amountMsat, amountMsat, timeoutMs)).toCompletableFuture();
    }

    private Wanted wanted(PublicKey to, long amountMsat, long missingMsat, long timeoutMs) {
        PaymentOrder order = new PaymentOrder(TestStates.bytes32(1), TestStates.bytes32(2), to, amountMsat, 40,
                Optional.of(TestStates.bytes32(3)), Optional.empty(), List.of(), Optional.empty(),
                new PaymentOrder.Limits(100_000, 1_000, timeoutMs, List.of()));
        return new Wanted(order, missingMsat, 100_000, 1, Avoided.NOTHING, nowMs + timeoutMs);
    }

    private void pass() {
        Pause next = pauses.remove();
        nowMs += next.ms();
        next.then().run();
    }

    /** A channel between others, which the first of them lets payments through. */
    private static Channel between(PublicKey from, PublicKey to) {
        Signature signature = Signature.wrap(new byte[Signature.SIZE]);
        boolean first = from.compareTo(to) < 0;
        PublicKey one = first ? from : to;
        PublicKey two = first ? to : from;
        ChannelUpdate update = new ChannelUpdate(signature, TestStates.bytes32(9), TestStates.id(9), 1, 1,
                first ? 0 : 1, 40, 1, 1_000, 0, 1_000_000_000, Bytes.EMPTY);
        return Channel.announced(new ChannelAnnouncement(signature, signature, signature, signature, Features.EMPTY,
                TestStates.bytes32(9), TestStates.id(9), one, two, one, two, Bytes.EMPTY), 1_000_000)
                .with(first ? 0 : 1, new Direction(update, UpdateBudget.full(1, 0)));
    }

    @Test
    void aPaymentWaitsForThePeerThatIsToCarryIt() {
        var answer = find(TestStates.PEER, AMOUNT, MINUTE);
        pass();
        assertThat(answer).isNotDone();
        peerIs(true);
        pass();
        assertThat(answer.join()).isInstanceOf(Answer.Found.class);
    }

    @Test
    void aPaymentWaitsForAChannelThatStillSleeps() {
        channels.left(TestStates.ref(1));
        var answer = find(TestStates.PEER, AMOUNT, MINUTE);
        assertThat(answer).isNotDone();
        peerIs(true);
        pass();
        assertThat(answer.join()).isInstanceOf(Answer.Found.class);
    }

    @Test
    void aChannelThatWakesUpDuringASearchIsNotMissed() {
        channels.left(TestStates.ref(1));
        meanwhile.add(() -> { });
        meanwhile.add(() -> peerIs(false));
        var answer = findBesideAChannelThatHasFailed();
        peerIs(true);
        assertThat(answer).isNotDone();
        pass();
        assertThat(answer.join()).isInstanceOf(Answer.Found.class);
    }

    @Test
    void aPeerThatComesBackDuringALongSearchIsNotMissed() {
        meanwhile.add(() -> {
            peerIs(true);
            nowMs += 5_000;
        });
        assertThat(findBesideAChannelThatHasFailed().join()).isInstanceOf(Answer.Found.class);
    }

    /** With another channel that could carry it a search goes as far as the graph, which knows the peer. */
    private CompletableFuture<Answer> findBesideAChannelThatHasFailed() {
        graph = graph.with(between(TestStates.PEER, FAR));
        channels.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        Avoided failed = new Avoided(Set.of(), Set.of(new AvoidedChannel(TestStates.id(2), TestStates.NODE, 0)));
        return finder.find(new Wanted(wanted(TestStates.PEER, AMOUNT, AMOUNT, MINUTE).order(), AMOUNT, 100_000, 1,
                failed, nowMs + MINUTE)).toCompletableFuture();
    }

    /** The graph is not kept on disk: after a start the first peers tell of it anew. */
    @Test
    void aPaymentWaitsForWhatThePeerKnowsOfTheNetwork() {
        var answer = find(FAR, AMOUNT, MINUTE);
        peerIs(true);
        pass();
        assertThat(answer).isNotDone();
        graph = graph.with(between(TestStates.PEER, FAR));
        pass();
        assertThat(answer.join()).isInstanceOf(Answer.Found.class);
    }

    @Test
    void itIsToldWhyThereIsNoRouteBeforeItsTimeIsOver() {
        long beganMs = nowMs;
        var answer = find(TestStates.PEER, AMOUNT, 10_000);
        while (!answer.isDone()) {
            pass();
        }
        assertThat(answer.join()).isEqualTo(NO_ROUTE);
        assertThat(nowMs - beganMs).isBetween(8_000L, 9_999L);
        assertThat(find(TestStates.PEER, AMOUNT, 1).join()).as("with a moment left").isEqualTo(NO_ROUTE);
    }

    @Test
    void whoIsNotBackAfterAMinuteIsNotWaitedFor() {
        long beganMs = nowMs;
        var answer = find(TestStates.PEER, AMOUNT, 10 * MINUTE);
        while (!answer.isDone()) {
            pass();
        }
        assertThat(answer.join()).isEqualTo(NO_ROUTE);
        assertThat(nowMs - beganMs).isBetween(MINUTE, MINUTE + 1_000);
        assertThat(find(TestStates.PEER, AMOUNT, 10 * MINUTE).join()).isEqualTo(NO_ROUTE);
    }

    @Test
    void nobodyWaitsForWhatTheChannelCouldNotCarry() {
        assertThat(find(TestStates.PEER, 2_000_000_000, MINUTE).join())
                .isEqualTo(new Answer.None(PaymentFailure.INSUFFICIENT_BALANCE));
        graph = graph.with(between(TestStates.key(7), FAR));
        assertThat(find(FAR, AMOUNT, MINUTE).join()).as("to where no way leads").isEqualTo(NO_ROUTE);
        assertThat(pauses).isEmpty();
    }

    @Test
    void nobodyWaitsWhenAllAreBack() {
        peerIs(true);
        nowMs += 3_000;
        peerIs(false);
        assertThat(find(TestStates.PEER, AMOUNT, MINUTE).join()).as("to who has left again").isEqualTo(NO_ROUTE);
        peerIs(true);
        assertThat(find(FAR, AMOUNT, MINUTE).join()).as("to a stranger").isEqualTo(NO_ROUTE);
        assertThat(pauses).isEmpty();
    }

    /** A part that fails meanwhile would have to wait for it. */
    @Test
    void nobodyWaitsForTheRestOfAPaymentThatIsUnderWay() {
        assertThat(finder.find(wanted(TestStates.PEER, AMOUNT, AMOUNT / 2, MINUTE)).toCompletableFuture().join())
                .isEqualTo(NO_ROUTE);
    }

    /** To look for routes costs time that waking channels need. */
    @Test
    void theMoreWaitTheMoreRarelyEachLooksAgain() {
        for (int i = 0; i < 100; i++) {
            find(TestStates.PEER, AMOUNT, MINUTE);
        }
        assertThat(pauses.getFirst().ms()).isEqualTo(500);
        assertThat(pauses.getLast().ms()).isGreaterThan(4_000);
    }

    @Test
    void aPaymentWaitsForTheFirstWordOfTheChainThoughItsChannelIsBack() {
        chainIsHeard = false;
        peerIs(true);
        var answer = find(TestStates.PEER, AMOUNT, MINUTE);
        assertThat(answer).isNotDone();
        chainIsHeard = true;
        pass();
        assertThat(answer.join()).isInstanceOf(Answer.Found.class);
    }
}
