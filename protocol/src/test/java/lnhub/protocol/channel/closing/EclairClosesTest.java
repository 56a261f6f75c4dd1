package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.RevokeAndAck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Eclair (5b765e0) forgets, and what it says, when a close by agreement is cut off near its end. */
class EclairClosesTest {
    private static final long AMOUNT_MSAT = 10_000_000;
    private static final int CONNECTIONS = 5;
    private static final int TICK_MS = 10_000;
    private static final int TICKS = 400;
    private static final int TICKS_OF_A_DAY = 8_500;

    private final Pair pair = Pair.open();

    /**
     * It negotiates from the revoke_and_ack on that removes the last HTLC, and repeats only its shutdown then.
     *
     * @param hubIsFunder whether we, or Eclair, opened the channel
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLastRevocationThatWasLostKeepsNoChannelFromClosing(boolean hubIsFunder) {
        End hub = hubIsFunder ? pair.alice : pair.bob;
        End eclair = pair.peerOf(hub);
        goesOnWithoutTheLastRevocation(hub, eclair);
        assertThat(hub.state()).as("after some minutes").isInstanceOf(Closing.class);
        assertThat(((Closing) hub.state()).transaction()).isEqualTo(((Closing) eclair.state()).transaction());
        assertThat(hub.journal.has(Event.ForceCloseStarted.class)).as("closed by force").isFalse();
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
    }

    /** The peer may be away for a day, or fees above the operator's limit: nothing hangs on that HTLC any more. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFulfilledHtlcThatLacksOnlyThatRevocationHasNoDeadline(boolean hubIsFunder) {
        End hub = hubIsFunder ? pair.alice : pair.bob;
        losesTheLastRevocation(hub, pair.peerOf(hub));
        hub.crash();
        pair.disconnect();
        assertThat(((Live) hub.state()).funded().maySignClose()).isTrue();
        hub.node.height = (int) hub.commitments().offered().get(0).orElseThrow().cltvExpiry() + 20;
        hub.tell(new Command.NewBlock(hub.node.height));
        assertThat(hub.journal.has(Event.ForceCloseStarted.class)).as("closed by force").isFalse();
    }

    /** We die with the last revocation on its way, and the phone that has been paid goes to sleep. */
    @Test
    void norHasItADeadlineInAChannelThatStaysOpen() {
        End hub = pair.alice;
        pair.hold = true;
        pair.pay(hub, 1, AMOUNT_MSAT);
        pair.exchange();
        pair.hold = false;
        while (hub.commitments().hasHtlcs()) {
            assertThat(pair.step()).isTrue();
        }
        hub.crash();
        pair.disconnect();
        hub.node.height = (int) hub.commitments().offered().get(0).orElseThrow().cltvExpiry() + 20;
        hub.tell(new Command.NewBlock(hub.node.height));
        assertThat(hub.journal.has(Event.ForceCloseStarted.class)).as("closed by force").isFalse();
    }

