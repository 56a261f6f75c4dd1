package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has the preimage of a large HTLC, closes, and is away until that has expired. The peer's claim goes to
 * his own mempool, where he has a whole block to answer it. Beside the reserve his wallet has one more coin, and her
 * other HTLCs are crumbs that expire much later. Fees are calm.
 */
class RivalOfALateClaimTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int PER_KW = 1_250;
    private static final long HTLC_SAT = 4_000_000;
    private static final long CRUMB_SAT = 400;
    private static final long COIN_SAT = 500_000;
    private static final int COINS = 3;
    private static final int LOOKS_IN_A_MINUTE = 12;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    /** The block that has his commitment is the first that the HTLC can be raced in, an earlier one, or long ago. */
    @ParameterizedTest
    @CsvSource({"0, 0, 25000", "5, 0, 25000", "0, 18, 25000", "0, 0, 7600", "5, 0, 7600", "0, 18, 7600"})
    void heOutbidsHerWithMoreThanTheCoinThatHeBeganWith(int blocksBeforeExpiry, int blocksAfter, long coinSat) {
        assertOutbids(awayAfterClosing(100, blocksBeforeExpiry, blocksAfter, coinSat), coinSat + 5_000);
    }

    /** Half-way to the budget is some 55,000 sat. */
    @ParameterizedTest
    @CsvSource({"0, 0", "5, 0"})
    void andWhereShePaysAFiftiethOfTheHtlc(int blocksBeforeExpiry, int blocksAfter) {
        assertOutbids(awayAfterClosing(0, blocksBeforeExpiry, blocksAfter, COIN_SAT), HTLC_SAT / 50);
    }

    private void assertOutbids(ChainedPair chained, long rivalFeeSat) {
        ChainEnd hub = chained.bob;
        OutPoint htlc = ChainClaims.of((OnChain) chained.alice.end.state(),
                        chained.alice.end.node.signer(chained.alice.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.amountSat() == HTLC_SAT).map(Claim::outPoint).findFirst().orElseThrow();
        Bytes rival = chained.rival(chained.alice, List.of(htlc), 100_000, rivalFeeSat);
        assertThat(ledger.publish(List.of(rival))).as("why hers is refused").isEmpty();

        hub.tell(new Command.OutputSpentUnconfirmed(htlc, rival));
        IntStream.range(0, LOOKS_IN_A_MINUTE).forEach(look -> hub.tell(new Command.PayDebts()));
        List<Long> offeredSat = ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.spends(htlc))
                .map(PublishedClaim::feeSat).toList();
        chained.mine(1);

        assertThat(((OnChain) hub.end.state()).facts().taken().get(htlc).preimage())
                .as("he has the HTLC, for which he offered %s sat", offeredSat).isTrue();
        assertThat(offeredSat).as("once the mempool has his, he offers no more")
                .allMatch(sat -> sat < 3 * rivalFeeSat);
    }

    private ChainedPair awayAfterClosing(int crumbs, int blocksBeforeExpiry, int blocksAfter, long coinSat) {
        ChainedPair chained = withHtlcs(crumbs);
        ChainEnd hub = chained.bob;
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY - blocksBeforeExpiry - ledger.height());
        hub.startAfterOutage();
        hub.end.node.promisedWeight = ClaimWeight.of(hub.end.state());
        hub.tell(new Command.NewBlock(ledger.height()));
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(1 + blocksBeforeExpiry + blocksAfter);
        assertThat(chained.spender()).isPresent();
        hub.earn(1, coinSat);
        hub.startAfterOutage();
        hub.tell(new Command.PayDebts());
        return chained;
    }

    private ChainedPair withHtlcs(int crumbs) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(COINS, COIN_SAT, true),
                Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L), 3_000_000);
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = PER_KW;
        hub.end.node.walletSat = COINS * COIN_SAT;
        hub.end.node.claimSat = COINS * COIN_SAT;
        chained.alice.end.tell(new Command.ChangeFeerate(PER_KW));
        chained.pair.exchange();
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, HTLC_SAT * 1000, EXPIRY);
        for (int id = 0; id < crumbs; id++) {
            chained.pair.pay(chained.alice.end, id + 2, CRUMB_SAT * 1000, EXPIRY + 500);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        return chained;
    }
}
