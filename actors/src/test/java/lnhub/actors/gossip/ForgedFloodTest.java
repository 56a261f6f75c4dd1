package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.SyncState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Anybody can announce channels under keys of his own, the same ones again and again, and much faster than a bitcoind
 * reads the blocks that they name.
 */
@Tag("proof")
class ForgedFloodTest extends GossipFixture {
    private static final ShortChannelId OURS = ShortChannelId.of(ID.blockHeight(), 9, 1);
    private static final ShortChannelId OURS_WITH_B = ShortChannelId.of(ID.blockHeight(), 10, 1);
    private static final ShortChannelId OURS_WITH_C = ShortChannelId.of(ID.blockHeight(), 11, 1);
    private static final List<ChannelAnnouncement> FORGED = forged();

    private final CompletableFuture<Void> chainAnswers = new CompletableFuture<>();
    private final TestNode node = node(US);
    private RawPeer partner;

    private static List<ChannelAnnouncement> forged() {
        Party accomplice = Party.of(5);
        return IntStream.range(0, GossipRules.standard(Party.CHAIN, US.id()).maxWaiting())
                .mapToObj(i -> C.announces(ShortChannelId.of(100, i, 0), accomplice)).toList();
    }

    @BeforeEach
    void weHaveAChannelWithA() {
        node.announces(OURS, A);
        new RawPeer(kit, node, B, false).settled();
        partner = peer(node, A);
        chain.slow = Optional.of(chainAnswers);
    }

    private void aStrangerForges(int channels) {
        forges(new RawPeer(kit, node, C, false), channels);
    }

    /** Anybody may open a public channel of the least capacity, and keeps the money. */
    private void aPeerWithAChannelForges(int channels) {
        RawPeer forger = new RawPeer(kit, node, C, false);
        node.announces(OURS_WITH_C, C);
        forger.settled();
        forges(forger, channels);
    }

    private static void forges(RawPeer forger, int channels) {
        for (int i = 0; i < channels; i++) {
            forger.sends(FORGED.get(i));
            if (i % 50 == 0) {
                forger.settled();
            }
        }
        forger.settled();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 5_000})
    void aStrangerLeavesPlacesForWhatOurPeersAnnounce(int forged) {
        aStrangerForges(forged);
        assertThePartnerIsHeard();
    }

    @Test
    void aPeerWithAChannelLeavesPlacesForWhatTheOthersAnnounce() {
        aPeerWithAChannelForges(5_000);
        assertThePartnerIsHeard();
    }

    private void assertThePartnerIsHeard() {
        tellsOfAb(partner);
        partner.settled();
        chainAnswers.complete(null);
        for (int i = 0; i < 200 && node.graph().channel(ID).isEmpty(); i++) {
            partner.settled();
        }
        assertKnown(node, ID);
    }

    /** As after each start: the graph is empty, and a channel is announced when its peer has reestablished it. */
    @Test
    void aPeerWhoseChannelIsAnnouncedAfterItHasConnectedHasItsPlacesAtOnce() {
        RawPeer back = peer(node, B);
        node.announces(OURS_WITH_B, B);
        assertHasItsPlaces(back);
    }

    /** A peer connects to any process, and only one of them hosts its channel. */
    @Test
    void soHasOneWhoseChannelAnotherProcessAnnounces() {
        RawPeer back = peer(node, B);
        TestNode hosting = node(US);
        hosting.has(OURS_WITH_B, B, true, true, Party.POLICY, Optional.empty());
        hosting.announces(OURS_WITH_B, B);
        // Not by letting time pass: partners are looked for every half minute anyway.
        kit.createTestProbe().awaitAssert(Duration.ofSeconds(60), () ->
                assertThat(node.graph().channel(OURS_WITH_B).filter(channel ->
                        channel.direction(0).or(() -> channel.direction(1)).isPresent())).isPresent());
        assertHasItsPlaces(back);
    }

    @Test
    void soHasOneThatAnnouncesItsChannelBeforeWeDo() {
        chain.slow = Optional.empty();
        RawPeer back = peer(node, B);
        onChain(OURS_WITH_B, US, B);
        back.sends(B.announces(OURS_WITH_B, US));
        for (int i = 0; i < 200 && node.graph().channel(OURS_WITH_B).isEmpty(); i++) {
            back.settled();
        }
        assertThat(node.graph().channel(OURS_WITH_B)).isPresent();
        node.announces(OURS_WITH_B, B);
        chain.slow = Optional.of(chainAnswers);
        assertHasItsPlaces(back);
    }

    private void assertHasItsPlaces(RawPeer back) {
        aStrangerForges(3_000);
        tellsOfAb(back);
        back.settled();
        chainAnswers.complete(null);
        for (int i = 0; i < 200 && node.graph().channel(ID).isEmpty(); i++) {
            back.settled();
        }
        assertKnown(node, ID);
    }

    @Test
    void aStrangerDoesNotKeepUsFromAskingOurPeersForTheGraph() {
        assertThePartnerIsAskedOnAfter(() -> aStrangerForges(1_001));
    }

    @Test
    void aPeerWithAChannelDoesNotKeepUsFromAskingTheOthersForTheGraph() {
        assertThePartnerIsAskedOnAfter(() -> aPeerWithAChannelForges(1_001));
    }

    private void assertThePartnerIsAskedOnAfter(Runnable forging) {
        QueryChannelRange query = partner.awaits(QueryChannelRange.class);
        ByteBuffer ids = ByteBuffer.allocate(1 + Long.BYTES * (SyncState.BATCH + 1)).put((byte) 0);
        IntStream.rangeClosed(0, SyncState.BATCH).forEach(i -> ids.putLong(ShortChannelId.of(150, i, 0).value()));
        partner.sends(new ReplyChannelRange(Party.CHAIN, 0, query.numberOfBlocks(), true,
                Bytes.wrap(ids.array()), TlvStream.EMPTY));
        assertThat(partner.settled()).anyMatch(QueryShortChannelIds.class::isInstance);
        forging.run();
        partner.sends(new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY));
        assertThat(partner.settled()).anyMatch(QueryShortChannelIds.class::isInstance);
    }
}
