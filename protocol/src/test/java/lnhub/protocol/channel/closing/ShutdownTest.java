package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which shutdown of a peer is taken, and which is refused. */
class ShutdownTest {
    private final Pair pair = Pair.open();

    private Shutdown shutdown(Bytes script) {
        return new Shutdown(pair.alice.commitments().params().channelId(), script, TlvStream.EMPTY);
    }

    @Test
    void scriptsAreChecked() {
        Expect.warns(pair.alice, shutdown(Bytes.wrap(new byte[20])), "not an accepted form");
        pair.reconnect();
        Bytes other = pair.alice.node.closeScript(pair.alice.ref);
        Expect.warns(pair.alice, shutdown(other), "not the upfront_shutdown_script");
    }

    /** A peer that says its script when it closes; of an older version at first. */
    private static Pair without(boolean anySegwit) {
        Pair pair = new Pair();
        pair.features = new Command.PeerFeatures(anySegwit, false, true, true);
        return pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
    }

    private static void closesTo(Pair pair, String script) {
        pair.alice.receive(new Shutdown(pair.alice.commitments().params().channelId(), Bytes.fromHex(script),
                TlvStream.EMPTY));
        assertThat(pair.alice.sent(Warning.class)).isEmpty();
        assertThat(pair.alice.sent.getLast()).isInstanceOf(ClosingSigned.class);
    }

    /** lnd sends whatever address its operator asks for, and repeats it at every connection. */
    @ParameterizedTest
    @ValueSource(strings = {"a914abababababababababababababababababababab87",
        "76a914abababababababababababababababababababab88ac"})
    void aPeerMayCloseToAnAddressOfTheOldKinds(String script) {
        closesTo(without(true), script);
    }

    @Test
    void aPeerMayLearnOfTaprootAfterTheOpening() {
        Pair old = without(false);
        old.features = TestNode.FEATURES;
        old.reconnect();
        closesTo(old, "5120" + "ab".repeat(32));
    }

    /** It is repeated at every connection, which is the other channels' too. */
    @Test
    void aShutdownThatIsRefusedAgainAndAgainClosesOneChannel() {
        Shutdown other = shutdown(pair.alice.node.closeScript(pair.alice.ref));
        for (int connection = 1; connection < 5; connection++) {
            Expect.warns(pair.alice, other, "not the upfront_shutdown_script");
            pair.reconnect();
        }
        Expect.fails(pair.alice, other, "not the upfront_shutdown_script");
    }

    /**
     * Our shutdown has crossed an HTLC, and we die before reading either. LDK repeats its shutdown first (0.2.9,
     * channelmanager.rs:11919), and closes alone for a closing_signed while it has HTLCs (channel.rs:10766).
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ldkRepeatsItsShutdownAheadOfAnHtlcThatHasCrossedOurs(boolean hubIsFunder) {
        End hub = hubIsFunder ? pair.alice : pair.bob;
        End ldk = pair.peerOf(hub);
        pair.pay(ldk, 1, 10_000_000);
        ldk.sign();
        hub.tell(new Command.Close());
        pair.deliver(hub);
        hub.crash();
        pair.disconnect();
        pair.connect();
        pair.deliver(ldk);
        pair.deliver(hub);

        hub.receive(shutdown(ldk.node.closeScript(ldk.ref)));
        hub.tell(new Command.PayDebts()); // a tick may fall between any two messages
        assertThat(hub.sent(ClosingSigned.class)).as("while LDK has an HTLC").isEmpty();
        while (!ldk.wire.isEmpty()) {
            pair.deliver(ldk);
        }

        assertThat(hub.sent(Warning.class)).isEmpty();
        assertThat(((Live) hub.state()).funded().remoteShutdown()).isPresent();
        pair.exchange();
        assertThat(pair.outcomes).containsKey(1L);
        assertThat(hub.state()).isInstanceOf(Closing.class);
    }

    /** Its shutdown overtakes a channel_ready that we have lost, too. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ldkRepeatsItsShutdownAheadOfChannelReadyAndAnHtlc(boolean hubIsFunder) {
        Pair young = new Pair();
        End hub = hubIsFunder ? young.alice : young.bob;
        End ldk = openToThePeerOnly(young, hub);
        young.pay(ldk, 1, 10_000_000);
        ldk.sign();
        hub.tell(new Command.Close());
        young.deliver(hub);

        closesAfterACrashWithShutdownFirst(young, hub);
    }

    @Test
    void ldkRepeatsItsOwnShutdownAheadOfChannelReadyAndAFeeRate() {
        Pair young = new Pair();
        End ldk = openToThePeerOnly(young, young.bob);
        ldk.tell(new Command.ChangeFeerate(2 * ldk.commitments().feeratePerKw()));
        ldk.sign();
        ldk.tell(new Command.Close());

        closesAfterACrashWithShutdownFirst(young, young.bob);
    }

    private static End openToThePeerOnly(Pair young, End hub) {
        young.announced = false;
        young.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500, UnaryOperator.identity());
        young.exchange();
        young.fund();
        young.exchange();
        hub.tell(new Command.FundingDeep(young.scid));
        young.exchange();
        young.peerOf(hub).tell(new Command.FundingDeep(young.scid));
        return young.peerOf(hub);
    }

    private static void closesAfterACrashWithShutdownFirst(Pair young, End hub) {
        End ldk = young.peerOf(hub);
        hub.crash();
        young.disconnect();
        young.connect();
        young.deliver(ldk);
        young.deliver(hub);

        hub.receive(new Shutdown(hub.commitments().params().channelId(), ldk.node.closeScript(ldk.ref),
                TlvStream.EMPTY));
        assertThat(hub.sent(ClosingSigned.class)).as("while LDK has an update").isEmpty();
        while (!ldk.wire.isEmpty()) {
            young.deliver(ldk);
        }

        assertThat(hub.sent(Warning.class)).isEmpty();
        young.exchange();
        assertThat(hub.state()).isInstanceOf(Closing.class);
    }

    /** Where no HTLC follows it: a funder goes on after two looks, a fundee with the funder's closing_signed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAnswerThatWasLostAndIsRepeatedLeadsToTheClose(boolean hubIsFunder) {
        End hub = hubIsFunder ? pair.alice : pair.bob;
        End peer = pair.peerOf(hub);
        hub.tell(new Command.Close());
        pair.deliver(hub);
        pair.disconnect();
        pair.connect();
        pair.deliver(hub);
        while (!peer.wire.isEmpty() || !hub.wire.isEmpty()) {
            pair.deliver(peer.wire.isEmpty() ? hub : peer);
        }
        assertThat(hub.state()).isInstanceOf(hubIsFunder ? Normal.class : Closing.class);

        hub.tell(new Command.PayDebts());
        hub.tell(new Command.PayDebts());

        assertThat(hub.sent(ClosingSigned.class)).hasSize(1);
    }

    @Test
    void noShutdownOverUnsignedAdds() {
        pair.pay(pair.bob, 1, 10_000_000);
        pair.deliver(pair.bob);
        Expect.warns(pair.alice, shutdown(pair.bob.node.closeScript(pair.bob.ref)), "not signed");
    }
}
