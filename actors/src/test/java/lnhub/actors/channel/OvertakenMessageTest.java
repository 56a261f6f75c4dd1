package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Between processes a message can be overtaken: what lay in a link that broke is read while the next link is. A
 * revocation that is recorded without the commitment_signed before it makes that one wrong for good, and the peer says
 * the same one again over every connection.
 */
@Timeout(60)
class OvertakenMessageTest extends ChannelEntityFixture {
    private static final Bytes32 ID = TestStates.params(1).channelId();
    private static final Bytes32 HASH = TestStates.bytes32(9);
    private static final Bytes ONION = Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]);
    /** Too little for an output, which would need a signature of its own. */
    private static final long DUST_MSAT = 100_000;

    private final UpdateAddHtlc add = new UpdateAddHtlc(ID, 0, DUST_MSAT, HASH, 700, ONION, TlvStream.EMPTY);
    private final CommitmentSigned signed = signedByThePeer();
    private final RevokeAndAck revoked =
            new RevokeAndAck(ID, TestStates.bytes32(30), TestStates.key(32), TlvStream.EMPTY);
    private ActorRef<ChannelCommand> channel;
    private TestProbe<ConnectionCommand> connection;

    @BeforeEach
    void bothSignAtTheSameTime() {
        channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        connect(1);
        channel.tell(new ChannelCommand.Tell(new Command.OfferHtlc(
                new Offer(new Origin.Local(HASH, 1), 0, 5_000_000, HASH, 700, ONION))));
        channel.tell(new ChannelCommand.Tell(new Command.Sign()));
        channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));
        next(CommitmentSigned.class);
    }

    @Test
    void nothingIsHeardBehindWhatWasPassedOver() {
        fromPeer(3, signed);
        fromPeer(2, add);
        fromPeer(4, revoked);
        goesOnOverTheNextConnection();
    }

    /** A connection that has missed which channel has this id tells the peer's entity all, and counts nothing. */
    @Test
    void norWhereNobodyCounts() {
        fromPeer(ChannelCommand.FromPeer.UNCOUNTED, add);
        fromPeer(ChannelCommand.FromPeer.UNCOUNTED, revoked);
        goesOnOverTheNextConnection();
    }

    @Test
    void norWhatOvertakesThatOnceTheConnectionKnowsTheChannel() {
        fromPeer(ChannelCommand.FromPeer.UNCOUNTED, add);
        fromPeer(2, revoked);
        fromPeer(ChannelCommand.FromPeer.UNCOUNTED, signed);
        goesOnOverTheNextConnection();
    }

    private void goesOnOverTheNextConnection() {
        connect(2);
        fromPeer(2, add);
        fromPeer(3, signed);
        assertThat(next(RevokeAndAck.class)).as("the answer to its signature").isInstanceOf(RevokeAndAck.class);
    }

    private void connect(long nextCommitment) {
        connection = kit.createTestProbe();
        connect(channel, connection);
        fromPeer(1, new ChannelReestablish(ID, nextCommitment, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY));
    }

    private void fromPeer(long number, ChannelMessage message) {
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), number, message));
    }

    /** Or a warning that comes before it. */
    private Message next(Class<? extends Message> type) {
        return ((ConnectionCommand.FromChannel) connection.fishForMessage(SOON, told ->
                told instanceof ConnectionCommand.FromChannel from
                        && (type.isInstance(from.message()) || from.message() instanceof Warning)
                        ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).getLast()).message();
    }

    /** With its own HTLC, and without ours, of which it has not heard yet. */
    private static CommitmentSigned signedByThePeer() {
        Commitments next = ((Live) TestStates.normal(1)).funded().commitments().proposing(List.of(),
                List.of(new Update.Add(0, DUST_MSAT, HASH, 700, ONION, Optional.empty())));
        LocalChannelSigner ours = new LocalChannelSigner(ChannelKeys.derive(SEED, REF.value().toBytes()
                .slice(0, ChannelKeys.PATH_SIZE)));
        Bytes32 hash = CommitmentTransactions.local(next, ours, 1, View.LOCAL_NEXT).sighash();
        return new CommitmentSigned(ID, Secp256k1.sign(hash, PrivateKey.wrap(TestStates.bytes32(20).toArray())),
                List.of(), TlvStream.EMPTY);
    }
}
