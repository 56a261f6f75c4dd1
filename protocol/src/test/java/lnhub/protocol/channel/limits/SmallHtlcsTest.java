package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With anchors the rate of a commitment costs HTLCs nothing, but to claim one does. A peer sends as many as there are
 * slots, each too small for what blocks ask for, has them paid on to a node of its own, and stops answering: they go
 * back to it when they have expired.
 */
class SmallHtlcsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    /** 20 satoshi per virtual byte. */
    private static final int STORM_PER_KW = 5_000;
    private static final int HTLCS = 200;
    /** As much as we risk in channels without anchors, see {@link GreedyPeerTest}. */
    private static final long MOST_SAT = ChannelPolicy.DEFAULT.maxDustExposureMsat() / 1000;

    /** The larger ones are claimed: it is for their size alone that the others are not. */
    @ParameterizedTest
    @ValueSource(longs = {12_000, 5_000})
    void whatIsPaidOnIsWorthItsClaims(long amountSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        // That chain takes transactions for heavier than they are.
        chained.ledger.spike(STORM_PER_KW * 3 / 4);
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = STORM_PER_KW;
            end.end.node.feeratePerKw = STORM_PER_KW;
        });
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, amountSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        long paidOnSat = chained.pair.bob.effects(Effect.Deliver.class).stream()
                .mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        chained.pair.disconnect();
        for (int id = 0; id < HTLCS; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.mine(EXPIRY - HEIGHT);
        OnChain state = (OnChain) chained.bob.end.state();
        assertThat(state.facts().spend()).as("our commitment in a block").isPresent();
        long claimedSat = state.facts().taken().values().stream().flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum();
        assertThat(paidOnSat - claimedSat).as("of %d sat that were paid on, what the peer can take back now;"
                + " refused: %s", paidOnSat, chained.book.refused()).isLessThanOrEqualTo(MOST_SAT);
    }
}
