package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alice has offered Bob an HTLC, and their channel ends on chain. What each side tells of it afterwards. */
@Tag("ci")
class ResolutionTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));

    @ParameterizedTest(name = "{0} closes, settled: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            alice | false | FIRST_STAGE TIMEOUT | TIMEOUT
            alice | true  | CLAIMED             | CLAIMED
            bob   | false | TIMEOUT             | TIMEOUT
            bob   | true  | CLAIMED             | FIRST_STAGE CLAIMED
            """)
    void eachOutputHasItsOutcome(String closer, boolean settled, String outgoing, String incoming) {
        chained.payAndPart(1, 200_000_000, EXPIRY);
        if (settled) {
            chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        }
        (closer.equals("alice") ? chained.alice : chained.bob).tell(new Command.ForceClose("test"));
        List<Resolution> alices = List.of();
        List<Resolution> bobs = List.of();
        while (chained.ends().stream().anyMatch(end -> !(end.end.state() instanceof Closed))) {
            assertThat(chained.ledger.height()).isLessThan(EXPIRY + 200);
            chained.mine(1);
            alices = resolutions(chained.alice).orElse(alices);
            bobs = resolutions(chained.bob).orElse(bobs);
        }

        check(alices, Resolution.Type.OUTGOING_HTLC, outgoing);
        check(bobs, Resolution.Type.INCOMING_HTLC, incoming);
    }

    private static Optional<List<Resolution>> resolutions(ChainEnd side) {
        return side.end.state() instanceof OnChain state
                ? Optional.of(Resolution.of(state, side.end.node.signer(side.end.ref))) : Optional.empty();
    }

    private void check(List<Resolution> all, Resolution.Type htlc, String outcomes) {
        assertThat(all).filteredOn(each -> each.type() == htlc).extracting(each -> each.outcome().name())
                .containsExactly(outcomes.split(" "));
        assertThat(all).filteredOn(each -> each.type() != htlc).singleElement().satisfies(balance -> {
            assertThat(balance.type()).isEqualTo(Resolution.Type.COMMIT);
            assertThat(balance.outcome()).isEqualTo(Resolution.Outcome.CLAIMED);
        });
        assertThat(all).allSatisfy(each -> {
            assertThat(each.amountSat()).isEqualTo(chained.book.paidSat(each.outPoint()));
            assertThat(each.spentBy())
                    .contains(chained.book.spends(Set.of(each.outPoint())).get(each.outPoint()).transaction().txid());
        });
    }
}
