package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The database has kept a payment, and its answer was lost. Who is told that nothing was paid pays in another way. */
class UnconfirmedWriteTest extends SeedWalletFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));

    @BeforeEach
    void pay() throws Exception {
        deposit(1_000_000);
        kept.loseAnswers(text -> text.contains(REQUEST.toHex()));
        assertThatThrownBy(() -> get(wallet.send(REQUEST, FUNDING, 100_000, 253)))
                .hasCauseInstanceOf(UncheckedIOException.class);
        kept.loseAnswers(text -> false);
    }

    @Test
    void whatIsCalledUnpaidIsNotPaidAfterAStart() throws Exception {
        assertThat(get(wallet.sent(REQUEST, FUNDING))).isEmpty();
        restart();
        assertThat(get(wallet.sent(REQUEST, FUNDING))).isEmpty();
    }

    @Test
    void itIsNotCalledUnpaidWhileTheDatabaseIsAway() {
        kept.refuse(true);
        assertThatThrownBy(() -> get(wallet.sent(REQUEST, FUNDING))).hasCauseInstanceOf(UncheckedIOException.class);
    }
}
