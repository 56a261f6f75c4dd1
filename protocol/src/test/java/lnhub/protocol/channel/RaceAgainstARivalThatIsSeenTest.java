package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has one channel, and in it the preimage of a large HTLC. He is back from an outage when that has
 * expired, and closes. The peer's claim goes to his own mempool, where he has a whole block to answer it. Her other
 * HTLCs are crumbs that expire much later. Fees are calm.
 */
class RaceAgainstARivalThatIsSeenTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int PER_KW = 1_250;
    private static final long HTLC_SAT = 4_000_000;
    private static final long CRUMB_SAT = 400;
    private static final int COINS = 3;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    @ParameterizedTest
    @CsvSource({"300000, 2000", "1500000, 10000"})
    void withoutCrumbsHeOutbidsHer(long walletSat, long rivalFeeSat) {
        assertOutbids(0, walletSat, rivalFeeSat);
    }

    @ParameterizedTest
    @CsvSource({"300000, 2000", "1500000, 10000"})
    void andSoHeDoesBesideThem(long walletSat, long rivalFeeSat) {
        assertOutbids(100, walletSat, rivalFeeSat);
    }

    private void assertOutbids(int crumbs, long walletSat, long rivalFeeSat) {
        ChainedPair chained = awayUntilItHasExpired(crumbs, walletSat);
        ChainEnd hub = chained.bob;
        hub.startAfterOutage();
        hub.end.node.promisedWeight = ClaimWeight.of(hub.end.state());
        while (chained.spender().isEmpty()) {
            chained.mine(1);
        }
        OutPoint htlc = ChainClaims.of((OnChain) chained.alice.end.state(),
                        chained.alice.end.node.signer(chained.alice.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.amountSat() == HTLC_SAT).map(Claim::outPoint).findFirst().orElseThrow();
        Bytes rival = chained.rival(chained.alice, List.of(htlc), 100_000, rivalFeeSat);

        if (ledger.publish(List.of(rival)).isEmpty()) {
            hub.tell(new Command.OutputSpentUnconfirmed(htlc, rival));
        }
        hub.tell(new Command.PayDebts());
        hub.tell(new Command.PayDebts());
        List<Long> offeredSat = ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.spends(htlc))
                .map(PublishedClaim::feeSat).toList();
        chained.mine(1);

        assertThat(((OnChain) hub.end.state()).facts().taken().get(htlc).preimage())
                .as("he has the HTLC, for which he offered %s sat", offeredSat).isTrue();
    }

    private ChainedPair awayUntilItHasExpired(int crumbs, long walletSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(COINS, walletSat / COINS, true),
                Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L), 3_000_000);
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = PER_KW;
        hub.end.node.walletSat = walletSat;
        hub.end.node.claimSat = walletSat;
        chained.alice.end.tell(new Command.ChangeFeerate(PER_KW));
        chained.pair.exchange();
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, HTLC_SAT * 1000, EXPIRY);
        for (int id = 0; id < crumbs; id++) {
            chained.pair.pay(chained.alice.end, id + 2, CRUMB_SAT * 1000, EXPIRY + 500);
        }
        chained.pair.exchange();
        assertThat(hub.end.commitments().received().htlcs()).as("taken on").hasSize(crumbs + 1)
                .allMatch(htlc -> htlc.isUndecided());
        chained.pair.disconnect();
        chained.alice.mute = true;
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY - ledger.height());
        return chained;
    }
}
