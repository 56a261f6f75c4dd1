package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.kit.ForwardFixture;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/**
 * An offer is lost with its process, and is repeated only when the payer is back: he chooses when. With so little time
 * left no new HTLC is forwarded, since a phone that falls asleep with it loses its channel.
 */
class OfferRepeatedInItsLastBlockTest extends ForwardFixture {
    private static final int EXPIRY = TestNode.HEIGHT + 200;
    private static final int OUTGOING_EXPIRY = EXPIRY - 40;

    @Test
    void isFailedBack() {
        repeatWith(11);

        assertThat(out.alice.commitments().nextOfferedId()).as("HTLCs signed").isZero();
        assertThat(in.bob.commitments().received().isEmpty()).isTrue();
    }

    @Test
    void twoBlocksMayComeMeanwhile() {
        repeatWith(12);

        assertThat(out.alice.commitments().nextOfferedId()).isOne();
    }

    @Test
    void blocksThatASilentChainMayHaveCount() {
        in.bob.node.silentBlocks = 12;
        repeatWith(13);

        assertThat(out.alice.commitments().nextOfferedId()).as("HTLCs signed").isZero();
    }

    private record Demanding(Relay rules, int minimumBlocksLeft) implements Relay {
        @Override
        public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused, int height) {
            return rules.choose(incoming, payload, refused, height);
        }
    }

    private void repeatWith(int blocksLeft) {
        forwarded(EXPIRY);
        in.bob.crash();
        in.disconnect();
        in.bob.effects.clear();
        in.bob.node.height = OUTGOING_EXPIRY - blocksLeft;
        out.alice.node.relay = new Demanding(out.alice.node.relay, 14);

        in.reconnect();
        assertThat(in.bob.last(Effect.OfferTo.class)).isPresent();
        carry();
        out.exchange();
        in.exchange();
    }
}
