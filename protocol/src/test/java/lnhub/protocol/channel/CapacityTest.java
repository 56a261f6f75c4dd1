package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.params.ParameterizedTest;

/** What payers and the relay are told that a channel can carry is what it takes, to the last millisatoshi. */
class CapacityTest {
    private static final int IN_FLIGHT = 3;

    private static boolean takes(CommitmentFormat format, boolean funder, long beyondMsat) {
        Pair pair = Pair.copy(format, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000);
        pair.hold = true;
        End payer = funder ? pair.alice : pair.bob;
        for (int payment = 1; payment <= IN_FLIGHT; payment++) {
            pair.pay(payer, payment, 10_000_000);
        }
        pair.exchange();
        pair.pay(payer, IN_FLIGHT + 1, Capacity.of((Normal) payer.state()).sendableMsat() + beyondMsat);
        return !payer.entity.link.proposed().isEmpty();
    }

    @ParameterizedTest
    @EachFormat
    void theLargestHtlcIsTakenAndNoLargerOne(CommitmentFormat format) {
        for (boolean funder : List.of(true, false)) {
            assertThat(takes(format, funder, 0)).as("what is sendable, by the funder: " + funder).isTrue();
            assertThat(takes(format, funder, 1)).as("more than that, by the funder: " + funder).isFalse();
        }
    }
}
