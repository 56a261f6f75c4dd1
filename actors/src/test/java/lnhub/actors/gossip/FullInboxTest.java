package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Strangers say more than can be judged: an update of an unknown channel costs them nothing and us a signature. Here a
 * turn of judging lasts while they speak; in a real node they fill again what each turn has taken.
 */
class FullInboxTest extends GossipFixture {
    private static final ShortChannelId OURS = ShortChannelId.of(ID.blockHeight(), 9, 1);
    private static final ChannelUpdate NOISE = C.updates(ShortChannelId.of(100, 1, 0), B, NOW);

    private volatile CompletableFuture<Void> judging = CompletableFuture.completedFuture(null);
    private final TestNode node = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turn -> judging.thenRun(turn));
    private final List<RawPeer> strangers = new ArrayList<>();

    @BeforeEach
    void theChainIsKnown() {
        new RawPeer(kit, node, C, false).settled();
    }

    /** It says so once, and no invoice can name that channel without it. */
    @Test
    void thePeerOfAPrivateChannelIsHeard() {
        node.has(OURS, A, false, true, Party.POLICY, Optional.empty());
        RawPeer peer = new RawPeer(kit, node, A, false);
        ChannelUpdate terms = A.updates(OURS, US, NOW, false);
        amidAFlood(peer, () -> peer.sends(terms));
        soon(() -> assertThat(node.graph.peerUpdate(OURS)).contains(terms));
    }

    @Test
    void soIsAllThatAPeerWithAPublicChannelRelays() {
        node.announces(OURS, A);
        theChainIsKnown();
        RawPeer partner = new RawPeer(kit, node, A, false);
        amidAFlood(partner, () -> {
            for (int i = 0; i < 10; i++) {
                partner.sends(NOISE);
            }
            tellsOfAb(partner);
        });
        soon(() -> assertKnown(node, ID));
    }

    private void amidAFlood(RawPeer honest, Runnable speaks) {
        honest.settled();
        judging = new CompletableFuture<>();
        for (int number = 0; number < 33; number++) {
            RawPeer stranger = new RawPeer(kit, node, Party.of(100 + number), false);
            for (long said = 0; said < TestNode.LIMITS.inboxBytes(); said += GossipSize.of(NOISE)) {
                stranger.sends(NOISE);
            }
            stranger.settled();
            strangers.add(stranger);
        }
        speaks.run();
        strangers.forEach(RawPeer::leaves);
        honest.settled();
        judging.complete(null);
    }

    private void soon(Runnable assertion) {
        kit.createTestProbe().awaitAssert(Duration.ofSeconds(15), () -> {
            assertion.run();
            return null;
        });
    }
}
