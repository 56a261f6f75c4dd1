package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A database has lost its last records: a failover to a replica that was behind, a backup of a moment ago. The channel
 * learns that only from what the peer says in channel_reestablish. Until then it neither refuses what the peer may have
 * already, since the payer would pay over another channel too, nor publishes what may be revoked.
 */
class LostRecordsTest {
    private static final long AMOUNT = 1_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final long DAY_MS = 24 * 3_600_000L;

    private final Pair pair = Pair.open();
    private Command offer;
    private End behind;

    private static Stream<Origin> origins() {
        return Stream.of(new Origin.Local(Onions.hash(2), 1), new Origin.Forwarded(new TestNode(5).ref(0), 0));
    }

    /** Alice recovers from a replica that has all but the last offer. */
    private void lose(Origin origin) {
        pair.pay(pair.alice, 1, AMOUNT);
        pair.exchange();
        pair.hold = true;
        Bytes onion = Onions.build(2, List.of(Onions.last(pair.bob.node, AMOUNT, EXPIRY, 2))).onion();
        offer = new Command.OfferHtlc(new Offer(origin, 0, AMOUNT, Onions.hash(2), EXPIRY, onion));
        Journal replica = pair.alice.journal.copy(pair.alice.node);
        pair.alice.tell(offer);
        pair.exchange();
        assertThat(pair.bob.commitments().received().htlcs()).as("what Bob can claim").hasSize(1);
        pair.disconnect();
        behind = new End(pair.alice.node, replica, pair.bob.node);
    }

    private void peerSpeaks() {
        behind.tell(new Command.Connected(TestNode.FEATURES));
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        behind.tell(new Command.FromPeer((ChannelReestablish) End.decode(pair.bob.wire.remove())));
        assertThat(behind.state()).isInstanceOf(DataLost.class);
    }

    private static boolean refuses(Effect effect) {
        return effect instanceof Effect.TellRefused || effect instanceof Effect.SettleUpstream;
    }

    @ParameterizedTest
    @MethodSource("origins")
    void whatThePeerMayHaveIsNotRefusedBeforeThePeerHasSpoken(Origin origin) {
        lose(origin);
        assertThat(behind.tell(offer).effects()).noneMatch(LostRecordsTest::refuses);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void norOnceItHasShownThatRecordsAreLost(Origin origin) {
        lose(origin);
        peerSpeaks();
        assertThat(behind.tell(offer).effects()).noneMatch(LostRecordsTest::refuses);
    }

    /** A phone may never come back, and whoever offers must answer its own peer. */
    @ParameterizedTest
    @MethodSource("origins")
    void whatHasExpiredMeanwhileIsRefused(Origin origin) {
        lose(origin);
        behind.node.height = (int) EXPIRY;
        assertThat(behind.tell(offer).effects()).anyMatch(LostRecordsTest::refuses);
    }

    /** Who knows that we are behind, from our channel_reestablish, would take all with a penalty. */
    @Test
    void anErrorDoesNotMakeItPublishARevokedCommitment() {
        lose(new Origin.Local(Onions.hash(2), 1));
        behind.tell(new Command.Connected(TestNode.FEATURES));
        for (int i = 0; i < 100; i++) {
            assertThat(behind.tell(new Command.PeerError("go")).effects())
                    .noneMatch(Effect.PublishTx.class::isInstance);
        }
        peerSpeaks();
    }

    /** The first payments follow the peer's channel_ready at once. */
    @Test
    void norWhereTheChannelSeemsNotToBeOpenYet() {
        pair.pay(pair.alice, 1, AMOUNT);
        pair.exchange();
        pair.disconnect();
        Journal replica = pair.alice.journal.copy(pair.alice.node);
        while (replica.durable() instanceof Normal) {
            replica.forgetLast();
        }
        behind = new End(pair.alice.node, replica, pair.bob.node);
        behind.tell(new Command.FundingDeep(pair.scid));
        assertThat(behind.state()).isInstanceOf(AwaitingReady.class);
        behind.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(behind.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
        peerSpeaks();
    }

    /** It may have forgotten the channel: then nobody else closes it. */
    @Test
    void aPeerThatSaysNothingButAnErrorIsBelievedAfterADay() {
        lose(new Origin.Local(Onions.hash(2), 1));
        behind.tell(new Command.PeerError("unknown channel"));
        behind.node.nowMs += DAY_MS - 1;
        assertThat(behind.tell(new Command.PeerError("unknown channel")).events()).isEmpty();
        behind.node.nowMs += 1;
        assertThat(behind.tell(new Command.PeerError("unknown channel")).effects())
                .anyMatch(Effect.PublishTx.class::isInstance);
    }

    private Origin paidOn() {
        Origin origin = new Origin.Forwarded(new TestNode(5).ref(0), 0);
        Bytes onion = Onions.build(2, List.of(Onions.last(pair.bob.node, AMOUNT, EXPIRY, 2))).onion();
        offer = new Command.OfferHtlc(new Offer(origin, 0, AMOUNT, Onions.hash(2), EXPIRY, onion));
        pair.hold = true;
        pair.alice.tell(offer);
        pair.exchange();
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        pair.exchange();
        pair.alice.tell(new Command.SettleAcked(origin));
        return origin;
    }

    private void assertTellsThePreimageAgain() {
        assertThat(pair.alice.tell(offer).effects()).noneMatch(Effect.TellRefused.class::isInstance)
                .anyMatch(effect -> effect instanceof Effect.SettleUpstream settle
                        && settle.settlement().equals(new Settlement.Fulfilled(Onions.preimage(2))));
    }

    /** A failover can take records from under a running process, whose channels still have them in memory. */
    @Test
    void whatWasPaidBeforeTheRecordsWereLostIsNotRefusedFromMemory() {
        Origin origin = paidOn();
        pair.pay(pair.alice, 3, AMOUNT);
        pair.exchange();
        assertThat(pair.alice.debts().upstream()).doesNotContainKey(origin);
        while (!((Live) pair.alice.journal.durable()).funded().debts().upstream().containsKey(origin)) {
            pair.alice.journal.forgetLast();
        }
        assertThatThrownBy(() -> pair.alice.tell(offer)).hasMessage("fenced");
        pair.alice.crash();
        assertTellsThePreimageAgain();
    }
}