    /** With the commitment that it has not revoked, while we tell upstream that the HTLC has failed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noCloseIsAgreedWhileThePeerMayTakeAnHtlcThatItHasFailed(boolean hubIsFunder) {
        End hub = hubIsFunder ? pair.alice : pair.bob;
        pair.failures.put(1L, new FailureMessage.IncorrectOrUnknownPaymentDetails(AMOUNT_MSAT, 1_000));
        goesOnWithoutTheLastRevocation(hub, pair.peerOf(hub));
        assertThat(hub.sent(ClosingSigned.class)).isEmpty();
        assertThat(pair.outcomes).isEmpty();
    }

    private void goesOnWithoutTheLastRevocation(End hub, End eclair) {
        losesTheLastRevocation(hub, eclair);
        for (int connection = 1; connection <= CONNECTIONS && hub.state() instanceof Normal; connection++) {
            pair.disconnect();
            hub.wantsDisconnect = false;
            pair.connect();
            for (int tick = 0; tick < TICKS && hub.state() instanceof Normal && !hub.wantsDisconnect; tick++) {
                while (hub.state() instanceof Normal && step(eclair)) { }
                hub.node.nowMs += TICK_MS;
                hub.tell(new Command.PayDebts());
            }
        }
        pair.exchange();
    }

    private void losesTheLastRevocation(End hub, End eclair) {
        pair.hold = true;
        pair.pay(hub, 1, AMOUNT_MSAT);
        pair.exchange();
        hub.tell(new Command.Close());
        pair.exchange();
        pair.hold = false;
        while (!(eclair.state() instanceof NegotiatingClose)) {
            pair.step();
        }
        assertThat(End.decode(eclair.wire.getFirst())).isInstanceOf(RevokeAndAck.class);
        assertThat(hub.state()).isInstanceOf(Normal.class);
    }

    /**
     * Eclair has published the close, and its closing_signed was lost with the connection. To channel_reestablish it
     * answers with this error. Our bitcoind hears of the close some seconds later.
     */
    @Test
    void aCloseThatEclairHasPublishedIsNotOutbidByOurCommitment() {
        End hub = pair.alice;
        End eclair = pair.bob;
        hub.tell(new Command.Close());
        while (!(eclair.state() instanceof Closing)) {
            pair.step();
        }
        Bytes close = ((Closing) eclair.state()).transaction();
        assertThat(End.decode(eclair.wire.getFirst())).isInstanceOf(ClosingSigned.class);
        assertThat(hub.state()).isInstanceOf(NegotiatingClose.class);
        pair.disconnect();
        pair.connect();
        hub.tell(new Command.PeerError("funding tx has been spent by txId="
                + ChainTransaction.parse(close).txid().reversed()));
        assertThat(hub.journal.has(Event.ForceCloseStarted.class)).as("closed by force").isFalse();
        hub.tell(new Command.OutputSpentUnconfirmed(hub.commitments().funding().outPoint(), close));
        assertThat(hub.state()).isInstanceOf(Closing.class);
    }

    /** The close pays too little for our mempool, and Eclair says so at each channel_reestablish. */
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void aCloseThatIsNotSeenEndsNoConnectionOfTheOtherChannels(boolean withHtlc, boolean restarted) {
        End hub = pair.alice;
        pair.hold = true;
        if (withHtlc) {
            pair.pay(hub, 1, AMOUNT_MSAT);
            pair.exchange();
        }
        pair.disconnect();
        if (restarted) {
            hub.crash();
        }
        int ended = 0;
        connect(hub);
        for (int tick = 0; tick < TICKS_OF_A_DAY; tick++) {
            hub.node.nowMs += TICK_MS;
            hub.tell(new Command.PayDebts());
            answer(hub);
            if (hub.wantsDisconnect || tick % TICKS == 0) {
                ended += hub.wantsDisconnect ? 1 : 0;
                hub.wantsDisconnect = false;
                hub.tell(new Command.Disconnected());
                connect(hub);
            }
        }
        assertThat(hub.journal.has(Event.ForceCloseStarted.class)).isFalse();
        assertThat(ended).as("connections that we have ended in a day").isLessThan(35);
    }

    private static void connect(End hub) {
        hub.sent.clear();
        hub.tell(new Command.Connected(TestNode.FEATURES));
        answer(hub);
    }

    private static void answer(End hub) {
        boolean spoken = !hub.sent(ChannelReestablish.class).isEmpty();
        hub.sent.clear();
        hub.wire.clear();
        if (spoken) {
            hub.tell(new Command.PeerError("funding tx has been spent by txId=" + "ab".repeat(32)));
        }
    }

    /** One message arrives; Eclair repeats no revocation. */
    private boolean step(End eclair) {
        eclair.wire.removeIf(bytes -> End.decode(bytes) instanceof RevokeAndAck);
        return pair.step();
    }
}
