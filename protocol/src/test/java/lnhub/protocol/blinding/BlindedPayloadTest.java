package lnhub.protocol.blinding;

import static lnhub.protocol.BoltVectors.bytes;
import static lnhub.protocol.BoltVectors.key;
import static lnhub.protocol.BoltVectors.point;
import static lnhub.protocol.BoltVectors.secret;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.BoltVectors;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The payloads of a blinded payment, by BOLT 4's vector and by its rules for readers. */
class BlindedPayloadTest {
    private static final Bytes32 HASH = Bytes32.fromHex("42".repeat(32));
    private static final PrivateKey NODE = key(1);
    private static final String RELAY = "02080000000000000000" + "0a06" + "0028" + "00000000";

    @Test
    void eachHopOfTheVectorFindsItsAmountExpiryAndNextPathKey() {
        long amountMsat = 110_125;
        long expiry = 749_150;
        Optional<PublicKey> pathKey = Optional.empty();
        List<BlindedPayload> found = new ArrayList<>();
        for (int i = 1; i < 5; i++) {
            JsonNode hop = vector().at("/decrypt/hops/" + i);
            PrivateKey key = secret(hop.get("node_privkey"));
            PeeledOnion onion = ((PeelResult.Peeled) OnionPeeler.peel(key, bytes(hop.get("onion")), HASH, pathKey))
                    .onion();
            found.add(BlindedPayload.read(onion, amountMsat, expiry, pathKey, unblinder(key)).orElseThrow());
            if (found.getLast() instanceof BlindedPayload.Forward on) {
                assertThat(on.next()).isEqualTo(new RecipientData.NextNode.Channel(ShortChannelId.of(0, 0, i)));
                assertThat(on.nextPathKey()).isEqualTo(point(hop.get("next_path_key")));
                amountMsat = on.amountMsat();
                expiry = on.outgoingCltv();
                pathKey = Optional.of(on.nextPathKey());
            }
        }
        assertThat(List.of(amountMsat, expiry)).containsExactly(100_000L, 749_000L);
        assertThat(found.getLast()).isEqualTo(new BlindedPayload.Final(100_000, 749_000, 150_000,
                bytes(vector().at("/generate/full_route/hops/4/tlvs/encrypted_recipient_data/path_id"))));
    }

    @Test
    void thePayersPayloadsAreThoseOfTheVector() {
        JsonNode route = vector().at("/generate/blinded_route");
        List<RouteBlinding.BlindedHop> hops = new ArrayList<>();
        route.get("hops").forEach(hop -> hops.add(
                new RouteBlinding.BlindedHop(point(hop.get("blinded_node_id")), bytes(hop.get("encrypted_data")))));

        List<Bytes> payloads = BlindedPayloadCodec.write(hops, Optional.of(point(route.get("first_path_key"))),
                100_000, 749_000, 150_000);

        for (int i = 0; i < hops.size(); i++) {
            assertThat(payloads.get(i).toHex())
                    .isEqualTo(vector().at("/generate/full_route/hops/" + (i + 1) + "/payload").asText().substring(2));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "usable, " + RELAY + ", '', false, true",
        "an odd record in the data, " + RELAY + "1100, '', false, true",
        "no allowed feature, " + RELAY + "0e0100, '', false, true",
        "an even record in the data, " + RELAY + "1000, '', false, false",
        "an allowed feature, " + RELAY + "0e0102, '', false, false",
        "another record in the payload, " + RELAY + ", 1300, false, false",
        "a second path key, " + RELAY + ", '', true, false"})
    void theReadersRules(String name, String data, String beside, boolean inside, boolean usable) {
        assertThat(read(Bytes.fromHex(data), beside, inside, 1_000).isPresent()).as(name).isEqualTo(usable);
    }

    @ParameterizedTest
    @CsvSource({"1001000, 1000, 1000000, 0", "1000999, 1000, 1000000, 1", "1000998, 1000, 999999, 0",
        "9000000000000000000, 4294967295, 2094988015964400, 1"})
    void theAmountIsRoundedUp(long inMsat, long ppm, long outMsat, long roundingMsat) {
        RecipientData data = new RecipientData(Optional.of(new RecipientData.NextNode.Id(key(3).publicKey())),
                Optional.empty(), Optional.empty(), Optional.of(new RecipientData.PaymentRelay(40, ppm, 0)),
                Optional.empty());

        BlindedPayload.Forward on = (BlindedPayload.Forward) read(data.encode(), "", false, inMsat).orElseThrow();

        assertThat(List.of(on.amountMsat(), on.roundingMsat())).containsExactly(outMsat, roundingMsat);
    }

    static Stream<byte[]> seeds() {
        return Stream.of("", RELAY, RELAY + "0c050000ffff01", "0421" + key(3).publicKey().toHex(), "060101", "0a0101")
                .map(hex -> Bytes.fromHex(hex).toArray());
    }

    @MethodSource("seeds")
    @FuzzTest
    void anyDataOrPayloadIsReadOrUnusable(byte[] bytes) {
        if (bytes != null) {
            Bytes held = Bytes.wrap(Arrays.copyOf(bytes, Math.min(bytes.length, 1_300)));
            if (read(held, "", false, 1_000).orElse(null) instanceof BlindedPayload.Forward on) {
                assertThat(on.amountMsat()).isBetween(1L, 1_000L);
                assertThat(on.outgoingCltv()).isBetween(0L, 500L);
            }
            assertThat(BlindedPayload.read(new PeeledOnion(HASH, held, Bytes.EMPTY, true), 1_000, 500,
                    Optional.of(key(4).publicKey()), unblinder(NODE))).isEmpty();
        }
    }

    private static Optional<BlindedPayload> read(Bytes data, String beside, boolean inside, long amountMsat) {
        RouteBlinding.BlindedRoute path = RouteBlinding.create(key(2), List.of(NODE.publicKey(), key(3).publicKey()),
                List.of(data, Bytes.EMPTY));
        Optional<PublicKey> pathKey = Optional.of(path.firstPathKey());
        Bytes payload = Bytes.fromHex(BlindedPayloadCodec.write(path.hops(), pathKey, 1, 1, 1).getFirst().toHex()
                + beside);
        return BlindedPayload.read(new PeeledOnion(HASH, payload, Bytes.EMPTY, false), amountMsat, 500,
                pathKey.filter(_ -> inside), unblinder(NODE));
    }

    private static Unblinder unblinder(PrivateKey key) {
        return (pathKey, data) -> RouteBlinding.unblind(key, pathKey, data);
    }

    private static JsonNode vector() {
        return BoltVectors.read("bolt04/blinded-payment-onion-test.json");
    }
}
