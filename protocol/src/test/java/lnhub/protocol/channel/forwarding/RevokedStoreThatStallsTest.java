package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The store of revoked HTLCs confirms nothing, while the journal works. An HTLC that is failed back for that was in
 * the peer's commitments like any other, and waits for the same store. The hub is Bob.
 */
@Tag("proof")
class RevokedStoreThatStallsTest {
    /** No dust. */
    private static final long AMOUNT = 1_000_000;
    private static final long CAPACITY_SAT = 16_000_000;
    private static final int AT_ONCE = 10;
    /** Those that are under way when the queue is full still come into it (BOLT 2, max_accepted_htlcs). */
    private static final int MOST = RevokedQueue.MAX_HEARD + 2 * 483;

    private final Pair pair = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, 0);
    private long payments;

    @Test
    void aPeerCannotMakeTheQueueGrowWithoutEnd() {
        pair.checksTransactions = false;
        while (payments < MOST + 10 * AT_ONCE && !hasHungUp()) {
            pair.bob.effects.clear();
            for (int i = 0; i < AT_ONCE; i++) {
                pair.pay(pair.alice, ++payments, AMOUNT);
            }
            exchange();
        }
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
        assertThat(pair.bob.debts().revoked().pending().size()).isBetween(RevokedQueue.MAX_HEARD, MOST);
    }

    private boolean hasHungUp() {
        return !pair.bob.entity.link.isUp();
    }

    /** Only the peer's store works. */
    private void exchange() {
        do {
            pair.bob.effects.removeIf(Effect.StoreRevoked.class::isInstance);
        } while (!hasHungUp() && pair.step());
        List<Effect.StoreRevoked> chunks = List.copyOf(pair.alice.effects(Effect.StoreRevoked.class));
        pair.alice.effects.clear();
        chunks.forEach(chunk -> pair.alice.tell(new Command.RevokedStored(chunk.firstIndex() + RevokedQueue.CHUNK)));
    }
}
