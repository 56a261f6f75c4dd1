package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A hub that is alone does not end for it and says it once: only the alert HubChainSilent wakes its operator. */
class ForbiddenClaimsInTheFiguresTest extends HubFixture {
    @Test
    void aBitcoindThatForbidsClaimsCountsAsLongSilent() {
        Instant well = hub.figures.now().chain().heard();
        hub.chain.forbidsClaims = true;
        assertThat(hub.figures.now().chain().heard()).isBefore(well.minusSeconds(600));
    }

    @Test
    void soDoesOneWithoutPeersAndTheNodeIsNotSynced() {
        Instant well = hub.figures.now().chain().heard();
        assertThat(hub.nodeQueries.info().toCompletableFuture().join().syncedToChain()).isTrue();
        hub.chain.lacksPeers = true;
        assertThat(hub.figures.now().chain().heard()).isBefore(well.minusSeconds(600));
        assertThat(hub.nodeQueries.info().toCompletableFuture().join().syncedToChain()).isFalse();
    }
}
