package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * At 1 satoshi per virtual byte the hub, Bob, has paid on 100 HTLCs of 3,400 sat: each is worth its claim then, so none
 * counts as dust. Their sender falls silent, and blocks ask for 7. The wallet pays for all.
 */
@Tag("proof")
class ManySmallHtlcsAreNoBalanceTest {
    private static final long WALLET_SAT = 300_000;
    private static final long SHARE_SAT = WALLET_SAT / 6;
    private static final int HTLCS = 100;
    private static final long EACH_MSAT = 3_400_000;
    private static final int CALM = 253;
    private static final int EXPIRY = TestNode.HEIGHT + 18;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** @param leftSat by the HTLCs of five other channels, which stay open; an equal part at least */
    @ParameterizedTest
    @CsvSource({"false, 50000", "true, 300000", "true, 50000"})
    void theyAreClaimed(boolean spares, long leftSat) {
        node.earn(3, WALLET_SAT / 3);
        node.blocksAsk(CALM);
        Pair pair = node.open(5_000_000);
        pair.alice.node.feeratePerKw = CALM;
        pair.alice.tell(new Command.ChangeFeerate(CALM));
        pair.exchange();
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", spares ? SHARE_SAT : 0L);
        node.hub.claimSat = WALLET_SAT / 2;
        IntStream.range(0, HTLCS).forEach(id -> pair.pay(pair.alice, id, EACH_MSAT, EXPIRY));
        pair.exchange();
        assertThat(((Live) pair.bob.state()).funded().commitments().feeratePerKw()).isEqualTo(CALM);

        node.blocksAsk(1_750);
        node.hub.claimSat = leftSat;
        node.close(pair);
        node.learnsPreimage(pair);
        node.mineUntil(EXPIRY);

        List<ChainFacts.Taken> taken = List.copyOf(HubWithOneWallet.state(pair).facts().taken().values());
        assertThat(taken.stream().filter(ChainFacts.Taken::preimage).count()).isEqualTo(HTLCS);
    }
}
