package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ReturnTransaction;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, claims many HTLCs with his only coin, long before they expire. Fees leap beyond their budget for an
 * hour, so the claim gives its coin back. Any other claim that lacks one then has the wallet outbid it, whatever that
 * other one is worth. Then fees are as before.
 */
@Tag("proof")
class ClaimThatWaitsOutASpikeTest {
    private static final int HTLCS = 50;
    private static final long HTLC_SAT = 40_000;
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int USUAL_PER_KW = 6_250;
    private static final int SPIKE_PER_KW = 50_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;
    private ChainEnd hub;

    @ParameterizedTest
    @CsvSource({"300000, false", "300000, true", "500000, true"})
    void itsHtlcsAreTakenOnceFeesHaveFallen(long coinSat, boolean anotherLacksACoin) {
        claimWith(coinSat);
        feesAre(SPIKE_PER_KW);
        chained.mine(2);
        PublishedClaim waiting = ((OnChain) hub.end.state()).claims().getFirst();
        assertThat(hub.keepsCoinsFor()).as("what has fallen behind").isEmpty();

        if (anotherLacksACoin) {
            ReturnTransaction.of(waiting.coins(), waiting.feeSat(), hub.end.node.coinScript(), SPIKE_PER_KW)
                    .ifPresent(back -> assertThat(ledger.publish(List.of(
                            TestChain.signCoins(back, hub.end.node.key, chained.book::paidSat)))).isEmpty());
        }
        chained.mine(4);
        feesAre(USUAL_PER_KW);
        chained.mine(EXPIRY - ledger.height());

        assertThat(ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back, of a claim that paid %d sat", waiting.feeSat()).isZero();
    }

    private void claimWith(long coinSat) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, coinSat, true),
                ChannelPolicy.DEFAULT);
        hub = chained.bob;
        chained.payAndPart(HTLCS, HTLC_SAT * 1000, EXPIRY);
        chained.alice.mute = true;
        hub.tell(new Command.ForceClose("test"));
        IntStream.range(0, HTLCS).forEach(id -> hub.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        chained.mine(() -> feesAre(USUAL_PER_KW));
        assertThat(chained.spender()).as("the commitment").isPresent();
    }

    private void feesAre(int perKw) {
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 9L / 10;
    }
}
