package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.ForeignClose;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.simulation.ForeignCloser;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An honest lnd reads the hub's closing_signed late, and then all that have followed it, in their order. The hub has
 * taken the silence for a refusal, and has doubled its offer every ten seconds.
 */
class LateAnswerToAChosenFeeTest {
    private static final int USUAL_PER_KW = 2_500;
    private static final int MOST_STEPS = 400;

    /** Both estimate the same. Ticks are five seconds apart. */
    @ParameterizedTest
    @CsvSource({"false, 12", "true, 0", "true, 2", "true, 6", "true, 12"})
    void theCloseCostsWhatBothHoldForRight(boolean chosen, int silentTicks) {
        ForeignClose close = new ForeignClose(
                new Command.Close(chosen ? OptionalInt.of(USUAL_PER_KW) : OptionalInt.empty()), true,
                Pair.CAPACITY_SAT / 2, 253, USUAL_PER_KW, USUAL_PER_KW, ForeignCloser.Lnd::new);
        for (int tick = 0; tick < silentTicks; tick++) {
            close.hub.tell(new Command.PayDebts());
        }
        for (int step = 0; step < MOST_STEPS && !(close.hub.state() instanceof Closing); step++) {
            close.step();
        }

        long paidSat = Pair.CAPACITY_SAT - ChainTransaction.parse(((Closing) close.hub.state()).transaction())
                .outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
        assertThat(paidSat).isEqualTo(close.peer.facts.feeSat(USUAL_PER_KW, close.peer.facts.weight()));
    }
}
