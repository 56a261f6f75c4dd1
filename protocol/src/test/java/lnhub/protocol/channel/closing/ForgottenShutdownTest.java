package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * lnd before 0.18 does not write down where a close pays it: over the next connection it sends its shutdown again with
 * a fresh address (v0.17.5-beta, peer/brontide.go, restartCoopClose: "BOLT#2 requires that we retransmit Shutdown
 * exactly, but ..."). By then we may have begun to negotiate the fee.
 */
class ForgottenShutdownTest {
    private static final int CONNECTIONS = 8;
    private static final int TICKS = 60;
    private static final int TICK_MS = 10_000;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCloseGoesOnWhenThePeerNamesAnotherAddressOverTheNextConnection(boolean hubIsFunder) {
        Pair pair = new Pair();
        pair.features = new Command.PeerFeatures(true, false, true, true);
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        End hub = hubIsFunder ? pair.alice : pair.bob;
        End lnd = pair.peerOf(hub);
        hub.tell(new Command.Close());
        while (!(hub.state() instanceof NegotiatingClose)) {
            assertThat(pair.step()).isTrue();
        }
        int connections = 0;
        while (!isAgreed(hub) && !hub.journal.has(Event.ForceCloseStarted.class) && connections < CONNECTIONS) {
            connections++;
            pair.disconnect();
            hub.wantsDisconnect = false;
            lnd.wantsDisconnect = false;
            Live before = (Live) lnd.state();
            lnd.entity.state = before.with(before.funded().shutdownDecided(
                    new Event.ShutdownDecided(Bytes.fromHex("0014" + ("b" + connections).repeat(20)))));
            pair.connect();
            for (int tick = 0; tick < TICKS && !isAgreed(hub) && !hub.wantsDisconnect && !lnd.wantsDisconnect; tick++) {
                while (!hub.wantsDisconnect && !lnd.wantsDisconnect && step(pair, hub, lnd)) { }
                hub.node.nowMs += TICK_MS;
                hub.tell(new Command.PayDebts());
            }
        }
        List<String> said = hub.sent(Warning.class).stream().map(w -> new String(w.data().toArray())).toList();
        assertThat(hub.journal.has(Event.ForceCloseStarted.class))
                .as("closed by force after %s connections: %s", connections, said).isFalse();
        assertThat(hub.state()).as("after %s connections", connections).isInstanceOf(Closing.class);
    }

    /**
     * Where our fee is the one that lnd would propose, it forgets the whole negotiation when the signature does not fit
     * (lnwallet/chancloser/chancloser.go, ProcessCloseMsg; peer/brontide.go, handleCloseMsg).
     */
    @Test
    void nothingIsSignedForAnAddressThatMayHaveChanged() {
        Pair pair = new Pair();
        pair.features = new Command.PeerFeatures(true, false, true, true);
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        End hub = pair.alice;
        End lnd = pair.bob;
        hub.tell(new Command.Close());
        while (!(hub.state() instanceof NegotiatingClose)) {
            assertThat(pair.step()).isTrue();
        }
        pair.disconnect();
        Live before = (Live) lnd.state();
        lnd.entity.state = before.with(before.funded().shutdownDecided(
                new Event.ShutdownDecided(Bytes.fromHex("0014" + "b1".repeat(20)))));
        pair.connect();
        while (!isAgreed(hub)) {
            boolean sameAddress = ((Live) hub.state()).funded().remoteShutdown()
                    .equals(((Live) lnd.state()).funded().localShutdown());
            assertThat(hub.wire).allMatch(bytes -> sameAddress || !(End.decode(bytes) instanceof ClosingSigned));
            assertThat(pair.step()).isTrue();
        }
    }

    /** Eclair and lnd drop a shutdown without a word while the channel is pending, and may stay connected. */
    @Test
    void aShutdownThatWasDroppedBeforeTheChannelWasOpenIsSaidAgain() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, message -> message);
        pair.exchange();
        pair.fund();
        pair.exchange();
        End hub = pair.alice;
        hub.tell(new Command.Close());
        assertThat(End.decode(hub.wire.remove())).isInstanceOf(Shutdown.class);
        hub.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        for (int tick = 0; tick < TICKS && !isAgreed(hub); tick++) {
            pair.exchange();
            hub.node.nowMs += TICK_MS;
            hub.tell(new Command.PayDebts());
            if (hub.wantsDisconnect) {
                hub.wantsDisconnect = false;
                pair.reconnect();
            }
        }
        assertThat(hub.state()).as("after ten minutes").isInstanceOf(Closing.class);
    }

    /** Each new address is a write to the journal; a new connection is one anyway. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPeerNamesOnlyAFewAddressesOverOneConnection(boolean negotiating) {
        Pair pair = new Pair();
        pair.features = new Command.PeerFeatures(true, false, true, true);
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        End hub = pair.alice;
        if (negotiating) {
            hub.tell(new Command.Close());
            while (!(hub.state() instanceof NegotiatingClose)) {
                assertThat(pair.step()).isTrue();
            }
        } else {
            pair.pay(hub, 1, 5_000_000);
        }
        for (int i = 10; i < 60; i++) {
            names(hub, i);
        }
        assertThat(hub.state()).isInstanceOf(negotiating ? NegotiatingClose.class : Normal.class);
        assertThat(hub.journal.records().stream().flatMap(record -> record.events().stream())
                .filter(Event.ShutdownReceived.class::isInstance)).hasSize(3);
        assertThat(hub.wantsDisconnect).isTrue();

        pair.disconnect();
        hub.wantsDisconnect = false;
        pair.connect();
        while (!hub.entity.link.isUp()) {
            assertThat(pair.step()).isTrue();
        }
        Bytes later = names(hub, 99);
        assertThat(((Live) hub.state()).funded().remoteShutdown()).contains(later);
    }

    private static Bytes names(End hub, int twoDigits) {
        Bytes script = Bytes.fromHex("0014" + String.valueOf(twoDigits).repeat(20));
        hub.receive(new Shutdown(((Live) hub.state()).funded().params().channelId(), script, TlvStream.EMPTY));
        return script;
    }

    /** One thing happens. A signature that does not fit its address lnd writes to its log, and says nothing. */
    private static boolean step(Pair pair, End hub, End lnd) {
        boolean sameAddress = ((Live) hub.state()).funded().remoteShutdown()
                .equals(((Live) lnd.state()).funded().localShutdown());
        if (!sameAddress && !hub.wire.isEmpty() && End.decode(hub.wire.getFirst()) instanceof ClosingSigned) {
            hub.wire.remove();
            return true;
        }
        return pair.step();
    }

    private static boolean isAgreed(End hub) {
        return hub.state() instanceof Closing;
    }
}
