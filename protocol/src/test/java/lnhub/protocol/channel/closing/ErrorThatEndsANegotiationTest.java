package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ClosingSigned;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The peer does not take our proposal, and fails the channel: the mutual close that we wait for never comes. */
class ErrorThatEndsANegotiationTest {
    private static final long HOUR_MS = 3_600_000L;
    private static final int HOURS = 72;
    private static final Command GIVEN_UP =
            new Command.PeerError("closing_signed negotiation failed to finish within two timer ticks");
    private static final Command FORGOTTEN = new Command.PeerError("No such channel");

    private final Pair pair = Pair.open();
    private final End hub = pair.alice;

    @BeforeEach
    void weHaveProposed() {
        pair.pay(hub, 1, 1_000_000);
        pair.exchange();
        hub.tell(new Command.Close());
        while (hub.sent(ClosingSigned.class).isEmpty()) {
            pair.step();
        }
        hub.wire.clear();
    }

    /** It pays too little for a block, and only a channel that is on chain pays for it. The connection lasts. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsCommitmentInTheMempoolIsNotLeftThereForEver(boolean errorFirst) {
        Decision alone = pair.bob.tell(new Command.ForceClose("impatience"));
        Bytes commitment = ((Event.ForceCloseStarted) alone.events().getFirst()).transaction();
        Command seen = new Command.OutputSpentUnconfirmed(hub.commitments().funding().outPoint(), commitment);
        hub.tell(errorFirst ? GIVEN_UP : seen);
        hub.tell(errorFirst ? seen : GIVEN_UP);

        expectOnChainAfterThreeDays();
    }

    /** No mempool takes its commitment, and it has no channel left to come back for. */
    @Test
    void anErrorThatIsSaidOnlyOnceIsNotForgotten() {
        hub.tell(GIVEN_UP);
        pair.disconnect();

        expectOnChainAfterThreeDays();
    }

    @Test
    void whereNothingIsSeenThePeerIsAskedUntilItIsBelieved() {
        hub.tell(FORGOTTEN);
        assertThat(hub.state()).isInstanceOf(NegotiatingClose.class);

        expectOnChainAfterThreeDays();
    }

    private void expectOnChainAfterThreeDays() {
        for (int hour = 0; hour < HOURS && hub.state() instanceof NegotiatingClose; hour++) {
            hub.wire.clear();
            hub.node.nowMs += HOUR_MS;
            hub.node.height += 6;
            hub.tell(new Command.NewBlock(hub.node.height));
            hub.tell(new Command.PayDebts());
            if (hub.wire.stream().map(End::decode).anyMatch(ChannelReestablish.class::isInstance)) {
                hub.tell(FORGOTTEN);
            }
        }
        assertThat(hub.state().getClass()).isEqualTo(OnChain.class);
    }
}
