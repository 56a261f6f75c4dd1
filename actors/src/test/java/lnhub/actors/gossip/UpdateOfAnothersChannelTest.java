package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a peer has signed itself waits for its channel. If that is known, and of no use to it, nothing is to come. */
@Tag("ci")
class UpdateOfAnothersChannelTest extends GossipFixture {
    private final AtomicInteger turns = new AtomicInteger();
    private final TestNode node = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turn -> {
        turns.incrementAndGet();
        turn.run();
    });

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void isNotVerifiedAgainAtEachFlush(boolean isAnEnd, boolean toBeForwarded) {
        RawPeer witness = peer(node, B);
        tellsOfAb(witness);
        eventually(() -> assertKnown(node, ID));
        RawPeer sender = peer(node, isAnEnd ? A : C);
        sender.sends(sender.party.updates(ID, B, NOW + 1, toBeForwarded));
        flushed(sender);

        int before = turns.get();
        for (int flush = 0; flush < 5; flush++) {
            flushed(sender);
        }
        assertThat(turns.get() - before).as("turns of judging while nobody says anything").isZero();
    }
}
