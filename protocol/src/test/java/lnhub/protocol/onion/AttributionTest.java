package lnhub.protocol.onion;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** By the traces in BOLT 4, "Test Vector", whose lists begin with the last hop. */
class AttributionTest {
    private static final JsonNode VECTOR = Vectors.transcribed("attribution.json");
    private static final List<Bytes32> BACKWARDS = Vectors.each(VECTOR.get("shared_secrets"), Vectors::hash);

    @ParameterizedTest
    @ValueSource(strings = {"failure", "success"})
    void eachHopMakesTheBytesOfTheTraceAndThePayerReadsThem(String outcome) {
        Bytes reason = outcome.equals("failure") ? Vectors.bytes(VECTOR.get("raw_error_packet")) : Bytes.EMPTY;
        Bytes data = Bytes.EMPTY;
        for (int i = 0; i < BACKWARDS.size(); i++) {
            data = Attribution.add(BACKWARDS.get(i), data, reason, 100L * (i + 1));
            reason = FailureOnion.wrap(BACKWARDS.get(i), reason);
            assertThat(data).isEqualTo(Vectors.bytes(VECTOR.get(outcome).get(i)));
        }
        assertThat(Attribution.holdTimesMs(BACKWARDS.reversed(), data, reason))
                .containsExactly(500L, 400L, 300L, 200L, 100L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aHopBetweenCoversAndObfuscatesTheFulfillmentPayloadOfTheTrace(int hop) {
        Bytes received = Vectors.bytes(VECTOR.get("payloads").get(hop - 1));
        assertThat(FailureOnion.wrap(BACKWARDS.get(hop), received))
                .isEqualTo(Vectors.bytes(VECTOR.get("payloads").get(hop)));
        assertThat(Attribution.add(BACKWARDS.get(hop), Vectors.bytes(VECTOR.get("success_with_payload").get(hop - 1)),
                received, 100L * (hop + 1))).isEqualTo(Vectors.bytes(VECTOR.get("success_with_payload").get(hop)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void theHoldTimesEndAtTheHopThatAltersTheFailure(int altering) {
        Bytes reason = Vectors.bytes(VECTOR.get("raw_error_packet"));
        Bytes data = Bytes.EMPTY;
        for (int i = 0; i < BACKWARDS.size(); i++) {
            reason = i == altering ? reason.slice(1, reason.length()) : reason;
            data = Attribution.add(BACKWARDS.get(i), data, reason, 0);
            reason = FailureOnion.wrap(BACKWARDS.get(i), reason);
        }
        assertThat(Attribution.holdTimesMs(BACKWARDS.reversed(), data, reason)).hasSize(BACKWARDS.size() - altering);
    }

    static Stream<byte[]> seeds() {
        return Stream.of(new byte[0], new byte[Attribution.SIZE + 1], Vectors.bytes(VECTOR.at("/success/3")).toArray());
    }

    @MethodSource("seeds")
    @FuzzTest
    void whateverComesFromDownstreamOurOwnHoldTimeIsRead(byte[] downstream) {
        if (downstream != null) {
            Bytes data = Attribution.add(BACKWARDS.getLast(), Bytes.wrap(downstream), Bytes.EMPTY, 700);
            assertThat(Attribution.holdTimesMs(BACKWARDS.reversed(), data, Bytes.EMPTY)).startsWith(700L);
        }
    }
}
