package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A data folder was restored with a forward that has ended since. Only the peer can tell, after the blocks. */
class ExpiredInAnOlderStateTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final long AMOUNT_MSAT = 100_000_000;

    @ParameterizedTest
    @ValueSource(ints = {17, 18, 19, 20, 21})
    void thePeerIsHeardBeforeAnythingIsPublished(int late) {
        Pair pair = Pair.open();
        pair.hold = true;
        pair.alice.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(pair.alice.node.ref(7), 0), 0, AMOUNT_MSAT,
                Onions.hash(1), EXPIRY,
                Onions.build(1, List.of(Onions.last(pair.bob.node, AMOUNT_MSAT, EXPIRY, 1))).onion())));
        pair.exchange();
        Journal backup = pair.alice.journal.copy(pair.alice.node);
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        pair.exchange();
        pair.disconnect();

        pair.alice = new End(pair.alice.node, backup, pair.bob.node);
        pair.alice.node.height = EXPIRY + late;
        pair.alice.node.followedSince = EXPIRY + late;
        pair.alice.tell(new Command.CaughtUp(EXPIRY + late));
        pair.connect();
        pair.deliver(pair.bob);

        assertThat(backup.has(Event.ForceCloseStarted.class)).as("a revoked commitment was published").isFalse();
        assertThat(pair.alice.state()).isInstanceOf(DataLost.class);
    }
}
