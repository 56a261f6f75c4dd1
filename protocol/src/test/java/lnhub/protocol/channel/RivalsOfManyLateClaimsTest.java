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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has the preimages of many HTLCs, closes, and is away until they have expired. When he is back the
 * peer's claims are in his own mempool, at the estimate, and he has a whole block to answer them. Fees are calm, and
 * each of his coins would pay for all many times over.
 */
class RivalsOfManyLateClaimsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int PER_KW = 1_250;
    private static final int HTLCS = 20;
    private static final long HTLC_SAT = 200_000;
    private static final long COIN_SAT = 500_000;
    private static final long RIVAL_FEE_SAT = 1_200;
    private static final int LOOKS_IN_FIVE_MINUTES = 60;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    @Test
    void heOutbidsOneTransactionThatTakesAll() {
        assertOutbids(3, HTLCS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("found")
    void andOneForEachWithFewerCoinsThanThat(int coins) {
        assertOutbids(coins, 1);
    }

    @Test
    void andOneForEachWithACoinForEach() {
        assertOutbids(HTLCS + 1, 1);
    }

    /** Only her first transaction has to pay more than his for all. */
    @Test
    @Tag("found")
    void andWhereHisOwnForAllWasThereFirst() {
        ChainedPair chained = awayAfterClosing(3);
        chained.bob.startAfterOutage();
        chained.bob.tell(new Command.PayDebts());
        PublishedClaim all = ((OnChain) chained.bob.end.state()).claims().getFirst();
        assertThat(all.outputs()).hasSize(HTLCS);
        assertThat(ledger.isKnown(all.txid())).isTrue();
        chained.bob.walletIsBusy = true;
        all.outputs().forEach(htlc -> rival(chained, List.of(htlc),
                RIVAL_FEE_SAT + (ledger.isKnown(all.txid()) ? all.feeSat() : 0)));
        assertTakes(chained, all.outputs());
    }

    private void assertOutbids(int coins, int htlcsInEach) {
        ChainedPair chained = awayAfterClosing(coins);
        List<OutPoint> htlcs = ChainClaims.of((OnChain) chained.alice.end.state(),
                        chained.alice.end.node.signer(chained.alice.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.amountSat() == HTLC_SAT).map(Claim::outPoint).toList();
        chained.bob.walletIsBusy = true;
        chained.bob.startAfterOutage();
        for (int first = 0; first < HTLCS; first += htlcsInEach) {
            rival(chained, htlcs.subList(first, first + htlcsInEach), RIVAL_FEE_SAT * htlcsInEach);
        }
        assertTakes(chained, htlcs);
    }

    private void rival(ChainedPair chained, List<OutPoint> htlcs, long feeSat) {
        Bytes rival = chained.rival(chained.alice, htlcs, COIN_SAT, feeSat);
        assertThat(ledger.publish(List.of(rival))).as("why hers is refused").isEmpty();
        htlcs.forEach(htlc -> chained.bob.tell(new Command.OutputSpentUnconfirmed(htlc, rival)));
    }

    private void assertTakes(ChainedPair chained, List<OutPoint> htlcs) {
        ChainEnd hub = chained.bob;
        hub.walletCatchesUp();
        IntStream.range(0, LOOKS_IN_FIVE_MINUTES).forEach(look -> hub.tell(new Command.PayDebts()));
        List<Long> offeredSat = ((OnChain) hub.end.state()).claims().stream().map(PublishedClaim::feeSat).toList();
        chained.mine(1);

        ChainFacts facts = ((OnChain) hub.end.state()).facts();
        assertThat(htlcs.stream().filter(htlc -> !facts.taken().get(htlc).preimage()).count() * HTLC_SAT)
                .as("what she has taken back, where he offered %s sat", offeredSat).isZero();
    }

    private ChainedPair awayAfterClosing(int coins) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, COIN_SAT, true),
                Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L), 3_000_000);
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = PER_KW;
        hub.end.node.walletSat = coins * COIN_SAT;
        hub.end.node.claimSat = coins * COIN_SAT;
        chained.alice.end.tell(new Command.ChangeFeerate(PER_KW));
        chained.pair.exchange();
        chained.payAndPart(HTLCS, HTLC_SAT * 1000, EXPIRY);
        chained.alice.mute = true;
        IntStream.range(0, HTLCS).forEach(id -> hub.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        hub.end.node.promisedWeight = ClaimWeight.of(hub.end.state());
        hub.tell(new Command.ForceClose("the peer is silent"));
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY - ledger.height());
        assertThat(chained.spender()).isPresent();
        return chained;
    }
}
