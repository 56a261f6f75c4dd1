package lnhub.persistence.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a release of cluster version 2 writes while version 1 is committed, and afterwards. */
class SinceTest {
    record OfferV1(long amountMsat) {
    }

    record Offer(long amountMsat, boolean blinded) {
    }

    record Greeting() {
    }

    record Envelope(Object content) {
    }

    enum KindV1 { ADD }

    enum Kind { ADD, SPLICE }

    private final KryoRegistry former = KryoRegistry.builder().register(500, OfferV1.class, 1)
            .register(502, Envelope.class, 1).enumeration(503, KindV1.class, KindV1::ordinal).build();
    private final ClusterVersion version = new ClusterVersion(1);
    private final KryoCodec codec = new KryoCodec(next(version));

    private static KryoRegistry next(ClusterVersion version) {
        return KryoRegistry.builder(version).register(500, Offer.class, 2)
                .former(Offer.class, 1, OfferV1.class, old -> new Offer(old.amountMsat(), false))
                .since(2, Offer.class, offer -> new OfferV1(offer.amountMsat()))
                .register(501, Greeting.class, 1).since(2, Greeting.class).register(502, Envelope.class, 1)
                .enumeration(503, Kind.class, Kind::ordinal).since(2, Kind.SPLICE).build();
    }

    static List<Object> whatIsNew() {
        return List.of(new Greeting(), new Envelope(new Greeting()), Kind.SPLICE, new Offer(7, true),
                new Envelope(new Offer(7, true)));
    }

    @Test
    void untilTheCommitTheBytesAreThoseOfTheFormerRelease() {
        KryoCodec old = new KryoCodec(former);

        assertThat(codec.encode(new Envelope(new Offer(7, false)))).isEqualTo(old.encode(new Envelope(new OfferV1(7))));
        assertThat(codec.encode(Kind.ADD)).isEqualTo(old.encode(KindV1.ADD));
        assertThat(codec.registry().written()).isEqualTo(former.written());
        assertThat(codec.decode(old.encode(new OfferV1(7)))).isEqualTo(new Offer(7, false));
        assertThat(version.allows(2)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("whatIsNew")
    void whatTheFormerReleaseLacksIsRefusedUntilTheCommit(Object value) {
        assertThatThrownBy(() -> codec.encode(value)).hasMessageContaining("before cluster version 2 is committed");

        version.committed(2);

        assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
        assertThat(codec.registry().written()).containsExactly("500 v2", "501 v1", "502 v1", "503 [0, 1]");
    }

    /** Processes hear of a commit with their heartbeats, one before the other. */
    @ParameterizedTest
    @MethodSource("whatIsNew")
    void whoReadsSomethingNewMayWriteItToo(Object value) {
        byte[] sent = new KryoCodec(next(new ClusterVersion(2))).encode(value);

        assertThat(codec.encode(codec.decode(sent))).isEqualTo(sent);
    }

    @Test
    void aLateAnswerDoesNotUndoACommit() {
        version.committed(2);
        version.committed(1);

        assertThat(version.allows(2)).isTrue();
    }
}
