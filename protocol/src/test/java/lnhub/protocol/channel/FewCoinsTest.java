package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Signer;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Claims that a wallet cannot pay for in full are not made at all: with few coins the hub loses HTLCs whose preimages
 * it knows to a peer that waits for them to expire.
 */
@Tag("proof")
class FewCoinsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;

    @Test
    void aRichWalletClaimsEveryHtlcWhosePreimageIsKnown() {
        everyHtlcWhosePreimageIsKnownIsClaimed(1, 12_000_000, 10, 50_000, 0);
    }

    /** The peer is silent; the hub has paid downstream for all HTLCs and knows the preimages. */
    @ParameterizedTest
    @CsvSource({
            // The default reserve of a hub with 100 channels, of one with 10 channels, and against a peer that bids.
            "1, 1000000, 60, 50000, 0", "1, 100000, 60, 50000, 0",
            "1, 1000000, 60, 50000, 60", "1, 12000000, 60, 50000, 60", "5, 1000000, 100, 40000, 60"})
    void everyHtlcWhosePreimageIsKnownIsClaimed(int coins, long coinSat, int htlcs, long htlcSat, int bidPercent) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(coins, coinSat, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        for (int i = 1; i <= htlcs; i++) {
            chained.pair.pay(chained.pair.alice, i, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        assertThat(chained.pair.bob.commitments().received().htlcs()).hasSize(htlcs);
        chained.pair.disconnect();
        for (int i = 0; i < htlcs; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)),
                    Optional.empty()));
        }
        chained.mine(EXPIRY - chained.ledger.height());
        if (bidPercent > 0 && chained.alice.end.state() instanceof OnChain) {
            bid(chained, bidPercent);
        }
        chained.mine(190);
        assertThat(chained.gainedSat(chained.bob) - ChainedPair.CAPACITY_SAT / 2)
                .as("what the hub has got of the HTLCs; its claims cost %d sat, the peer's %d",
                        chained.book.feesSat(chained.bob.end.node), chained.book.feesSat(chained.alice.end.node))
                .isEqualTo(htlcs * htlcSat);
    }

    /** The peer takes all that has expired and is still there with one transaction, and pays so much to miners. */
    private static void bid(ChainedPair chained, int percent) {
        OnChain state = (OnChain) chained.alice.end.state();
        Signer signer = chained.alice.end.node.signer(chained.alice.end.ref);
        List<Claim> claims = ChainClaims.of(state, signer).orElseThrow().open().stream()
                .filter(claim -> claim.amountSat() < 1_000_000).toList();
        if (claims.isEmpty()) {
            return;
        }
        long sum = claims.stream().mapToLong(Claim::amountSat).sum();
        ClaimTransaction built = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(claims, List.of(),
                ChainedPair.closeScript(chained.alice), 253, Long.MAX_VALUE, sum * percent / 100,
                ClaimRequest.Unconfirmed.NONE));
        Bytes raw = built.signed(signer::signClaim);
        chained.book.madeBy(ChainTransaction.parse(raw).txid(), chained.alice.end.node);
        chained.ledger.publish(List.of(raw));
    }
}
