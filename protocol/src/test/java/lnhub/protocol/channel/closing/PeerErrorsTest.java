package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other implementations mean by an error, and do when they get one: no healthy channel ends for it. */
class PeerErrorsTest {
    private final Pair pair = Pair.open();

    @ParameterizedTest
    @ValueSource(strings = {"internal error", "link failed to shutdown", "chan 12: internal error",
        "close addr unavailable", "unable to create chan closer"})
    void lndSaysInternalErrorWhenItIsToldToStop(String text) {
        pair.pay(pair.alice, 1, 2_000_000);
        pair.alice.tell(new Command.PeerError(text));
        assertThat(pair.alice.sent.getLast()).as("its operator learns why nothing closes").isInstanceOf(Warning.class);
        assertThat(pair.alice.wantsDisconnect).isTrue();
        pair.reconnect();
        Expect.healthy(pair);
    }

    /** It could not write our revocation down, and has forgotten it when it is back (lnd issue 10995). */
    @Test
    void lndCallsOurRevocationInvalidWhenItsDatabaseIsBusy() {
        pair.pay(pair.bob, 1, 2_000_000);
        pair.bob.sign();
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        assertThat(pair.alice.sent.getLast()).isInstanceOf(RevokeAndAck.class);
        pair.alice.tell(new Command.PeerError("invalid revocation"));
        assertThat(pair.alice.wantsDisconnect).isTrue();
        pair.reconnect();
        Expect.healthy(pair);
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sync error", "invalid commitment", "", "internal error: not"})
    void otherErrorsMeanIt(String text) {
        pair.alice.tell(new Command.PeerError(text));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    /** With a capital it is no passing trouble, and for whatever is said of the channel the connection ends. */
    @Test
    void coreLightningSaysInternalErrorWhenItHasClosed() {
        pair.alice.tell(new Command.PeerError("Internal error"));
        assertThat(pair.alice.wantsDisconnect).isFalse();
        pair.disconnect();
        pair.alice.sent.clear();
        pair.connect();
        assertThat(pair.alice.sent).isEmpty();
    }

    /** Before 24.08 it says nothing else of such a channel, and ends each connection where that is spoken of. */
    @Test
    void coreLightningThatHasClosedWhileWeWereAwayIsNotCutOffAgainAndAgain() {
        pair.disconnect();
        pair.alice.crash();
        pair.connect();
        pair.alice.tell(new Command.PeerError("channel in state AWAITING_UNILATERAL"));
        pair.disconnect();
        pair.alice.sent.clear();
        pair.connect();
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent).isEmpty();
        pair.alice.node.nowMs += 120_000;
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent(ChannelReestablish.class)).as("who has no close in the chain is asked again")
                .hasSize(1);
    }

    /** It goes on with the channel after all: then so do we, at once. */
    @Test
    void whoeverSpeaksOfTheChannelAfterAnErrorIsAnswered() {
        pair.disconnect();
        pair.alice.crash();
        pair.alice.tell(new Command.PeerError("some trouble"));
        pair.connect();
        pair.exchange();
        Expect.healthy(pair);
    }

    /** The connection is the other channels' too. */
    @Test
    void troubleWithAChannelThatIsClosedEndsNoConnection() {
        pair.alice.tell(new Command.ForceClose("the operator wants it"));
        pair.alice.tell(new Command.PeerError("internal error"));
        assertThat(pair.alice.wantsDisconnect).isFalse();
    }

    /** Core Lightning drops the connection for an error, whatever channel it is about. */
    @Test
    void coreLightningPartsFromUsForAnErrorOfOneChannel() {
        pair.alice.tell(new Command.ForceClose("the operator wants it"));
        pair.disconnect();
        pair.alice.sent.clear();
        pair.connect();
        assertThat(pair.alice.sent).isEmpty();
        pair.deliver(pair.bob);
        assertThat(pair.alice.sent).singleElement().isInstanceOf(ErrorMessage.class);
    }

    // --- after our loss of data ---

