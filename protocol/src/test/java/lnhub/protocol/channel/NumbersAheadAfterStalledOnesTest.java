package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standby lacks only the signature that gave the peer an HTLC. No secret proves that: the peer's numbers are merely
 * ahead, over each connection. Who hears of a refusal pays over another channel, and the peer claims both.
 */
class NumbersAheadAfterStalledOnesTest {
    private static final long AMOUNT = 100_000_000;

    private final Pair pair = Pair.open();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatThePeerMayHoldIsNotRefused(boolean stalledIsHeard) {
        pair.reconnect();
        ChannelReestablish stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        Command offer = signedOffer();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        if (stalledIsHeard) {
            hear(old, stalled);
        }
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        hear(old, pair.bob.sent(ChannelReestablish.class).getLast());

        old.tell(offer);

        assertThat(old.effects(Effect.TellRefused.class)).as("refusals of what the peer holds").isEmpty();
    }

    private Command signedOffer() {
        long expiry = pair.alice.node.height + 200;
        Command offer = new Command.OfferHtlc(new Offer(new Origin.Forwarded(new TestNode(5).ref(0), 0), 0, AMOUNT,
                Onions.hash(2), expiry,
                Onions.build(2, List.of(Onions.last(pair.bob.node, AMOUNT, expiry, 2))).onion()));
        pair.alice.tell(offer);
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.bob.receive(End.decode(pair.alice.wire.remove()));
        }
        pair.disconnect();
        assertThat(pair.bob.commitments().received().htlcs()).as("held by the peer").hasSize(1);
        return offer;
    }

    private static void hear(End end, ChannelReestablish numbers) {
        end.tell(new Command.Connected(TestNode.FEATURES));
        end.receive(numbers);
        end.tell(new Command.Disconnected());
    }
}
