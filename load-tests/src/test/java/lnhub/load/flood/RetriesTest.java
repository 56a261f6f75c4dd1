package lnhub.load.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.load.peer.AbsentHub;
import lnhub.load.peer.SyntheticChannel;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A payment that cannot be made does not go uncounted. */
@Timeout(60)
class RetriesTest implements Flood.Onlooker {
    private final CompletableFuture<List<SyntheticChannel>> ended = new CompletableFuture<>();

    @Override
    public void ended(Flood.Wish wish, List<SyntheticChannel> settledOver) {
        ended.complete(settledOver);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, true", "2, false"})
    void itFailsOnceWhenItsRetriesAreUsedUp(int retries, boolean leaves) throws Exception {
        try (Flood flood = new Flood(ByHand.SETTINGS, retries, this); AbsentHub hub = new AbsentHub(2, flood)) {
            ByHand payment = new ByHand(flood, hub);
            hub.disconnect(leaves ? 1 : 0);
            payment.send();
            if (leaves) {
                payment.refuse();
            }
            assertThat(ended.get()).isEmpty();
            assertThat(flood.measurements().unpaid()).isEqualTo(1);
            assertThat(flood.measurements().retried()).isEqualTo(Math.min(retries, 1));
            assertThat(flood.measurements().wrong()).isEmpty();
        }
    }
}
