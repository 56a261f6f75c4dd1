package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Whatever keeps an HTLC from going on for now, its payer gets the update of the channel that it named: Eclair 0.9 and
 * 0.10 cannot read a temporary_channel_failure without one, and avoid every node on the way (FailureMessage.scala,
 * channelUpdateWithLengthCodec). Bob is the hub.
 */
class ToldWhileBusyTest {
    private static final long AMOUNT = 300_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final ShortChannelId NAMED = ShortChannelId.of(1, 2, 3);

    private final Pair pair = Pair.open();
    private final ChannelRef next = pair.bob.node.ref(7);
    private final BuiltOnion onion = Onions.build(1, List.of(
            Onions.between(pair.bob.node, NAMED, AMOUNT - 1_000, EXPIRY - 40),
            Onions.last(new TestNode(5), AMOUNT - 1_000, EXPIRY - 40, 1)));

    private static FailureMessage told(ShortChannelId named) {
        return new FailureMessage.TemporaryChannelFailure(Bytes.wrap(named.toString().getBytes()));
    }

    @BeforeEach
    void theHubHasOneWay() {
        pair.bob.node.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
                    int height) {
                return TestNode.always(next).choose(incoming, payload, refused, height);
            }

            @Override
            public FailureMessage busy(ShortChannelId named) {
                return told(named);
            }
        };
    }

    private void requireThatThePayerIsTold() {
        Bytes reason = ((Settlement.Failed) pair.outcomes.get(1L)).reason();
        assertThat(FailureOnion.unwrap(onion.sharedSecrets(), reason).orElseThrow().failure()).isEqualTo(told(NAMED));
    }

    @Test
    void theNextChannelRefuses() {
        pair.offer(pair.alice, 1, AMOUNT, EXPIRY, onion.onion());
        pair.exchange();
        pair.bob.tell(new Command.OfferRefused(0, next, Relay.BUSY.encode()));
        pair.exchange();
        requireThatThePayerIsTold();
    }

    @Test
    void tooMuchIsInDust() {
        pair.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", AMOUNT - 1);
        pair.offer(pair.alice, 1, AMOUNT, EXPIRY, onion.onion());
        pair.exchange();
        requireThatThePayerIsTold();
    }

    @Test
    void theHtlcCrossesAShutdown() {
        pair.offer(pair.alice, 1, AMOUNT, EXPIRY, onion.onion());
        pair.bob.tell(new Command.Close());
        pair.exchange();
        requireThatThePayerIsTold();
    }
}
