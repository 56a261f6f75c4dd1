package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel calls itself announced from its opening on: it is used for three blocks before any graph has it. */
class PublicButNotAnnouncedYetTest extends GossipFixture {
    private static final ShortChannelId LATER = ShortChannelId.of(TestChain.HEIGHT - 20, 8, 1);

    private final TestNode hosting = node(US);
    private final TestNode other = node(US);

    /** Who knows of the later one was told all that is told of the first. */
    @BeforeEach
    void open() {
        hosting.has(ID, A, true, true, Party.POLICY, Optional.empty());
        hosting.has(LATER, B, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(other.graph.ownUpdate(LATER, US.id())).isPresent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatItsPeerHasSaidOutlastsTheConnection(boolean elsewhere) {
        TestNode connected = elsewhere ? other : hosting;
        RawPeer alice = peer(connected, A);
        alice.sends(A.updates(ID, US, NOW));
        flushed(alice);
        alice.leaves();
        peer(connected, A).settled();

        hosting.announces(ID, A);

        eventually(() -> assertKnown(hosting, ID));
    }

    @Test
    void everyProcessCanTellPayersOurTerms() {
        assertThat(other.graph.ownUpdate(ID, US.id())).isPresent();
        assertThat(hosting.graph.ownUpdate(ID, US.id())).isPresent();
    }
}
