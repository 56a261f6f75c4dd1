package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** Numbers that fit, of a peer that has said that it cannot resume. */
class CannotResumeAndStaysConnectedTest {
    private static final Command ERROR = new Command.PeerError("unable to resume channel, recovery required");

    /** It marks the channel as borked and says so once. From then on it repeats its numbers, and reads nothing. */
    @Test
    void noHtlcGoesToLndThatHasLostItsLastSignature() {
        Pair pair = Pair.open();
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        Journal older = pair.bob.journal.copy(pair.bob.node);
        pair.exchange();
        pair.bob = new End(pair.bob.node, older, pair.alice.node);
        connectAnew(pair);
        pair.deliver(pair.bob);
        assertThat(pair.alice.entity.link.isUp()).as("its numbers fit").isTrue();
        pair.alice.tell(ERROR);

        connectAnew(pair);
        pair.deliver(pair.bob);
        assertThat(pair.alice.entity.link.takesHtlcs()).as("at first").isFalse();
        anHourPasses(pair);

        assertThat(pair.alice.entity.link.takesHtlcs()).as("HTLCs go to a borked channel").isFalse();
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
    }

    @Test
    void lndThatWasOnlyBusyGetsHtlcsOnceItHasSigned() {
        Pair pair = busyAfterMissingARevocation();

        pair.pay(pair.bob, 1, 2_000_000);
        pair.exchange();

        assertThat(pair.alice.entity.link.takesHtlcs()).isTrue();
        anHourPasses(pair);
        assertThat(pair.alice.wantsDisconnect).isFalse();
    }

    @Test
    void orOnceANewConnectionShowsThatItHasTheRevocation() {
        Pair pair = busyAfterMissingARevocation();

        anHourPasses(pair);
        assertThat(pair.alice.wantsDisconnect).as("a new connection is tried").isTrue();
        connectAnew(pair);
        pair.exchange();
        anHourPasses(pair);

        assertThat(pair.alice.entity.link.takesHtlcs()).isTrue();
        assertThat(pair.alice.wantsDisconnect).isFalse();
    }

    private static Pair busyAfterMissingARevocation() {
        Pair pair = Pair.open();
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.bob.sign();
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        connectAnew(pair);
        pair.deliver(pair.bob);
        pair.alice.tell(ERROR);
        connectAnew(pair);
        pair.exchange();
        assertThat(pair.alice.entity.link.takesHtlcs()).isFalse();
        return pair;
    }

    @Test
    void aCloseIsTriedAgainWhenTheFifthErrorHasOvertakenItsNumbers() {
        Pair pair = negotiatingAfterFourErrors();
        pair.alice.tell(ERROR);
        pair.deliver(pair.bob);

        anHourPasses(pair);

        assertThat(pair.alice.wantsDisconnect).as("a new connection is tried").isTrue();
    }

    @Test
    void errorsBuyNoMoreAddressesOverOneConnection() {
        Pair pair = negotiatingAfterFourErrors();
        ChannelReestablish numbers = pair.bob.sent(ChannelReestablish.class).getLast();
        long written = 0;
        for (int round = 10; round < 60 && !pair.alice.wantsDisconnect; round++) {
            pair.alice.tell(ERROR);
            pair.alice.receive(numbers);
            Bytes address = Bytes.fromHex("0014" + String.valueOf(round).repeat(20));
            written += pair.alice.tell(new Command.FromPeer(new Shutdown(numbers.channelId(), address,
                    TlvStream.EMPTY))).events().stream().filter(Event.ShutdownReceived.class::isInstance).count();
        }
        assertThat(written).as("addresses in the journal").isLessThanOrEqualTo(3);
    }

    private static Pair negotiatingAfterFourErrors() {
        Pair pair = new Pair();
        pair.features = new Command.PeerFeatures(true, false, true, true); // without upfront_shutdown_script
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.alice.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        for (int connection = 0; connection < 4; connection++) {
            connectAnew(pair);
            pair.deliver(pair.bob);
            pair.alice.tell(ERROR);
        }
        connectAnew(pair);
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
        return pair;
    }

    private static void connectAnew(Pair pair) {
        pair.disconnect();
        pair.alice.wantsDisconnect = false;
        pair.connect();
    }

    private static void anHourPasses(Pair pair) {
        for (int minute = 0; minute < 60; minute++) {
            pair.alice.node.nowMs += 60_000;
            pair.alice.tell(new Command.PayDebts());
        }
    }
}
