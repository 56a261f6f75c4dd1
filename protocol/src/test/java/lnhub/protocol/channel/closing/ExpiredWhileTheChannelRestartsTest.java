package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A block that comes while a channel restarts counts as one of an outage, however many have done so before. */
class ExpiredWhileTheChannelRestartsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final long AMOUNT_MSAT = 100_000_000;

    private final Pair pair = Pair.open();

    ExpiredWhileTheChannelRestartsTest() {
        pair.hold = true;
        pair.alice.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(pair.alice.node.ref(7), 0), 0, AMOUNT_MSAT,
                Onions.hash(1), EXPIRY,
                Onions.build(1, List.of(Onions.last(pair.bob.node, AMOUNT_MSAT, EXPIRY, 1))).onion())));
        pair.exchange();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void itIsClosedBeforeTheHtlcUpstreamExpires(int blocksEachTime) {
        for (int height = TestNode.HEIGHT + blocksEachTime; height <= EXPIRY + 20; height += blocksEachTime) {
            restartAt(height);
        }
        assertThat(isClosed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 21, 144})
    void afterAnOutageThePeerHasHisBlock(int late) {
        restartAt(EXPIRY + late);
        assertThat(isClosed()).isFalse();
    }

    @Test
    void alsoWhereMoreBlocksOfItAreStillToCome() {
        pair.alice.node.silentBlocks = 100;
        restartAt(EXPIRY + 18);
        assertThat(isClosed()).isFalse();
    }

    /** The peer comes back each time, to send what restarts it. */
    private void restartAt(int height) {
        pair.disconnect();
        pair.alice.crash();
        pair.alice.node.height = height;
        pair.alice.node.followedSince = height;
        pair.alice.tell(new Command.CaughtUp(height));
        pair.connect();
        pair.deliver(pair.bob);
    }

    private boolean isClosed() {
        return pair.alice.journal.has(Event.ForceCloseStarted.class);
    }
}
