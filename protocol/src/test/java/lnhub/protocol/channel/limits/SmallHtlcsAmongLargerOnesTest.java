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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * HTLCs that are worth their claims only together, since one coin pays for all of them. With as many smaller ones as we
 * risk, the peer brings all of them just below what a day's estimate asks for: then nothing is claimed at all.
 */
@Tag("proof")
class SmallHtlcsAmongLargerOnesTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    /** 20 satoshi per virtual byte, for the next block as for a day. Mempools ask for 5. */
    private static final int ESTIMATE_PER_KW = 5_000;
    /** Just not counted by {@link lnhub.protocol.channel.limits.SmallHtlcs}. */
    private static final long LARGER_SAT = 7_100;
    private static final long SMALLER_SAT = 3_600;
    private static final long MOST_SAT = ChannelPolicy.DEFAULT.maxDustExposureMsat() / 1000;

    /** @param dayPerKw the estimate for a day; 0 for the same: but there is no day left when a silent peer's closes */
    @ParameterizedTest
    @CsvSource({"200, 0, 0", "200, 138, 0", "0, 240, 1250"})
    void whatIsPaidOnIsWorthItsClaims(int larger, int smaller, int dayPerKw) {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(10, 2_000_000, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3 / 5;
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = ESTIMATE_PER_KW / 4;
            end.end.node.feeratePerKw = ESTIMATE_PER_KW;
            end.end.node.dayPerKw = dayPerKw;
        });
        for (int payment = 1; payment <= larger + smaller; payment++) {
            chained.pair.pay(chained.pair.alice, payment, (payment <= larger ? LARGER_SAT : SMALLER_SAT) * 1000,
                    EXPIRY);
        }
        chained.pair.exchange();
        long paidOnSat = chained.pair.bob.effects(Effect.Deliver.class).stream()
                .mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        chained.pair.disconnect();
        for (int id = 0; id < larger + smaller; id++) {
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

    /**
     * One HTLC is paid on and fulfilled. Others of 1,000 sat, which the peer's own node behind us holds, cost it
     * nothing, and each makes our commitment heavier by 172: with 400 of them it is not worth what blocks ask for.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 400})
    void whatThePeerHoldsDoesNotKeepOurCommitmentOutOfBlocks(int held) {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(10, 2_000_000, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        ledger.fullBelowPerKw = 12_500 * 3 / 4;
        chained.bob.end.node.feeratePerKw = 12_500;
        chained.pair.pay(chained.pair.alice, 1, 600_000_000, EXPIRY);
        for (int payment = 2; payment <= 1 + held; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 1_000_000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - HEIGHT);
        OnChain state = (OnChain) chained.bob.end.state();
        assertThat(state.facts().taken()).as("what we have of 600,000 sat; our commitment is in block %s; refused: %s",
                state.facts().spend().map(ChainFacts.Spend::height), chained.book.refused()).isNotEmpty();
    }
}
