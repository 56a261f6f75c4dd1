package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Core Lightning ends each connection right after init while it has an error for one of its channels, and discards
 * what it is told meanwhile, pings too. Nothing was signed since the channel woke up.
 */
@Tag("ci")
@Timeout(120)
class HungUpBeforeThePongTest extends ChannelEntityFixture {
    private static final ChannelCommand ERROR =
            new ChannelCommand.Tell(new Command.PeerError("We can't be together anymore."));
    private static final ChannelCommand CAUGHT_UP = new ChannelCommand.Tell(new Command.CaughtUp(600));

    private ActorRef<ChannelCommand> channel;
    private ActorRef<ConnectionCommand> connection;
    private long number = 1;

    @BeforeEach
    void begin() {
        channel = openBesideASilentChain();
        connection = kit.<ConnectionCommand>createTestProbe().ref();
        channel.tell(new ChannelCommand.PeerConnected(connection, new Command.PeerFeatures(true, true, true, true)));
    }

    /** After emergencyrecover: it gets its money only from us. */
    @Test
    void zerosCloseTheChannel() {
        channel.tell(CAUGHT_UP);
        says(0, 0, TestStates.bytes32(1), TestStates.key(3));
        channel.tell(ERROR);
        assertThat(afterItHasHungUp()).isInstanceOf(OnChain.class);
    }

