package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.blinding.BlindedPayload;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.blinding.Unblinder;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The onion of an attempt that ends with a blinded path, and whom its failure is put down to. */
class BlindedAttemptTest {
    private static final List<PrivateKey> NODES = IntStream.range(0, 4).mapToObj(BlindedAttemptTest::key).toList();
    private static final Bytes32 HASH = TestStates.bytes32(7);
    private static final RecipientData.PaymentRelay RELAY = new RecipientData.PaymentRelay(40, 100, 1_000);
    /** Of two such hops, and a payee who asks for 18 blocks. */
    private static final PaymentPath.Terms TERMS = new PaymentPath.Terms(2_001, 201, 98, 1, Long.MAX_VALUE);

    private static PrivateKey key(int number) {
        return PrivateKey.wrap(Hashes.sha256(new byte[] {(byte) number}).toArray());
    }

    private static Unblinder unblinder(PrivateKey key) {
        return (pathKey, data) -> RouteBlinding.unblind(key, pathKey, data);
    }

    /** Over the nodes from this one on. */
    private static BlindedTail tail(int first) {
        List<PublicKey> nodes = NODES.stream().skip(first).map(PrivateKey::publicKey).toList();
        return new BlindedTail(RouteBlinding.create(key(9), nodes, Stream.concat(nodes.stream().skip(1)
                .map(next -> new RecipientData(Optional.of(new RecipientData.NextNode.Id(next)), Optional.empty(),
                        Optional.empty(), Optional.of(RELAY), Optional.empty())),
                Stream.of(RecipientData.last(Optional.of(HASH.toBytes())))).map(RecipientData::encode).toList()),
                TERMS);
    }

    private static PaymentOrder order(BlindedTail tail, long amountMsat) {
        return new PaymentOrder(HASH, HASH, key(8).publicKey(), amountMsat, 0, Optional.empty(), Optional.empty(),
                List.of(), Optional.empty(), new PaymentOrder.Limits(amountMsat, 2_016, 1, List.of()), Map.of(),
                List.of(tail));
    }

    /** The introduction node is our peer. */
    private static PaymentEvent.AttemptStarted attempt(PaymentOrder order) {
        BlindedTail tail = order.blindedTails().getFirst();
        long feeMsat = RelayPolicy.feeMsat(tail.terms().feeBaseMsat(), tail.terms().feeProportionalMillionths(),
                order.amountMsat());
        return new PaymentEvent.AttemptStarted(1, TestStates.ref(1), List.of(
                new RouteHop(tail.route().firstNodeId(), TestStates.id(1), order.amountMsat() + feeMsat,
                        500 + tail.terms().cltvExpiryDelta()),
                new RouteHop(order.destination(), new ShortChannelId(0), order.amountMsat(), 500)), HASH, 0);
    }

    /** Each node peels its layer. @return their shared secrets */
    private static List<Bytes32> travel(PaymentOrder order, int first) {
        Offer offer = AttemptOnion.offer(new PaymentEvent.PaymentStarted(order, 0), attempt(order));
        List<Bytes32> secrets = new ArrayList<>();
        Bytes onion = offer.onion();
        BlindedPayload.Forward in = new BlindedPayload.Forward(null, offer.amountMsat(), offer.cltvExpiry(), null, 0);
        for (PrivateKey node : NODES.subList(first, NODES.size())) {
            Optional<PublicKey> pathKey = Optional.ofNullable(in.nextPathKey());
            PeeledOnion peeled = ((PeelResult.Peeled) OnionPeeler.peel(node, onion, HASH, pathKey)).onion();
            secrets.add(peeled.sharedSecret());
            onion = peeled.nextOnion();
            switch (BlindedPayload.read(peeled, in.amountMsat(), in.outgoingCltv(), pathKey, unblinder(node))
                    .orElseThrow()) {
                case BlindedPayload.Forward on -> in = on;
                case BlindedPayload.Final last -> {
                    assertThat(in.amountMsat()).isGreaterThanOrEqualTo(last.amountMsat());
                    assertThat(in.outgoingCltv()).isGreaterThanOrEqualTo(last.outgoingCltv() + 18);
                    assertThat(last.totalMsat()).isEqualTo(order.amountMsat());
                }
            }
        }
        return secrets;
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "1, 1, 1", "1, 2, 2", "3, 0, 2"})
    void aFailureIsThatOfThePathOrOfThePayee(int first, int failing, int source) {
        PaymentOrder order = order(tail(first), 1_000_000);
        List<Bytes32> secrets = travel(order, first);
        Bytes reason = FailureOnion.packet(secrets.get(failing), new FailureMessage.MppTimeout());
        for (Bytes32 secret : secrets.subList(0, failing + 1)) {
            reason = FailureOnion.wrap(secret, reason);
        }

        assertThat(AttemptOnion.read(order, attempt(order), new Settlement.Failed(reason), 0).source())
                .isEqualTo(source);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 9_999, 1_000_000, 123_456_789_012L})
    void aPayerWhoIsTheIntroductionNodePaysOnlyTheOthers(long amountMsat) {
        BlindedTail rest = tail(1).behindFirst(unblinder(NODES.get(1)),
                next -> Optional.of(((RecipientData.NextNode.Id) next).nodeId())).orElseThrow();

        assertThat(rest.terms()).isEqualTo(new PaymentPath.Terms(1_002, 101, 58, 1, Long.MAX_VALUE));
        assertThat(travel(order(rest, amountMsat), 2)).hasSize(2);
    }
}
