package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, takes back a large HTLC and small ones in one transaction, and has coins enough. Each block asks for
 * 18 percent more than was estimated before it, up to 500 sat/vB. The large one must stay able to outbid the fee of
 * all, which includes what their coins weigh.
 */
@Tag("proof")
class LargeHtlcUnderTheFeeOfManyCoinsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int SMALL = 8;
    private static final int BACK_WITHIN = 54;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(30, 200_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(longs = {660_000, 700_000, 740_000, 780_000, 820_000})
    void itIsBackBeforeItExpiresUpstream(long largeSat) {
        chained.pair.hold = true;
        for (int payment = 0; payment <= SMALL; payment++) {
            chained.pair.pay(hub.end, payment + 1, (payment == 0 ? largeSat : 70_000) * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        hub.tell(new Command.ForceClose("test"));
        hub.end.node.feeratePerKw = 8_000;
        chained.mine(EXPIRY - ledger.height());
        for (int block = 0; block < BACK_WITHIN; block++) {
            int perKw = Math.min(125_000, hub.end.node.feeratePerKw * 118 / 100);
            ledger.fullBelowPerKw = perKw * 97L / 100;
            chained.mine(() -> hub.end.node.feeratePerKw = perKw);
        }

        assertThat(ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).map(Claim::amountSat))
                .as("not taken back").doesNotContain(largeSat);
    }
}
