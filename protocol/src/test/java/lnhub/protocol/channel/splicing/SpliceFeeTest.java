package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.transactions.TransactionOutput;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a splice of ours may pay, for what it moves. */
class SpliceFeeTest {
    private static final long AMOUNT_SAT = 15_000;

    private final SplicedPair channel = new SplicedPair();
    private final SplicedPair.Side alice = channel.alice;

    private void ask(String kind, int satPerVbyte) {
        int perKw = 250 * satPerVbyte;
        Contribution ours = kind.equals("in") ? alice.in(AMOUNT_SAT, perKw)
                : SplicePlan.out(new TransactionOutput(AMOUNT_SAT, alice.end.node.coinScript()), perKw);
        alice.ask(kind.equals("bump"), perKw, ours);
        channel.exchange();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # splice, next block, highest
            out,      4,          82
            in,       4,          60
            bump,     4,          82
            bump,     100,        100
            """)
    void aFeeThatIsAsMuchAsTheAmountIsRefusedWithTheHighestFeerate(String kind, int nextBlock, int highest) {
        if (kind.equals("bump")) {
            ask("out", 4);
        }
        int before = alice.funded().splices().attempts().size();
        alice.end.node.feeratePerKw = 250 * nextBlock;
        for (int satPerVbyte : new int[] {160, highest + 1}) {
            ask(kind, satPerVbyte);
            assertThat(alice.refusal()).endsWith("the highest feerate that would do is " + highest + " sat/vB");
        }
        assertThat(alice.funded().splices().attempts()).hasSize(before);

        ask(kind, highest);
        assertThat(alice.funded().splices().attempts()).hasSize(before + 1);
    }
}
