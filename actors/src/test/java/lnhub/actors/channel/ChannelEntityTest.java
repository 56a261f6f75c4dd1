package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A channel that comes back out of the journal, and what it does before the chain has been caught up with. */
@Tag("ci")
@Timeout(60)
class ChannelEntityTest extends ChannelEntityFixture {
    private static final Bytes32 CHANNEL_ID = TestStates.params(1).channelId();

    private ActorRef<ChannelCommand> channel;

    @BeforeEach
    void recover() {
        channel = recovered(TestStates.normalEvents(1));
    }

    private void connect(TestProbe<ConnectionCommand> connection) {
        connect(channel, connection);
    }

    private void reestablish(TestProbe<ConnectionCommand> connection) {
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(CHANNEL_ID, 1, 0,
                Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
    }

    private void caughtUp() {
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
    }

    private static Message sent(TestProbe<ConnectionCommand> connection) {
        ConnectionCommand next = connection.receiveMessage(SOON);
        return next instanceof ConnectionCommand.Speaks ? sent(connection)
                : assertThat(next).asInstanceOf(type(ConnectionCommand.FromChannel.class)).actual().message();
    }

    /** Such entities are remembered for ever: each opening that we refuse could leave one behind. */
    @Test
    void anEntityThatKnowsNothingAndIsAskedForNothingLeaves() {
        ActorRef<ChannelCommand> empty = spawned(new ChannelRef(TestStates.bytes32(77)));
        empty.tell(new ChannelCommand.FromPeer(kit.<ConnectionCommand>createTestProbe().ref(), 1,
                new Shutdown(CHANNEL_ID, Bytes.EMPTY, TlvStream.EMPTY)));
        passivated.expectMessage(SOON, empty);
    }

    /** What comes by it may have a discount. */
    @Test
    void theRelayIsAskedForThisChannel() {
        caughtUp();
        chain.awaitAssert(SOON, () -> assertThat(relayedFrom).contains(REF));
    }

    @Test
    void itIsInThePictureAsLongAsItIsHere() {
        chain.awaitAssert(SOON, () -> assertThat(directory.get(REF)).isPresent());
        assertThat(directory.seen(REF)).hasValueSatisfying(seen -> assertThat(seen.revision()).isEqualTo(1));
        kit.stop(channel);
        assertThat(directory.get(REF)).isEmpty();
        assertThat(directory.seen()).isEmpty();
        assertThat(directory.withAnchors()).as("it has not ended").isEqualTo(1);
    }

    @Test
    void itAsksAnewForWhatAnEarlierIncarnationWasToldOf() {
        assertThat(chain.receiveMessage(SOON)).isEqualTo(new ChainWatcher.Forget(REF));
        assertThat(chain.receiveMessage(SOON)).isInstanceOf(ChainWatcher.InTurn.class);
        assertThat(chain.receiveMessage(SOON)).isEqualTo(new ChainWatcher.Blocks(REF));
        assertThat(chain.receiveMessage(SOON)).isInstanceOfSatisfying(ChainWatcher.WatchFunding.class, watch ->
                assertThat(watch.watch().funding()).isEqualTo(TestStates.funding(1)));
        // And again, until it is answered.
        assertThat(chain.receiveMessage(SOON)).isInstanceOf(ChainWatcher.WatchFunding.class);
    }

    /** It may live on in another member, and be told of blocks there. */
    @Test
    void itHearsNothingOfTheChainHereOnceItHasLeft() {
        assertThat(chain.receiveMessage(SOON)).isEqualTo(new ChainWatcher.Forget(REF));
        watcherHearsOfTheStart();
        localEntities.tell(REF, new Command.CaughtUp(600));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        connect(connection);
        assertThat(sent(connection)).as("it was told").isInstanceOf(ChannelReestablish.class);
        kit.stop(channel);
        chain.fishForMessage(SOON, message -> message.equals(new ChainWatcher.Forget(REF))
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
        assertThat(localEntities.has(REF)).isFalse();
    }

    /** An operator who asks need not wait. */
    @Test
    void theStateCanBeAskedForMeanwhile() {
        assertThat(state()).isInstanceOf(Normal.class);
    }

    private Object state() {
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return asked.receiveMessage(SOON).state();
    }

    /** The estimates are looked at with each block: the peer hears of a rate that is due, a quarter above them. */
    @Test
    void aBlockBringsTheFeeRateThatIsDue() {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        connect(connection);
        caughtUp();
        assertThat(sent(connection)).isInstanceOf(ChannelReestablish.class);
        reestablish(connection);
        channel.tell(new ChannelCommand.Tell(new Command.NewBlock(601)));
        Message next = sent(connection);
        while (!(next instanceof UpdateFee)) {
            next = sent(connection);
        }
        assertThat(((UpdateFee) next).feeratePerKw()).as("a little more than what confirms within a week")
                .isEqualTo(FEERATE_PER_KW * 5 / 4);
    }

    /** Another process may keep the wallet, and with it the reserve for this channel's end. */
    @Test
    void othersAreToldOfAConnectedChannelThatTheWalletIsAskedFor() {
        ChannelRef ref = new ChannelRef(TestStates.bytes32(80));
        ActorRef<ChannelCommand> fresh = spawned(ref);
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        fresh.tell(new ChannelCommand.PeerConnected(kit.createTestProbe(ConnectionCommand.class).ref(),
                new Command.PeerFeatures(true, true, true, true)));
        fresh.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(SOON);

        directory.funding(ref, true);

        assertThat(directory.hosted(ref)).hasValueSatisfying(told -> assertThat(told.anchors()).isTrue());
    }

    /** Whoever is told that there is no channel may open another: the peer must not agree to both. */
    @Test
    void anOpeningThatThePeerDoesNotAnswerIsGivenUpAndThenRefused() {
        ChannelRef ref = new ChannelRef(TestStates.bytes32(78));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        TestProbe<Effect.Outcome> operator = kit.createTestProbe();
        Command open = new Command.Open(ref, TestStates.PEER, TestStates.bytes32(79), 1_000_000, 0, true,
                CommitmentFormat.ANCHORS, Bytes.fromHex("0014" + "11".repeat(20)));
        ordered(ref, connection, new ChannelCommand.Ask(open, operator.ref()));
        assertThat(sent(connection)).isInstanceOf(OpenChannel.class);
        assertThat(sent(connection)).isInstanceOf(ErrorMessage.class);
        assertThat(operator.receiveMessage(SOON)).isInstanceOfSatisfying(Effect.Outcome.Refused.class, refused ->
                assertThat(refused.reason()).contains("has not agreed"));
    }
}
