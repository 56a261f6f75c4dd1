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
import lnhub.protocol.channel.kit.Rogue;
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

        check(alices, Resolution.Type.OUTGOING_HTLC, outgoing, 1);
        check(bobs, Resolution.Type.INCOMING_HTLC, incoming, 1);
    }

    @ParameterizedTest(name = "{0} cheats, with an HTLC transaction: {1}")
    @CsvSource({"alice, false, INCOMING_HTLC, CLAIMED", "bob, false, OUTGOING_HTLC, CLAIMED",
        "bob, true, OUTGOING_HTLC, FIRST_STAGE CLAIMED"})
    void eachPenaltyHasItsOutcome(String name, boolean secondStage, Resolution.Type htlc, String outcomes) {
        ChainEnd cheater = name.equals("alice") ? chained.alice : chained.bob;
        ChainEnd victim = name.equals("alice") ? chained.bob : chained.alice;
        Rogue rogue = new Rogue(cheater.end.node, cheater.end.ref);
        rogue.earn(1, chained.ledger, chained.book);
        chained.pair.hold = true;
        for (int payment = 1; payment <= 2; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 200_000_000, EXPIRY);
            chained.pair.exchange();
            rogue.keep(cheater.end.ref, cheater.end.state());
        }
        chained.pair.disconnect();
        cheater.publish(List.of(rogue.kept().getFirst().transaction()));
        cheater.mute = true;
        victim.mute = secondStage;
        chained.mine(1);
        if (secondStage) {
            int height = chained.ledger.height();
            assertThat(chained.ledger.publish(rogue.claims(rogue.kept().getFirst(), height, height, chained.book,
                    _ -> Optional.of(Onions.preimage(1))))).isEmpty();
            victim.mute = false;
        }

        List<Resolution> all = List.of();
        while (!(victim.end.state() instanceof Closed)) {
            assertThat(chained.ledger.height()).isLessThan(EXPIRY + 200);
            all = resolutions(victim).orElseThrow();
            chained.mine(1);
        }

        check(all, htlc, outcomes, 2);
    }

    private static Optional<List<Resolution>> resolutions(ChainEnd side) {
        return side.end.state() instanceof OnChain state
                ? Optional.of(Resolution.of(state, side.end.node.signer(side.end.ref))) : Optional.empty();
    }

    private void check(List<Resolution> all, Resolution.Type htlc, String outcomes, int balances) {
        assertThat(all).filteredOn(each -> each.type() == htlc).extracting(each -> each.outcome().name())
                .containsExactly(outcomes.split(" "));
        assertThat(all).filteredOn(each -> each.type() != htlc).hasSize(balances).allSatisfy(balance -> {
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
