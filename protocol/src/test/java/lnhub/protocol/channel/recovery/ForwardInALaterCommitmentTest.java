package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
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
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Alice, has lost records, and the peer closes with a commitment that she does not know. She
 * cannot take back the HTLC that she has forwarded: only its preimage, while upstream still waits, pays her for it.
 */
class ForwardInALaterCommitmentTest {

    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int ASKED_AT = EXPIRY + 80 - ChannelPolicy.DEFAULT.failUpstreamBlocks();
    private static final long HTLC_MSAT = 2_000_000_000L;
    private static final Settlement PAID = new Settlement.Fulfilled(Onions.preimage(1));

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final ChainEnd hub = chained.alice;
    private final ChainEnd peer = chained.bob;
    private final Origin origin = new Origin.Forwarded(hub.end.node.ref(7), 0);

    private void offerAndForget(Origin origin) {
        chained.pair.hold = true;
        hub.end.tell(new Command.OfferHtlc(new Offer(origin, 0, HTLC_MSAT, Onions.hash(1), EXPIRY,
                Onions.build(1, List.of(Onions.last(peer.end.node, HTLC_MSAT, EXPIRY, 1))).onion())));
        chained.pair.exchange();
        ChannelState older = hub.end.state();
        chained.pair.pay(chained.pair.bob, 2, 1_000_000, ASKED_AT + 100);
        chained.pair.exchange();
        chained.pair.disconnect();
        hub.end.entity.state = older;
        hub.end.effects.clear();
        peer.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(((OnChain) hub.end.state()).spend()).containsInstanceOf(FundingSpend.PeersFuture.class);
    }

    @Test
    void aPreimageThatComesInTimeForUpstreamIsPassedOn() {
        thePreimageIsPassedOn(origin);
    }

    /** Who was told that it has failed would pay again. */
    @Test
    void aPaymentOfOursIsNotCalledFailedWhileThePeerCanTakeIt() {
        thePreimageIsPassedOn(new Origin.Local(Onions.hash(1), 1));
    }

    private void thePreimageIsPassedOn(Origin origin) {
        offerAndForget(origin);
        chained.mine(EXPIRY + 20 - ledger.height());

        peer.tell(new Command.Settle(0, PAID, Optional.empty()));
        chained.mine(2);

        assertThat(((OnChain) peer.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
        assertThat(hub.outcomes.get(origin)).as("what upstream hears of the HTLC that the peer took").isEqualTo(PAID);
    }

    @Test
    void withoutOneItIsFailedWhenUpstreamAsksAndTheChannelEnds() {
        offerAndForget(origin);
        chained.mine(ASKED_AT - ledger.height());

        hub.tell(new Command.UpstreamExpiring(origin, ASKED_AT));

        assertThat(hub.outcomes.get(origin)).isInstanceOf(Settlement.Rejected.class);
        chained.mineUntilClosed(hub, 1);
    }
}
