package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Alice has paid the hub, Bob, with HTLCs of which one expires in each block. He is back from an outage when only the
 * first has expired: nobody else can touch the others, fees are calm and his estimates right. She hands her claim for
 * what has just expired to the miners, who prefer it to his.
 */
class OneRaceAfterAnotherTest {
    private static final int FIRST_EXPIRY = TestNode.HEIGHT + 40;
    private static final int HTLCS = 20;
    private static final long HTLC_SAT = 200_000;
    private static final long WALLET_SAT = 1_000_000;
    private static final long HER_FEE_SAT = 15_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private int apart = 1;

    @Test
    void withTwoCoinsOnlyWhatHadExpiredIsLost() {
        assertThat(lostSat(2, FIRST_EXPIRY)).isEqualTo(HTLC_SAT);
    }

    @Test
    void withOneCoinNothingIsLostWhereHeIsBackABlockEarlier() {
        assertThat(lostSat(1, FIRST_EXPIRY - 1)).isZero();
    }

    /** If the race got the coin, the next HTLC would have expired when that is free again, and do the same. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void withOneCoinOnlyWhatHadExpiredIsLost(int blocksApart) {
        apart = blocksApart;
        assertThat(lostSat(1, FIRST_EXPIRY)).isLessThanOrEqualTo(HTLC_SAT);
    }

    /**
     * Before the outage a full mempool has refused the transaction of the others, so it has no coin to rise with. The
     * preimage of the first came after that was made.
     */
    @Test
    void aRefusedTransactionDoesNotPutThemBehindTheRace() {
        ChainedPair chained = paid(1, 1);
        ChainEnd hub = chained.bob;
        hub.tell(new Command.ForceClose("the peer is silent"));
        chained.alice.mute = true;
        hub.mute = true;
        chained.mine(1);
        settle(hub, 0);
        claims(hub).forEach(claim -> hub.tell(new Command.ClaimRefused(claim.txid())));
        assertThat(hub.keepsCoinsFor()).isEmpty();
        hub.mute = false;
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(FIRST_EXPIRY - ledger.height());
        hub.startAfterOutage();
        OutPoint first = justExpired(chained.alice).getFirst().outPoint();
        assertThat(ledger.publish(List.of(chained.rival(chained.alice, List.of(first), 100_000, HER_FEE_SAT))))
                .as("why miners refuse hers").isEmpty();
        hub.tell(new Command.PayDebts());
        chained.mine(3);
        assertThat(claims(hub).stream().mapToLong(PublishedClaim::feeSat).sum()).as("fees in a calm mempool")
                .isBetween(1L, 30_000L);
    }

    private static List<PublishedClaim> claims(ChainEnd hub) {
        return ((OnChain) hub.end.state()).claims();
    }

    private long lostSat(int coins, int backAt) {
        ChainedPair chained = paid(coins, 0);
        ChainEnd hub = chained.bob;
        hub.hearsRefusals = false;
        hub.asleepUntil = Integer.MAX_VALUE;
        hub.tell(new Command.ForceClose("the peer is silent"));
        chained.alice.mute = true;
        chained.mine(backAt - ledger.height());
        hub.startAfterOutage();
        while (ledger.height() < FIRST_EXPIRY + HTLCS * apart) {
            for (Claim expired : justExpired(chained.alice)) {
                Bytes hers = chained.rival(chained.alice, List.of(expired.outPoint()), 100_000, HER_FEE_SAT);
                assertThat(ledger.publish(List.of(hers))).as("why miners refuse hers").isEmpty();
            }
            hub.tell(new Command.PayDebts());
            chained.mine(1);
        }
        return HTLC_SAT * ((OnChain) hub.end.state()).facts().taken().values().stream()
                .filter(taken -> !taken.preimage() && taken.height() > FIRST_EXPIRY).count();
    }

    private ChainedPair paid(int coins, int firstSettled) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(coins, WALLET_SAT / coins, true), ChannelPolicy.DEFAULT, 3_000_000);
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = SilentSender.PER_KW;
        hub.end.node.walletSat = WALLET_SAT;
        hub.end.node.claimSat = WALLET_SAT;
        chained.alice.end.tell(new Command.ChangeFeerate(SilentSender.PER_KW));
        chained.pair.exchange();
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.alice.end, id + 1, HTLC_SAT * 1000, FIRST_EXPIRY + id * apart);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = firstSettled; id < HTLCS; id++) {
            settle(hub, id);
        }
        return chained;
    }

    private static void settle(ChainEnd hub, int id) {
        hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private List<Claim> justExpired(ChainEnd sender) {
        return ChainClaims.of((OnChain) sender.end.state(), sender.end.node.signer(sender.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.lockTime() == ledger.height()).toList();
    }
}
