package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** Without anchors a funder that waits for the hub's HTLCs, and lets its rate cross them, makes fees of them all. */
class RateThatCrossesHtlcsTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;

    @Test
    void noMoreIsLostThanMayBeDust() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, new SimLedger(TestNode.HEIGHT),
                TestWallet.AMPLE, Records.with(TestNode.shortDelay(), "maxDustExposureMsat", MOST_DUST_SAT * 1000));
        chained.pair.hold = true;
        for (int i = 1; i <= 40; i++) {
            chained.pair.pay(chained.pair.bob, i, 60_000_000, TestNode.HEIGHT + 60);
        }
        chained.pair.bob.sign();
        chained.pair.alice.propose(new Update.Fee(100_000));
        chained.pair.alice.sign();
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("attack"));
        chained.mine(120);
        assertThat(ChainedPair.CAPACITY_SAT / 2 - chained.gainedSat(chained.bob)).as("what the hub has lost")
                .isLessThanOrEqualTo(MOST_DUST_SAT);
    }
}
