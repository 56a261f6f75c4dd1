package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has the preimages of HTLCs of many sizes, closes, and is away until they have expired. When he is back
 * one claim of the peer's for all is in his own mempool. It pays far less than half of them, but more than half of
 * those of any one size. He has a large coin for each HTLC.
 */
class RivalOfUnequalLateClaimsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int PER_KW = 1_250;
    private static final List<Long> HTLCS_SAT = Stream.of(List.of(400_000L), Collections.nCopies(2, 190_000L),
                    Collections.nCopies(4, 90_000L), Collections.nCopies(9, 42_000L), Collections.nCopies(19, 20_000L))
            .flatMap(List::stream).toList();
    private static final int COINS = 40;
    private static final long COIN_SAT = 1_000_000;
    private static final int LOOKS_IN_TWO_MINUTES = 24;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    /** They are 1,898,000 sat. */
    @ParameterizedTest
    @ValueSource(longs = {100_000, 210_000, 400_000})
    void heOutbidsHerWithWhatAllAreWorth(long rivalFeeSat) {
        assertOutbids(PER_KW, rivalFeeSat);
    }

    /** At 100 sat/vB his first offer parts them already, and they do not go together again. */
    @Test
    @Tag("found")
    void andWhereFeesHaveRisenMeanwhile() {
        assertOutbids(20 * PER_KW, 450_000);
    }

    /** His transaction weighs far more than hers, and has to pay the higher rate too (BIP 125, rule 6). */
    @Test
    @Tag("found")
    void andWhereShePaysLessThanAThirdOfThem() {
        assertOutbids(PER_KW, 600_000);
    }

    private void assertOutbids(int feeratePerKw, long rivalFeeSat) {
        ChainedPair chained = awayAfterClosing();
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = feeratePerKw;
        List<Claim> htlcs = ChainClaims.of((OnChain) chained.alice.end.state(),
                        chained.alice.end.node.signer(chained.alice.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_EXPIRED).toList();
        assertThat(htlcs).hasSameSizeAs(HTLCS_SAT);
        hub.walletIsBusy = true;
        hub.startAfterOutage();
        Bytes rival = chained.rival(chained.alice, htlcs.stream().map(Claim::outPoint).toList(), COIN_SAT, rivalFeeSat);
        assertThat(ledger.publish(List.of(rival))).as("why hers is refused").isEmpty();
        htlcs.forEach(htlc -> hub.tell(new Command.OutputSpentUnconfirmed(htlc.outPoint(), rival)));

        hub.walletCatchesUp();
        IntStream.range(0, LOOKS_IN_TWO_MINUTES).forEach(look -> hub.tell(new Command.PayDebts()));
        List<Long> offeredSat = ((OnChain) hub.end.state()).claims().stream().map(PublishedClaim::feeSat).toList();
        chained.mine(1);

        ChainFacts facts = ((OnChain) hub.end.state()).facts();
        assertThat(htlcs.stream().filter(htlc -> !facts.isTaken(htlc.outPoint())
                        || !facts.taken().get(htlc.outPoint()).preimage()).mapToLong(Claim::amountSat).sum())
                .as("what he has not got, where he offered %s sat", offeredSat).isZero();
    }

    private ChainedPair awayAfterClosing() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(COINS, COIN_SAT, true),
                Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L), 3_000_000);
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = PER_KW;
        hub.end.node.walletSat = COINS * COIN_SAT;
        hub.end.node.claimSat = COINS * COIN_SAT;
        chained.alice.end.tell(new Command.ChangeFeerate(PER_KW));
        chained.pair.exchange();
        chained.pair.hold = true;
        IntStream.range(0, HTLCS_SAT.size())
                .forEach(id -> chained.pair.pay(chained.alice.end, id + 1, HTLCS_SAT.get(id) * 1000, EXPIRY));
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        IntStream.range(0, HTLCS_SAT.size()).forEach(id -> hub.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        hub.end.node.promisedWeight = ClaimWeight.of(hub.end.state());
        hub.tell(new Command.ForceClose("the peer is silent"));
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY - ledger.height());
        assertThat(chained.spender()).isPresent();
        return chained;
    }
}
