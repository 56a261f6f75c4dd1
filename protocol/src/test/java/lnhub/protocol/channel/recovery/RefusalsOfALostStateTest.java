package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A database has lost that the peer was given an HTLC, which can still claim it for hundreds of blocks. Whoever has
 * offered it asks again, and would pay over another channel too if it were refused: the payer's money would be gone
 * twice. Alice's node has lost it.
 */
class RefusalsOfALostStateTest {
    private static final long AMOUNT = 100_000_000;
    private static final ChannelRef INCOMING = new TestNode(5).ref(0);

    private static Stream<Origin> origins() {
        return Stream.of(new Origin.Local(Onions.hash(2), 1), new Origin.Forwarded(INCOMING, 0));
    }

    private static Command.OfferHtlc offer(Pair pair, Origin origin, long floor, long cltvExpiry) {
        Bytes onion = Onions.build(2, List.of(Onions.last(pair.bob.node, AMOUNT, cltvExpiry, 2))).onion();
        return new Command.OfferHtlc(new Offer(origin, floor, AMOUNT, Onions.hash(2), cltvExpiry, onion));
    }

    /** Alice signs the offer, and recovers from a replica that does not have it. */
    private static End lose(Pair pair, Command offer) {
        pair.hold = true;
        Journal replica = pair.alice.journal.copy(pair.alice.node);
        pair.alice.tell(offer);
        pair.exchange();
        assertThat(pair.bob.commitments().received().htlcs()).as("what Bob can claim").hasSize(1);
        pair.disconnect();
        return new End(pair.alice.node, replica, pair.bob.node);
    }

    private static boolean refuses(Effect effect) {
        return effect instanceof Effect.TellRefused || effect instanceof Effect.SettleUpstream;
    }

    /** The peer closes as it is asked to. What is ours there is buried long before the HTLC expires. */
    @ParameterizedTest
    @MethodSource("origins")
    void whatThePeerCanClaimIsNotRefusedOnceTheChannelIsOver(Origin origin) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(1_000));
        long expiry = chained.ledger.height() + 500;
        Command.OfferHtlc offer = offer(chained.pair, origin, 0, expiry);
        End behind = lose(chained.pair, offer);
        chained.alice = new ChainEnd(behind, chained.ledger, chained.book);
        chained.alice.restart();
        chained.alice.tell(new Command.Connected(TestNode.FEATURES));
        chained.pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        chained.alice.tell(new Command.FromPeer((ChannelReestablish) End.decode(chained.pair.bob.wire.remove())));
        assertThat(behind.state()).isInstanceOf(DataLost.class);
        chained.bob.tell(new Command.ForceClose("the peer asks for it"));
        chained.mine(100);
        assertThat(behind.tell(offer).effects()).noneMatch(RefusalsOfALostStateTest::refuses);
        chained.mine((int) expiry - chained.ledger.height());
        assertThat(behind.tell(offer).effects()).as("after its expiry").anyMatch(RefusalsOfALostStateTest::refuses);
    }

    /** It closes alone, since something else has expired. The peer's commitment with the HTLC may win all the same. */
    @ParameterizedTest
    @MethodSource("origins")
    void whatThePeerCanClaimIsNotRefusedBeforeOurCloseIsFinal(Origin origin) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(1_000));
        Command.OfferHtlc offer = offer(chained.pair, origin, 0, chained.ledger.height() + 500);
        End behind = lose(chained.pair, offer);
        chained.alice = new ChainEnd(behind, chained.ledger, chained.book);
        chained.alice.restart();
        chained.catchUp();
        chained.alice.tell(new Command.ForceClose("test"));
        assertThat(behind.tell(offer).effects()).as("before any block").noneMatch(RefusalsOfALostStateTest::refuses);
        chained.mine(3);
        assertThat(((OnChain) behind.state()).spend()).containsInstanceOf(FundingSpend.Ours.class);
        assertThat(behind.tell(offer).effects()).noneMatch(RefusalsOfALostStateTest::refuses);
        chained.mine(10);
        assertThat(behind.tell(offer).effects()).as("once it is").anyMatch(RefusalsOfALostStateTest::refuses);
    }

    /**
     * The channel that the HTLCs come by remembers that the first was taken, and so offers the second with a floor
     * above it. That one expires, while the peer is away. Then the process restarts, and the first is offered again.
     */
    @Test
    void whatThePeerCanClaimIsNotRefusedBecauseALaterOneHasExpired() {
        Pair pair = Pair.open();
        Command first = offer(pair, new Origin.Forwarded(INCOMING, 0), 0, TestNode.HEIGHT + 500);
        End behind = lose(pair, first);
        Command second = offer(pair, new Origin.Forwarded(INCOMING, 1), 1, TestNode.HEIGHT + 50);
        assertThat(behind.tell(second).effects()).noneMatch(RefusalsOfALostStateTest::refuses);
        behind.node.height = TestNode.HEIGHT + 50;
        assertThat(behind.tell(second).effects()).anyMatch(RefusalsOfALostStateTest::refuses);
        assertThat(behind.tell(first).effects()).noneMatch(RefusalsOfALostStateTest::refuses);
        assertThat(behind.tell(second).effects()).as("once more").anyMatch(RefusalsOfALostStateTest::refuses);
    }
}
