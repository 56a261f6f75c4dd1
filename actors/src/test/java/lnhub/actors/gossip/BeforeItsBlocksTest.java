package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer whose bitcoind is ahead tells of a channel once. For updates of one that we know nobody is ever asked. */
@Tag("ci")
class BeforeItsBlocksTest extends GossipFixture {
    private static final ShortChannelId NEXT = ShortChannelId.of(TestChain.HEIGHT + 1, 3, 0);

    /** @param left messages for which they leave room: with one the channel would be known without its updates */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void strangersWhoTellOfBlocksThatNeverComeDoNotCrowdOutAPartner(int left) {
        TestNode node = node(US);
        RawPeer partner = peer(node, A);
        node.has(ID, A, true, true, Party.POLICY, Optional.of(partner.connection()));
        node.announces(ID, A);
        partner.settled();
        ChannelAnnouncement never = B.announces(ShortChannelId.of(16_000_000, 1, 0), C);
        RawPeer stranger = partner;
        for (int sent = 0; sent < 256 * 64 - left; sent++) {
            if (sent % 64 == 0) {
                stranger.settled();
                stranger = peer(node, Party.of(100 + sent / 64));
            }
            stranger.sends(never);
        }
        stranger.settled();
        partner.sends(A.announces(NEXT, B));
        tellsTheRest(partner);
        partner.settled();
        isKnownWhenBuried(node);
    }

    @Test
    void aFlushBetweenAnAnnouncementAndItsUpdatesLosesNone() {
        AtomicReference<CompletableFuture<Void>> free = new AtomicReference<>(CompletableFuture.completedFuture(null));
        TestNode node = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turn -> free.get().thenRun(turn));
        RawPeer sender = peer(node, A);
        sender.sends(A.announces(NEXT, B));
        sender.settled();
        free.set(new CompletableFuture<>());
        tellsTheRest(sender);
        flushed(sender);
        free.get().complete(null);
        sender.settled();
        isKnownWhenBuried(node);
    }

    private void tellsTheRest(RawPeer sender) {
        sender.sends(A.updates(NEXT, B, NOW));
        sender.sends(B.updates(NEXT, A, NOW));
        sender.sends(B.announcesItself(NOW));
    }

    private void isKnownWhenBuried(TestNode node) {
        onChain(NEXT, A, B);
        for (int i = 0; i < 6; i++) {
            chain.block();
        }
        eventually(() -> {
            assertKnown(node, NEXT);
            assertThat(node.graph().node(B.id()).orElseThrow().announcement()).contains(B.announcesItself(NOW));
        });
    }
}
