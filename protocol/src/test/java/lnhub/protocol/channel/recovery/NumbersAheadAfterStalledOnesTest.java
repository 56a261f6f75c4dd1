package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standby lacks only the signature that gave the peer an HTLC. No secret proves that: the peer's numbers are merely
 * ahead, over each connection. Who hears of a refusal pays over another channel, and the peer claims both.
 * This is the second guard: the first, that stalled numbers are not heard at all, is the gate's
 * (ConnectionGateTest).
 */
class NumbersAheadAfterStalledOnesTest {
    private static final long AMOUNT = 100_000_000;

    private final Pair pair = Pair.open();
    private ChannelReestablish stalled;
    private ChannelReestablish ahead;
    private End old;

    @BeforeEach
    void loseASignature() {
        pair.reconnect();
        stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pair.alice.tell(offer(0));
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.bob.receive(End.decode(pair.alice.wire.remove()));
        }
        pair.disconnect();
        assertThat(pair.bob.commitments().received().htlcs()).as("held by the peer").hasSize(1);
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        ahead = pair.bob.sent(ChannelReestablish.class).getLast();
        old = new End(pair.alice.node, standby, pair.bob.node);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatThePeerMayHoldIsNotRefused(boolean stalledIsHeard) {
        if (stalledIsHeard) {
            hear(stalled);
        }
        hear(ahead);
        assertNotRefused();
    }

    /** LDK says so of a channel that it has closed, with a commitment that no mempool of ours need have. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norAfterTheZerosOfAPeerThatHasClosed(boolean stalledIsHeard) {
        if (stalledIsHeard) {
            hear(stalled);
        }
        hear(new ChannelReestablish(ahead.channelId(), 0, 0, Bytes32.fromHex("01".repeat(Bytes32.SIZE)),
                PublicKey.fromHex("02".repeat(PublicKey.SIZE)), TlvStream.EMPTY));
        assertNotRefused();
    }

    @Test
    void norBelowTheFloorOfAnotherOffer() {
        old.tell(offer(1));
        hear(ahead);
        assertNotRefused();
    }

    private void assertNotRefused() {
        old.tell(offer(0));
        assertThat(old.effects(Effect.TellRefused.class)).as("refusals of what the peer holds")
                .noneMatch(refused -> refused.origin().equals(origin(0)));
    }

    private static Origin origin(long htlcId) {
        return new Origin.Forwarded(new TestNode(5).ref(0), htlcId);
    }

    private Command offer(long htlcId) {
        long expiry = pair.alice.node.height + 200;
        long payment = 2 + htlcId;
        return new Command.OfferHtlc(new Offer(origin(htlcId), htlcId, AMOUNT, Onions.hash(payment), expiry,
                Onions.build(payment, List.of(Onions.last(pair.bob.node, AMOUNT, expiry, payment))).onion()));
    }

    private void hear(ChannelReestablish numbers) {
        old.tell(new Command.Connected(TestNode.FEATURES));
        old.receive(numbers);
        old.tell(new Command.Disconnected());
    }
}
