package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.FeeExposure;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * The hub, Alice, has opened the channel, and has raised its rate while mempools were full. They are empty again when
 * the peer fills his slots with HTLCs that just have an output, before a lower rate is signed, and has her close. He
 * publishes nothing, and she can claim none of them: she pays for all out of her balance.
 */
class FunderOfAFilledCommitmentTest {
    private static final int HEIGHT = 1_000;
    /** hub.channel.max-accepted-htlcs of reference.conf. */
    private static final int SLOTS = 240;
    private static final long TINY_SAT = 354;
    private static final int STORM_MINIMUM_PER_KW = 10_000;
    private static final int STORM_WEEK_PER_KW = 20_000;
    private static final int CALM_PER_KW = 500;
    private static final long MOST_SAT = 1_065_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", SLOTS));
    private final Pair pair = chained.pair;

    @Test
    void withoutThemItPaysLittle() {
        assertThat(commitmentFeeSat(0)).isLessThan(FeeExposure.TOLERATED_MSAT / 1000);
    }

    /** A stated limit: the funder pays for every slot, at the feerate that it has signed. */
    @Test
    void withThemNoMoreThanAllSlotsAtTheHighestFeerateThatItProposes() {
        assertThat(commitmentFeeSat(SLOTS)).isLessThanOrEqualTo(MOST_SAT);
    }

    private long commitmentFeeSat(int tiny) {
        TestNode hub = pair.alice.node;
        estimate(hub, STORM_MINIMUM_PER_KW, STORM_WEEK_PER_KW);
        pair.alice.tell(CommitmentFeerate.due(pair.alice.state(), hub.context(pair.alice.ref)).orElseThrow());
        pair.exchange();
        estimate(hub, CALM_PER_KW, CALM_PER_KW);
        fill(tiny);
        chained.alice.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(1);
        return chained.commitmentFeeSat();
    }

    /** A hub would not offer so many. */
    private void fill(int tiny) {
        for (int id = 0; id < tiny; id++) {
            Update.Add add = new Update.Add(id, TINY_SAT * 1000, Onions.preimage(id + 1), HEIGHT + 100,
                    Bytes.wrap(new byte[1366]), Optional.of(new Origin.Forwarded(pair.bob.node.ref(1), id)));
            pair.bob.entity.link = pair.bob.entity.link.proposing(add);
            pair.alice.receive(add.toMessage(pair.bob.commitments().params().channelId()));
        }
        pair.bob.sign();
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }
        pair.disconnect();
        chained.bob.mute = true;
    }

    private static void estimate(TestNode node, int minimumPerKw, int perKw) {
        node.mempoolMinimum = minimumPerKw;
        node.weeklyPerKw = perKw;
        node.feeratePerKw = perKw;
    }
}
