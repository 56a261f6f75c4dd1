package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ClosingSigned;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator has said what a mutual close may cost. Bob answers no proposal, and could publish any of them. */
class ClosingLimitTest {
    private static final int TEN_PER_VBYTE = 2_500;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingDearerIsSigned(boolean restart) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000);
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(TEN_PER_VBYTE)));
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
        pair.disconnect();
        if (restart) {
            pair.alice.crash();
        }
        pair.connect();
        pair.deliver(pair.bob);
        for (int tick = 0; tick < 30; tick++) {
            pair.alice.tell(new Command.PayDebts());
        }
        assertThat(pair.alice.sent(ClosingSigned.class).getLast().feeSat()).isLessThan(2_000);
    }
}
