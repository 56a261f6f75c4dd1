package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The database has that a close is negotiated, and has lost how that ended: only the mempool shows it. The peer, who
 * is the funder, is back before bitcoind has answered.
 */
@Timeout(120)
class NegotiationAfterAFailoverTest extends ChannelEntityFixture {
    private static final LocalChannelSigner OURS =
            new LocalChannelSigner(ChannelKeys.derive(SEED, REF.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    private static final PrivateKey PEERS_FUNDING_KEY = PrivateKey.wrap(TestStates.bytes32(20).toArray());
    private static final ChannelParams PARAMS = asFundee(TestStates.params(1));
    private static final Bytes PEERS_SCRIPT = Bytes.fromHex("0014" + "cd".repeat(20));
    private static final Signature UNCHECKED = Secp256k1.sign(TestStates.bytes32(1), PEERS_FUNDING_KEY);
    private static final FundingOutput OUTPUT = new FundingOutput(TestStates.funding(1), TestStates.CAPACITY_SAT,
            OURS.fundingKey(), TestStates.output(1).remoteKey());
    private static final List<Event> RECORDED = List.of(
            new Event.FundingSignedSent(PARAMS, OUTPUT,
                    new Event.Opened(900_000_000, 100_000_000, FEERATE_PER_KW, TestStates.key(30), 400), UNCHECKED),
            new Event.FundingConfirmed(TestStates.id(1)),
            new Event.ChannelReadyReceived(TestStates.key(31), Optional.empty()),
            new Event.ShutdownReceived(PEERS_SCRIPT), new Event.ShutdownDecided(PARAMS.closeScript()),
            new Event.NegotiationStarted());
    private static final ChannelState NEGOTIATING = ChannelState.NEW.apply(new Event.Recorded(RECORDED));
    private static final ChannelCommand CAUGHT_UP = new ChannelCommand.Tell(new Command.CaughtUp(600));

    private ActorRef<ChannelCommand> channel;
    private TestProbe<ConnectionCommand> connection;
    private long said;

    @BeforeEach
    void comeBack() {
        channel = besideASilentChain(RECORDED);
        connection = kit.createTestProbe();
        connect(channel, connection);
        assertThat(state()).isInstanceOf(NegotiatingClose.class);
    }

    /** It was closed by force. With the secret the peer would take all that is ours. */
    @Test
    void aCommitmentOfOursInTheMempoolIsNotRevoked() {
        saysHisNumbersAndSignsAFeeRate();
        theMempoolHas(Signed.localCommitment(commitments(NEGOTIATING), OURS));

        assertThat(commitments(state()).localNumber()).as("how many of ours are revoked").isZero();
        assertThat(state()).isInstanceOf(OnChain.class);
    }

    /** The close was agreed, and to the peer the channel is over. */
    @Test
    void zerosDoNotCloseByForceBesideACloseInTheMempool() {
        says(numbers(0));
        var close = ClosingTransaction.build(OUTPUT.outPoint(), OUTPUT.capacitySat(), OURS.fundingKey(),
                PEERS_FUNDING_KEY.publicKey(), false, PARAMS.closeScript(), PEERS_SCRIPT, 900_000, 100_000, 700, 546);
        theMempoolHas(new Unsigned.MutualClose(close, UNCHECKED)
                .signed(OURS.answer(List.of(new SignerRequest.SignClosing(close)))));

        assertThat(state()).isInstanceOf(Closing.class);
    }

    @Test
    void whereTheMempoolHasNothingAllThatHeHasSaidIsHeard() {
        saysHisNumbersAndSignsAFeeRate();
        assertThat(chain.receiveSeveralMessages(4, SOON).getLast()).isInstanceOf(ChainWatcher.WatchFunding.class);
        channel.tell(CAUGHT_UP);

        assertThat(commitments(state()).localNumber()).isOne();
    }

    private void saysHisNumbersAndSignsAFeeRate() {
        int perKw = 2 * FEERATE_PER_KW;
        Commitments next = commitments(NEGOTIATING.apply(
                new Event.CommitmentReceived(List.of(new Update.Fee(perKw)), UNCHECKED, List.of(), 1)));
        Bytes32 sighash = CommitmentTransactions.local(next, OURS, 1, View.LOCAL).sighash();
        says(numbers(1));
        says(new UpdateFee(PARAMS.channelId(), perKw, TlvStream.EMPTY));
        says(new CommitmentSigned(PARAMS.channelId(), Secp256k1.sign(sighash, PEERS_FUNDING_KEY), List.of(),
                TlvStream.EMPTY));
    }

    private static ChannelReestablish numbers(long nextCommitment) {
        return new ChannelReestablish(PARAMS.channelId(), nextCommitment, 0, Bytes32.ZEROES, TestStates.key(30),
                TlvStream.EMPTY);
    }

    private void says(ChannelMessage message) {
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), ++said, message));
    }

    private void theMempoolHas(Bytes transaction) {
        channel.tell(new ChannelCommand.Tell(new Command.OutputSpentUnconfirmed(OUTPUT.outPoint(), transaction)));
        channel.tell(CAUGHT_UP);
    }

    private ChannelState state() {
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return asked.receiveMessage(SOON).state();
    }

    private static Commitments commitments(ChannelState state) {
        return ((Live) state).funded().commitments();
    }

    private static ChannelParams asFundee(ChannelParams as) {
        SideParams local = new SideParams(OURS.basepoints(), 354, 900_000_000, 10_000, 1_000, 144, 30,
                Optional.empty());
        return new ChannelParams(as.ref(), as.channelId(), as.localNodeId(), as.remoteNodeId(), false, as.announced(),
                as.format(), local, as.remote(), as.minimumDepth(), as.anySegwit(),
                as.closeScript());
    }
}
