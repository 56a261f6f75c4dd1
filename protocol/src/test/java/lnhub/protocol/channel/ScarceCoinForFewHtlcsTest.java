package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fees rise while many HTLCs wait to be claimed with all the coins that there are (by default 100,000 sat for ten
 * channels, 1,000,000 for a hundred). Fewer of them take the place of all each time, and must pay more than all did: in
 * the end a single HTLC costs the whole reserve, and the others are given up for it.
 */
@Tag("proof")
class ScarceCoinForFewHtlcsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int STORM_BLOCKS = 16;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    private ChainedPair withHtlcs(int coins, int htlcs, long htlcSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, 100_000, true),
                ChannelPolicy.DEFAULT);
        chained.payAndPart(htlcs, htlcSat * 1000, EXPIRY);
        return chained;
    }

    /** The peer that has sent them is silent; the hub has paid them on and knows the preimages. */
    @ParameterizedTest
    @CsvSource({"1, 30, 30000, 16", "5, 60, 50000, 12"})
    void whatIsClaimedWithAPreimageIsWorthTwiceItsFee(int coins, int htlcs, long htlcSat, int risePercent) {
        ChainedPair chained = withHtlcs(coins, htlcs, htlcSat);
        chained.alice.mute = true;
        for (int i = 0; i < htlcs; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - ChannelPolicy.DEFAULT.fulfillSafetyBlocks() + 1 - ledger.height());
        storm(chained, chained.bob, risePercent);
    }

    /** The peer that has got them is silent; they have expired, and nobody else wants them. */
    @ParameterizedTest
    @CsvSource({"1, 30, 30000, 16", "5, 60, 50000, 12"})
    void whatIsTakenBackIsWorthTwiceItsFee(int coins, int htlcs, long htlcSat, int risePercent) {
        ChainedPair chained = withHtlcs(coins, htlcs, htlcSat);
        chained.bob.mute = true;
        chained.mine(EXPIRY + ChannelPolicy.DEFAULT.offeredGraceBlocks() + 1 - ledger.height());
        storm(chained, chained.alice, risePercent);
    }

    /** @param risePercent of the estimate, with each block */
    private void storm(ChainedPair chained, ChainEnd hub, int risePercent) {
        assertThat(chained.spender()).as("the hub's commitment").isPresent();
        ledger.fullBelowPerKw = 1_000_000;
        List<String> claims = new ArrayList<>();
        int perKw = 3_000;
        for (int i = 0; i < STORM_BLOCKS; i++) {
            hub.end.node.feeratePerKw = perKw;
            chained.mine(1);
            for (PublishedClaim claim : ((OnChain) hub.end.state()).claims()) {
                long worthSat = claim.outputs().stream().mapToLong(chained.book::paidSat).sum();
                claims.add("estimate " + perKw + " sat/kw: " + claim.outputs().size() + " outputs of " + worthSat
                        + " sat for a fee of " + claim.feeSat());
                assertThat(claim.feeSat()).as("the fee; %s", String.join("\n", claims))
                        .isLessThanOrEqualTo(worthSat / 2);
            }
            perKw += perKw * risePercent / 100;
        }
    }
}
