package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One channel of the hub, Bob, ends with 200 small HTLCs of the peer's that nobody settles, and its child falls behind
 * when fees rise from 3 to 7 satoshi per virtual byte. Then another ends with 14 HTLCs of 3,400 sat that he has paid
 * on. Five coins are free, and its commitment costs a small part of what is spare.
 */
@Tag("proof")
class SmallHtlcsBehindAFallenChildTest {
    private static final long WALLET_SAT = 300_000;
    private static final long LEFT_SAT = 100_000;
    private static final int HTLCS = 14;
    private static final int CALM = 253;
    private static final int EXPIRY = TestNode.HEIGHT + 22;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** @param firstPerKw when the first channel ends: with 1,750 it gets no child that could fall behind */
    @ParameterizedTest
    @CsvSource({"0, 700", "50000, 1750", "50000, 700"})
    void theyAreClaimed(long reserveSat, int firstPerKw) {
        node.earn(6, WALLET_SAT / 6);
        node.blocksAsk(CALM);
        Pair heavy = with(200, 1_000_000, EXPIRY + 500);
        Pair due = with(HTLCS, 3_400_000, EXPIRY);
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", reserveSat);
        node.hub.claimSat = LEFT_SAT;
        node.blocksAsk(firstPerKw);
        node.close(heavy);
        node.blocksAsk(1_750);
        node.mineUntil(EXPIRY - 18);

        node.close(due);
        node.learnsPreimage(due);
        node.mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.state(due).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .count()).isEqualTo(HTLCS);
    }

    private Pair with(int htlcs, long eachMsat, int expiry) {
        Pair pair = node.open(5_000_000);
        pair.alice.node.feeratePerKw = CALM;
        pair.alice.tell(new Command.ChangeFeerate(CALM));
        pair.exchange();
        IntStream.range(0, htlcs).forEach(id -> pair.pay(pair.alice, 100 * htlcs + id, eachMsat, expiry));
        pair.exchange();
        return pair;
    }
}
