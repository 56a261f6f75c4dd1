package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.DirectedChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The routes of a payment and of its retries: inbound fees, blinded paths and circles. */
class PaymentRoutesTest {

    private static final long AMOUNT = 50_000_000;
    private static final int FEE_INSUFFICIENT = FailureMessage.UPDATE | 12;
    private static final PublicKey SHOP = TestStates.key(7);
    private static final PrivateKey FORWARDER = Fixtures.key(88);

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE));
    private final Map<ShortChannelId, ChannelUpdate> heard = new HashMap<>();
    private final List<Attempt> attempts = new ArrayList<>();
    private Graph graph = Graph.EMPTY;
    private FailureUpdates updates = FailureUpdates.NONE;
    private final GraphRouteFinder finder = new GraphRouteFinder(TestStates.NODE, () -> graph, channels,
            id -> Optional.ofNullable(heard.get(id)), () -> 500, _ -> Map.of(), Runnable::run);

    @BeforeEach
    void open() {
        channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
    }

    private static PaymentOrder order(PublicKey payee, long maxFeeMsat, Optional<PublicKey> lastHop,
            BlindedTail... tails) {
        return new PaymentOrder(TestStates.bytes32(1), TestStates.bytes32(2), payee, AMOUNT, 40, Optional.empty(),
                Optional.empty(), List.of(), Optional.empty(),
                new PaymentOrder.Limits(maxFeeMsat, 2_016, 60_000, List.of(), 16, lastHop, Long.MAX_VALUE), Map.of(),
                List.of(tails));
    }

    /** Empty if there is no route. */
    private List<AttemptStarted> find(PaymentOrder order) {
        RouteFinder.Answer answer = finder.find(new RouteFinder.Wanted(order, AMOUNT, order.limits().maxFeeMsat(), 16,
                FailureInterpretation.avoided(TestStates.NODE, attempts, updates), 0))
                .toCompletableFuture().join();
        return !(answer instanceof RouteFinder.Answer.Found found) ? List.of() : found.paths().stream()
                .map(path -> new AttemptStarted(1, path.channel(), path.hops(), TestStates.bytes32(4), 0)).toList();
    }

    private void failAtThePeer(AttemptStarted attempt, int code) {
        attempts.add(new Attempt(attempt, Optional.of(new PaymentEvent.AttemptFailed(1, 1, code, 0))));
    }

    private PaymentOrder toTheShop(InboundFee ofPeer, long maxFeeMsat) {
        graph = graph.with(TestChannels.between(TestStates.id(9), TestStates.PEER, SHOP, 1_000, new InboundFee(7, 7)));
        heard.put(TestStates.id(1), TestChannels.update(TestStates.id(1), 0, 0, ofPeer));
        return order(SHOP, maxFeeMsat, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"-1000, 0, 0", "-5000, -5000, 0", "-100, -10, 400", "0, 0, 1000", "200, 10, 1700"})
    void aPeersInboundFeeCountsOnAPrivateChannelAndThePayeesDoesNot(int baseMsat, int ppm, long feeMsat) {
        assertThat(find(toTheShop(new InboundFee(baseMsat, ppm), feeMsat))).extracting(AttemptStarted::feeMsat)
                .containsExactly(feeMsat);
    }

    @ParameterizedTest
    @CsvSource({"-1000, 0 1000", "0, 1000"})
    void afterFeeInsufficientTheFullFeeIsOfferedOnce(int baseMsat, String offered) {
        PaymentOrder order = toTheShop(new InboundFee(baseMsat, 0), 1_000);
        for (String feeMsat : offered.split(" ")) {
            AttemptStarted attempt = find(order).getFirst();
            assertThat(attempt.feeMsat()).isEqualTo(Long.parseLong(feeMsat));
            failAtThePeer(attempt, FEE_INSUFFICIENT);
        }
        assertThat(find(order)).isEmpty();
    }

    /** Our peer forwards to a node that forwards to the shop, for 1,000 msat and 40 blocks as far as we know. */
    private PaymentOrder overTheForwarder(boolean hinted) {
        graph = graph.with(TestChannels.between(TestStates.id(8), TestStates.PEER, FORWARDER.publicKey(), 0,
                InboundFee.NONE));
        if (!hinted) {
            graph = graph.with(TestChannels.between(TestStates.id(9), FORWARDER.publicKey(), SHOP, 1_000,
                    InboundFee.NONE));
        }
        return new PaymentOrder(TestStates.bytes32(1), TestStates.bytes32(2), SHOP, AMOUNT, 40, Optional.empty(),
                Optional.empty(), !hinted ? List.of() : List.of(new RoutingHint(List.of(
                        new RoutingHint.Hop(FORWARDER.publicKey(), TestStates.id(9), 1_000, 0, 40)))),
                Optional.empty(), new PaymentOrder.Limits(5_000, 2_016, 60_000, List.of()));
    }

    private void failAtTheForwarder(AttemptStarted attempt, FailureMessage failure) {
        attempts.add(new Attempt(attempt, Optional.of(new PaymentEvent.AttemptFailed(1, 2, failure.code(), 0))));
        updates = updates.with(new DirectedChannel(TestStates.id(9), FORWARDER.publicKey()), failure);
    }

    private static Bytes update(PrivateKey signer, int channel, long timestamp, long baseMsat, int delta) {
        return TestChannels.signedUpdate(signer, TestStates.id(channel), timestamp, baseMsat, delta);
    }

    private static FailureMessage fee(Bytes update) {
        return new FailureMessage.FeeInsufficient(AMOUNT, update);
    }

    static Stream<Arguments> failuresWithUpdates() {
        FailureMessage dearer = fee(update(FORWARDER, 9, 2, 3_000, 40));
        FailureMessage slower = new FailureMessage.IncorrectCltvExpiry(0, update(FORWARDER, 9, 2, 1_000, 144));
        return Stream.of(
                Arguments.of("a higher fee", false, List.of(dearer), List.of("3000 msat, 40 blocks")),
                Arguments.of("a higher fee than the hint's", true, List.of(dearer), List.of("3000 msat, 40 blocks")),
                Arguments.of("a higher delta", false, List.of(slower), List.of("1000 msat, 144 blocks")),
                Arguments.of("a higher delta than the hint's", true, List.of(slower), List.of("1000 msat, 144 blocks")),
                Arguments.of("above the fee limit", true, List.of(fee(update(FORWARDER, 9, 2, 5_001, 40))), List.of()),
                Arguments.of("no newer than the graph's", false, List.of(fee(update(FORWARDER, 9, 1, 3_000, 40))),
                        List.of()),
                Arguments.of("signed by another node", true, List.of(fee(update(Fixtures.key(9), 9, 2, 3_000, 40))),
                        List.of()),
                Arguments.of("for another channel", true, List.of(fee(update(FORWARDER, 7, 2, 3_000, 40))), List.of()),
                Arguments.of("unreadable", true, List.of(fee(Bytes.fromHex("0102"))), List.of()),
                Arguments.of("raised once more", true, List.of(dearer, fee(update(FORWARDER, 9, 3, 3_001, 40))),
                        List.of()),
                Arguments.of("the new delta is refused too", true, List.of(slower, slower), List.of()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failuresWithUpdates")
    void aFailuresUpdateIsUsedForThatPayment(String name, boolean hinted, List<FailureMessage> failures,
            List<String> retry) {
        PaymentOrder order = overTheForwarder(hinted);
        failures.forEach(failure -> failAtTheForwarder(find(order).getFirst(), failure));

        assertThat(find(order)).map(it -> it.feeMsat() + " msat, "
                + (it.hops().get(1).cltvExpiry() - it.hops().get(2).cltvExpiry()) + " blocks").isEqualTo(retry);

        attempts.clear();
        updates = FailureUpdates.NONE;
        assertThat(find(order)).as("another payment").extracting(AttemptStarted::feeMsat).containsExactly(1_000L);
    }

    /** From our peer on. @param bytes of its encrypted data */
    private static BlindedTail tail(long feeMsat, long maximumMsat, int bytes) {
        return new BlindedTail(new RouteBlinding.BlindedRoute(TestStates.PEER, SHOP,
                List.of(new RouteBlinding.BlindedHop(SHOP, Bytes.wrap(new byte[bytes])))),
                new PaymentPath.Terms(feeMsat, 0, 80, 0, maximumMsat));
    }

    private static List<String> parts(List<AttemptStarted> found) {
        return found.stream().map(it -> it.amountMsat() + " over " + it.hops().getLast().shortChannelId().value())
                .toList();
    }

    static Stream<Arguments> blindedPaths() {
        return Stream.of(
                Arguments.of("a maximum of 0", List.of(tail(0, 0, 50)), List.of("50000000 over 0")),
                Arguments.of("the cheapest is too long", List.of(tail(0, AMOUNT, 1_250), tail(9, AMOUNT, 50)),
                        List.of("50000000 over 1")),
                Arguments.of("none fits", List.of(tail(0, AMOUNT, 1_250)), List.of()),
                Arguments.of("each takes 60 %", List.of(tail(0, 30_000_000, 50), tail(9, 30_000_000, 50)),
                        List.of("25000000 over 0", "25000000 over 1")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void blindedPaths(String name, List<BlindedTail> tails, List<String> expected) {
        assertThat(parts(find(order(SHOP, 100, Optional.empty(), tails.toArray(BlindedTail[]::new)))))
                .isEqualTo(expected);
    }

    @Test
    void blindedPathsThatFailedWithTheWholeAmountAreTriedWithParts() {
        PaymentOrder order = order(SHOP, 100, Optional.empty(), tail(0, AMOUNT, 50), tail(9, AMOUNT, 50));
        failAtThePeer(find(order).getFirst(), FailureMessage.INVALID_ONION_BLINDING);
        failAtThePeer(find(order).getFirst(), FailureMessage.INVALID_ONION_BLINDING);

        assertThat(parts(find(order))).containsExactly("25000000 over 0", "25000000 over 1");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1"})
    void aLastHopAloneMakesACircleOfTwoChannelsWithIt(int channelCount, int routes) {
        for (int n = 1; n <= channelCount; n++) {
            channels.update(TestStates.ref(n), TestStates.normal(n), true, 2);
            heard.put(TestStates.id(n), TestChannels.update(TestStates.id(n), 0, 1_000, new InboundFee(-400, 0)));
        }

        assertThat(find(order(TestStates.NODE, 600, Optional.of(TestStates.PEER)))).hasSize(routes).allSatisfy(it -> {
            assertThat(it.hops()).extracting(RouteHop::shortChannelId).hasSize(2).doesNotHaveDuplicates();
            assertThat(it.feeMsat()).isEqualTo(600);
        });
    }
}
