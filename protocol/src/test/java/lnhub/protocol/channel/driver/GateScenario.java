package lnhub.protocol.channel.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;

/** The steps and checks of {@link ConnectionGateTest}. It begins with the funder of a new channel, just recovered. */
final class GateScenario {
    private static final Bytes32 NO_SECRET_OF_OURS = Onions.hash(1);

    /** What the peer's channel_reestablish says. */
    enum Numbers {
        FITTING,
        /** Core Lightning after emergencyrecover, which gets its funds only if we close. */
        ZEROS,
        /** LDK for a channel that it does not know. */
        LDK_ZEROS,
        /** Ahead of ours, with the secret that proves it. */
        PROOF_OF_LOSS,
        AHEAD_WITHOUT_PROOF
    }

    private final Pair pair = Pair.copy(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
    private final End end = pair.alice;
    private final DrivenEnd driven = new DrivenEnd(pair, end);
    private final Bytes32 channelId = end.commitments().params().channelId();

    // --- the new connection ---

    GateScenario opened() {
        return submit(new Input.Opened(pair.features));
    }

    GateScenario pongOverNew() {
        return submit(new Input.Pong(true));
    }

    GateScenario early(Numbers numbers) {
        return submit(new Input.EarlyMessage(reestablish(numbers), true));
    }

    GateScenario earlyButNotFirst(Numbers numbers) {
        return submit(new Input.EarlyMessage(reestablish(numbers), false));
    }

    GateScenario earlyMessages(int count) {
        IntStream.range(0, count).forEach(_ -> submit(new Input.EarlyMessage(ready(0), false)));
        return this;
    }

    /** One message of this size, which is at least 400. */
    GateScenario earlyBytes(int size) {
        int overhead = MessageCodec.encode(ready(300)).length - 300;
        return submit(new Input.EarlyMessage(ready(size - overhead), false));
    }

    GateScenario closedEarly() {
        return submit(new Input.ClosedEarly());
    }

    // --- the connection in use, and others ---

    /** A connection is opened and answers the ping. */
    GateScenario connected() {
        return opened().pongOverNew();
    }

    /** The same, and both sides have reestablished. */
    GateScenario resumed() {
        return connected().received(Numbers.FITTING).expectUp(true).ignoreOutput();
    }

    GateScenario received(Numbers numbers) {
        return tell(new Command.FromPeer(reestablish(numbers)));
    }

    GateScenario pong() {
        return submit(new Input.Pong(false));
    }

    GateScenario disconnected() {
        return tell(new Command.Disconnected());
    }

    GateScenario stale(Numbers numbers) {
        return submit(new Input.StaleMessage(reestablish(numbers)));
    }

    GateScenario error(String text) {
        return tell(new Command.PeerError(text));
    }

    GateScenario lastError(String text) {
        return lastError(channelId, text);
    }

    GateScenario lastError(Bytes32 id, String text) {
        return submit(new Input.LastError(id, text));
    }

    // --- this node ---

    GateScenario caughtUp() {
        return tell(new Command.CaughtUp(end.node.height));
    }

    GateScenario peersCommitmentConfirms() {
        Commitments commitments = end.commitments();
        Bytes theirs = CommitmentTransactions.remote(commitments, commitments.remote().point(),
                commitments.remote().number(), View.REMOTE).unsignedTransaction();
        return tell(new Command.OutputSpent(commitments.funding().outPoint(), theirs, end.node.height, Bytes32.ZEROES));
    }

    GateScenario forceClose() {
        return tell(new Command.ForceClose("the peer stays away"));
    }

    GateScenario addHtlc() {
        return tell(new Command.OfferHtlc(new Offer(new Origin.Local(Onions.hash(1), 1), 0, 10_000_000, Onions.hash(1),
                end.node.height + 200, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]))));
    }

    GateScenario lowerFeerate() {
        return tell(new Command.ChangeFeerate(end.node.feeratePerKw / 2));
    }

    GateScenario sign() {
        return tell(new Command.Sign());
    }

    GateScenario tick() {
        return tell(new Command.PayDebts());
    }

    GateScenario after(Duration time) {
        return afterMs(time.toMillis());
    }

    GateScenario afterMs(long ms) {
        end.node.nowMs += ms;
        return this;
    }

    GateScenario wallClockJumps(Duration by) {
        driven.wallClockAheadMs += by.toMillis();
        return this;
    }

    GateScenario restart() {
        driven.crash();
        return this;
    }

    // --- checks ---

    /** All that connections were told since the last check of it, see {@link DrivenEnd#output}. */
    GateScenario expectOutput(String... output) {
        assertThat(driven.output).containsExactly(output);
        return ignoreOutput();
    }

    GateScenario expectNoOutput() {
        return expectOutput();
    }

    GateScenario ignoreOutput() {
        driven.output.clear();
        return this;
    }

    GateScenario expectState(Class<? extends ChannelState> state) {
        assertThat(driven.state()).isInstanceOf(state);
        return this;
    }

    GateScenario expectOurCommitmentWithdrawn() {
        assertThat(driven.state()).isInstanceOfSatisfying(OnChain.class, closing -> {
            assertThat(closing.transaction()).as("what it goes on publishing").isEmpty();
            assertThat(closing.isLost()).isTrue();
        });
        return this;
    }

    GateScenario expectUp(boolean up) {
        assertThat(driven.driver.link().isUp()).as("the link is up").isEqualTo(up);
        return this;
    }

    GateScenario expectIdle(boolean idle) {
        assertThat(driven.driver.isIdle()).as("the gate is idle").isEqualTo(idle);
        return this;
    }

    private GateScenario tell(Command command) {
        return submit(new Input.Tell(command));
    }

    private GateScenario submit(Input input) {
        driven.submit(input);
        return this;
    }

    private ChannelReady ready(int padding) {
        return new ChannelReady(channelId, pair.bob.node.id, TlvStream.of(101, Bytes.wrap(new byte[padding])));
    }

    private ChannelReestablish reestablish(Numbers numbers) {
        PublicKey point = pair.bob.node.id;
        return switch (numbers) {
            case FITTING -> reestablish(1, 0, Bytes32.ZEROES, point);
            case ZEROS -> reestablish(0, 0, NO_SECRET_OF_OURS, point);
            case LDK_ZEROS -> reestablish(0, 0, NO_SECRET_OF_OURS, PublicKey.fromHex("02".repeat(PublicKey.SIZE)));
            case PROOF_OF_LOSS -> reestablish(3, 2, end.node.signer(end.ref).commitmentSecret(1), point);
            case AHEAD_WITHOUT_PROOF -> reestablish(3, 2, NO_SECRET_OF_OURS, point);
        };
    }

    private ChannelReestablish reestablish(long nextCommitment, long nextRevocation, Bytes32 secret, PublicKey point) {
        return new ChannelReestablish(channelId, nextCommitment, nextRevocation, secret, point, TlvStream.EMPTY);
    }
}
