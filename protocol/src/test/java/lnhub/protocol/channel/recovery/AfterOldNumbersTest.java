package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a channel, and of the connection that it shares, once the peer's numbers were too old. */
class AfterOldNumbersTest {
    private final Pair pair = Pair.open();
    private final End hub = pair.alice;
    private ChannelReestablish old;

    @BeforeEach
    void theChannelGoesOn() {
        pair.pay(hub, 1, 1_000_000);
        pair.exchange();
        pair.reconnect();
        old = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.pay(hub, 2, 1_000_000);
        pair.exchange();
    }

    private void connect() {
        hub.tell(new Command.Disconnected());
        hub.wantsDisconnect = false;
        hub.tell(new Command.Connected(TestNode.FEATURES));
    }

    private void hearOld() {
        connect();
        hub.receive(old);
    }

    private void twoMinutesPass() {
        hub.tell(new Command.PayDebts());
        hub.node.nowMs += 120_000;
        hub.tell(new Command.PayDebts());
    }

    private void negotiate() {
        hub.tell(new Command.Close());
        pair.deliver(hub);
        pair.deliver(pair.bob);
        assertThat(hub.state()).isInstanceOf(NegotiatingClose.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void troubleThatNoConnectionEndsLeavesItToTheOtherChannels(boolean afterOldNumbers) {
        if (afterOldNumbers) {
            hearOld();
        }
        for (int connection = 0; connection < 50; connection++) {
            connect();
            hub.tell(new Command.PeerError("internal error"));
        }
        assertThat(hub.wantsDisconnect).as("the 50th connection is ended").isFalse();
        assertThat(hub.state()).isInstanceOf(Normal.class);
    }

    /** Core Lightning asks for its close a second after its numbers, and never dials again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theConnectionIsKeptForTwoMinutes(boolean negotiating) {
        if (negotiating) {
            negotiate();
        }
        hearOld();
        assertThat(hub.wantsDisconnect).as("ended at once").isFalse();
        twoMinutesPass();
        assertThat(hub.wantsDisconnect).as("ended later").isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPeerThatHasLostNothingIsOfferedHtlcsAtOnce(boolean afterOldNumbers) {
        if (afterOldNumbers) {
            hearOld();
        } else {
            pair.disconnect();
        }
        twoMinutesPass();
        pair.reconnect();
        pair.pay(hub, 3, 1_000_000);
        assertThat(hub.sent(UpdateAddHtlc.class).size()).as("HTLCs offered").isEqualTo(3);
    }
}
