package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bitcoind of the hub, Alice, was off for hours, and gets the blocks one after the other. The peer upstream is
 * there, and its channel asks at each height from five blocks before its HTLC expires.
 */
class PreimageInABurstOfBlocksTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 40;
    private static final int ASKED_FROM = UPSTREAM_EXPIRY - ChannelPolicy.DEFAULT.failUpstreamBlocks();
    private static final Settlement PAID = new Settlement.Fulfilled(Onions.preimage(1));

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final ChainEnd hub = chained.alice;
    private final List<List<Bytes>> missed = new ArrayList<>();
    private Origin origin;

    @BeforeEach
    void forward() {
        chained.payAndPart(1, 1_000_000_000, EXPIRY);
        origin = hub.end.commitments().offered().htlcs().getFirst().origin();
    }

    private void mineUnheardUntil(int height) {
        while (ledger.height() < height) {
            List<Bytes> transactions = ledger.mine();
            chained.book.mined(ledger.height(), transactions);
            chained.bob.block(ledger.height(), ledger.hash(ledger.height()), transactions);
            missed.add(transactions);
        }
    }

    /** Until bitcoind has no more of them the chain counts as silent. */
    private void catchUp() {
        hub.end.node.silentBlocks = 2 * missed.size();
        int height = ledger.height() - missed.size();
        for (List<Bytes> transactions : missed) {
            hub.end.node.followedSince = ++height;
            hub.block(height, ledger.hash(height), transactions);
            if (height >= ASKED_FROM) {
                hub.tell(new Command.UpstreamExpiring(origin, height));
            }
        }
        hub.end.node.silentBlocks = 0;
        hub.tell(new Command.UpstreamExpiring(origin, height));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsFailedUpstreamBeforeTheLastOfThem(boolean lostData) {
        hub.tell(lostData ? new Command.DeclareLost("an older backup") : new Command.ForceClose("the peer is away"));
        chained.mine(2);
        chained.bob.mute = true;
        chained.bob.tell(new Command.Settle(0, PAID, Optional.empty()));
        mineUnheardUntil(ASKED_FROM);
        chained.bob.mute = false;
        mineUnheardUntil(UPSTREAM_EXPIRY - 2);
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
        catchUp();
        assertThat(hub.outcomes.get(origin)).isEqualTo(PAID);
    }

    @Test
    void whatNoneOfThemHasTakenIsFailedWithoutWaitingForAnother() {
        hub.tell(new Command.ForceClose("the peer is away"));
        mineUnheardUntil(UPSTREAM_EXPIRY - 2);
        catchUp();
        assertThat(hub.outcomes.get(origin)).isInstanceOf(Settlement.Rejected.class);
    }
}