    /** lnd does not close for an error, but for numbers that nobody can go on from. */
    @Test
    void lndClosesAfterOurLossOfDataOnlyForNumbersOfZero() {
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        assertThat(pair.alice.sent.getLast()).isInstanceOf(ErrorMessage.class);
        pair.disconnect();
        pair.alice.sent.clear();
        pair.connect();
        assertThat(pair.alice.sent).singleElement().isInstanceOfSatisfying(ChannelReestablish.class, zeros -> {
            assertThat(zeros.nextCommitmentNumber()).isZero();
            assertThat(zeros.nextRevocationNumber()).isZero();
        });
        pair.deliver(pair.alice);
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
    }

    /** The process that is to read our request has just ended, for our old numbers; Core Lightning starts no other. */
    @Test
    void coreLightningIsAskedAgainToCloseAfterOurLossOfData() {
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        pair.disconnect();
        pair.connect();
        pair.alice.tell(new Command.FromPeer((ChannelMessage) pair.bob.sent.getLast()));
        assertThat(pair.alice.sent.getLast()).isInstanceOf(ErrorMessage.class);
        pair.alice.sent.clear();
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent).singleElement().isInstanceOf(ErrorMessage.class);
        pair.alice.tell(new Command.PeerError("They sent an error"));
        pair.alice.sent.clear();
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent).isEmpty();
    }

    /** Core Lightning answers with an error for a channel that it has closed, and with that the connection ends. */
    @Test
    void whoHasClosedAfterOurLossOfDataIsNotAskedToAgain() {
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        pair.alice.tell(new Command.OutputSpentUnconfirmed(pair.funding,
                Signed.localCommitment(pair.bob.commitments(), pair.bob.node.signer(pair.bob.ref))));
        pair.disconnect();
        pair.alice.sent.clear();
        pair.connect();
        assertThat(pair.alice.sent).isEmpty();
    }

    /**
     * Its close pays too little for any mempool, so we do not see it. It answers whatever is said of the channel with
     * the same error, and ends the connection with it.
     */
    @Test
    void whoHasClosedInAStormIsAskedLessAndLessOften() {
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        assertThat(connectionsEndedInADay("They sent an error")).isBetween(24, 30);
    }

    /** It has seen the close in a block, and our bitcoind is away. */
    @Test
    void coreLightningIsNotCutOffForACloseThatWeHaveNotSeenYet() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        assertThat(connectionsEndedInADay("channel in state ONCHAIN")).isBetween(24, 30);
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
    }

    private int connectionsEndedInADay(String error) {
        int ended = 0;
        for (int minute = 0; minute < 24 * 60; minute++) {
            pair.disconnect();
            pair.alice.sent.clear();
            pair.connect();
            pair.alice.tell(new Command.PayDebts());
            if (!pair.alice.sent.isEmpty()) {
                ended++;
                pair.alice.tell(new Command.PeerError(error));
            }
            pair.alice.node.nowMs += 60_000;
        }
        return ended;
    }

    /** Else the peers that its HTLCs came from would close healthy channels. */
    @Test
    void whoDoesNotCloseAfterOurLossOfDataCostsNoOtherChannel() {
        pair.hold = true;
        pair.pay(pair.alice, 1, 2_000_000);
        pair.exchange();
        Origin origin = pair.alice.commitments().offered().htlcs().getFirst().origin();
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        pair.alice.tell(new Command.CaughtUp(1_200));
        pair.alice.tell(new Command.UpstreamExpiring(origin, 1_201));
        assertThat(pair.alice.effects(Effect.SettleUpstream.class)).as("a block not told may have it").isEmpty();
        pair.alice.tell(new Command.NewBlock(1_201));
        pair.alice.tell(new Command.UpstreamExpiring(origin, 1_201));
        assertThat(pair.alice.effects(Effect.SettleUpstream.class)).singleElement().satisfies(told ->
                assertThat(told.settlement()).isInstanceOf(Settlement.Rejected.class));
    }
}
