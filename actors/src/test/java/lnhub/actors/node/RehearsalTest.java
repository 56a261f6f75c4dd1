package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThatNoException;

import lnhub.persistence.kryo.KryoCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proof")
class RehearsalTest {
    /** One that got stuck would leave the rest to the first real channel. */
    @Test
    void everyPaymentArrives() {
        assertThatNoException().isThrownBy(() -> Rehearsal.play(new KryoCodec(NodeRegistry.create())));
    }
}