    /** The error is for another channel. Unheard, an HTLC that is due would have a revoked commitment published. */
    @Test
    void aProofThatWeAreBehindIsHeard() {
        channel.tell(CAUGHT_UP);
        provesThatWeAreBehind();
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** The peer is dialled at the start, while the blocks of the outage are still searched. */
    @Test
    void aProofThatComesBeforeTheChainIsSearchedKeepsUsFromPublishing() {
        provesThatWeAreBehind();
        channel.tell(new ChannelCommand.PeerDisconnected(connection));
        channel.tell(CAUGHT_UP);
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the peer stays away")));
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** The proof goes through the shard; the end of the connection is told directly, and by the peer's entity. */
    @Test
    void soDoesOneThatTheEndOfItsConnectionHasOvertaken() {
        channel.tell(CAUGHT_UP);
        channel.tell(new ChannelCommand.PeerDisconnected(connection));
        provesThatWeAreBehind();
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the peer stays away")));
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** Our commitment is revoked and in no block yet: with each block it would be published again, and paid for. */
    @Test
    void aChannelThatWeHaveClosedByForceTakesSuchAProofToo() {
        channel.tell(CAUGHT_UP);
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the peer stays away")));
        channel.tell(new ChannelCommand.PeerDisconnected(connection));
        provesThatWeAreBehind();
        assertThat(afterItHasHungUp()).isInstanceOfSatisfying(OnChain.class, closing -> {
            assertThat(closing.transaction()).as("what it goes on publishing").isEmpty();
            assertThat(closing.isLost()).isTrue();
        });
    }

    /** The error goes by way of the peer's entity. One that is repeated after a day is believed without numbers. */
    @Test
    void aProofIsHeardBeforeTheErrorThatHasOvertakenIt() {
        channel.tell(CAUGHT_UP);
        channel.tell(ERROR);
        comesBackAfterADay();
        channel.tell(ERROR);
        provesThatWeAreBehind();
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** Here the pong has come. For such an error we end the connection ourselves, and have not heard yet that it is. */
    @Test
    void soIsOneBehindAnErrorOfPassingTrouble() {
        channel.tell(CAUGHT_UP);
        channel.tell(new ChannelCommand.PeerIsThere(connection));
        channel.tell(new ChannelCommand.Tell(new Command.PeerError("link shutting down")));
        provesThatWeAreBehind();
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the peer stays away")));
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** Its channel_ready came first, and was lost between processes. */
    @Test
    void andOneBehindAMessageThatIsMissing() {
        channel.tell(CAUGHT_UP);
        channel.tell(new ChannelCommand.PeerIsThere(connection));
        number = 2;
        provesThatWeAreBehind();
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the peer stays away")));
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** Here the pong has overtaken the proof as well. */
    @Test
    void anErrorThatIsRepeatedAfterADayWaitsForTheNumbersOfItsConnection() {
        channel.tell(CAUGHT_UP);
        channel.tell(ERROR);
        comesBackAfterADay();
        channel.tell(new ChannelCommand.PeerIsThere(connection));
        channel.tell(ERROR);
        provesThatWeAreBehind();
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    @Test
    void alsoForThoseThatTheEndOfItHasOvertaken() {
        repeatsItsErrorAfterADay();
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
        provesThatWeAreBehind();
        assertThat(afterItHasHungUp()).isInstanceOf(DataLost.class);
    }

    /** It has forgotten the channel, and says so whenever it is asked. */
    @Test
    void withoutNumbersItIsBelievedAMinuteLaterHoweverOftenItIsRepeated() {
        repeatsItsErrorAfterADay();
        assertThat(afterALook()).isInstanceOf(Normal.class);
        later = later.plusSeconds(30);
        channel.tell(ERROR);
        assertThat(afterALook()).isInstanceOf(Normal.class);
        later = later.plusSeconds(30);
        assertThat(afterALook()).isInstanceOf(OnChain.class);
    }

    /** The peer has failed the channel: it is not to take HTLCs for the rest of that minute. */
    @Test
    void behindNumbersThatFitItIsBelievedAtTheNextLook() {
        repeatsItsErrorAfterADay();
        says(1, 0, Bytes32.ZEROES, TestStates.key(3));
        assertThat(afterALook()).isInstanceOf(OnChain.class);
    }

    /** It has hung up before the connection knew its channels: the peer's entity passes on what was said. */
    @Test
    void zerosThatAreLastWordsLeaveTheCloseToTheNextConnection() {
        channel.tell(CAUGHT_UP);
        number = ChannelCommand.FromPeer.UNCOUNTED;
        says(0, 0, TestStates.bytes32(1), TestStates.key(3));
        channel.tell(ERROR);
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
        connection = kit.<ConnectionCommand>createTestProbe().ref();
        channel.tell(new ChannelCommand.PeerConnected(connection, new Command.PeerFeatures(true, true, true, true)));
        number = 1;
        says(0, 0, TestStates.bytes32(1), TestStates.key(3));
        assertThat(afterItHasHungUp()).isInstanceOf(OnChain.class);
    }

    @Test
    void aClockThatJumpsDoesNotEndTheDay() {
        channel.tell(CAUGHT_UP);
        channel.tell(ERROR);
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
        ahead = Duration.ofHours(25);
        channel.tell(ERROR);
        assertThat(afterALook()).isInstanceOf(Normal.class);
        later = Duration.ofMinutes(2);
        assertThat(afterALook()).isInstanceOf(Normal.class);
    }

    /** Else a day of passing trouble would vouch for any error. */
    @Test
    void anErrorInOtherWordsHasADayOfItsOwn() {
        channel.tell(CAUGHT_UP);
        channel.tell(ERROR);
        comesBackAfterADay();
        channel.tell(new ChannelCommand.Tell(new Command.PeerError("unknown channel")));
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
    }

    @Test
    void numbersWithoutOurSecretProveNothingOverAConnectionThatIsGone() {
        channel.tell(CAUGHT_UP);
        channel.tell(new ChannelCommand.PeerDisconnected(connection));
        says(3, 2, TestStates.bytes32(1), TestStates.key(3));
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
    }

    @Test
    void theZerosOfLdkStillVouchForNoError() {
        channel.tell(CAUGHT_UP);
        says(0, 0, TestStates.bytes32(1), PublicKey.fromHex("02".repeat(PublicKey.SIZE)));
        channel.tell(ERROR);
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
    }

    private void repeatsItsErrorAfterADay() {
        channel.tell(CAUGHT_UP);
        channel.tell(ERROR);
        comesBackAfterADay();
        channel.tell(new ChannelCommand.PeerIsThere(connection));
        channel.tell(ERROR);
    }

    private ChannelState afterALook() {
        // An earlier look that still waits would stand for this one.
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        asked.receiveMessage(SOON);
        channel.tell(new ChannelCommand.Tick());
        return afterItHasHungUp();
    }

    private void comesBackAfterADay() {
        assertThat(afterItHasHungUp()).isInstanceOf(Normal.class);
        later = Duration.ofHours(25);
        connection = kit.<ConnectionCommand>createTestProbe().ref();
        channel.tell(new ChannelCommand.PeerConnected(connection, new Command.PeerFeatures(true, true, true, true)));
    }

    private void provesThatWeAreBehind() {
        LocalChannelSigner ours =
                new LocalChannelSigner(ChannelKeys.derive(SEED, REF.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
        says(3, 2, ours.commitmentSecret(1), TestStates.key(3));
    }

    private void says(long nextCommitment, long nextRevocation, Bytes32 secret, PublicKey point) {
        channel.tell(new ChannelCommand.FromPeer(connection, number, new ChannelReestablish(
                TestStates.params(1).channelId(), nextCommitment, nextRevocation, secret, point, TlvStream.EMPTY)));
    }

    private ChannelState afterItHasHungUp() {
        channel.tell(new ChannelCommand.PeerDisconnected(connection));
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return asked.receiveMessage(SOON).state();
    }
}
