package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.SyncState;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A peer answers each query at once, and its answer waits to be judged among the updates of strangers. Each of those
 * costs a signature and is no wrong, so they can go on for ever: at 3 MB a second, and the actor keeps up with sorting.
 */
@Tag("ci")
class AnswerAmidAFloodTest extends GossipFixture {
    private static final int STRANGERS = 2_000;
    private static final Duration SIGNATURE = Duration.ofNanos(50_000);
    /** An announcement and two updates. */
    private static final int MESSAGES_OF_A_CHANNEL = 3;
    /** Of a channel that we know, and not signed by its end. */
    private static final ChannelUpdate UPDATE = C.updates(ID, B, NOW);

    private final GossipRules rules = GossipRules.standard(Party.CHAIN, US.id());
    private final NetworkView view =
            NetworkView.of(rules, Graph.EMPTY.with(Channel.announced(US.announces(ID, A), Party.CAPACITY_SAT)));
    private final PeerSyncs syncs = new PeerSyncs(new GossipServices(US.signer(), rules,
            Features.of(Features.BASIC_MPP), () -> new AnnouncementFields("", 0, List.of()), chain, clock,
            TestNode.LIMITS,
            Runnable::run, new GraphView(), id -> id, () -> false), () -> view);
    private final GossipInbox inbox = new GossipInbox(TestNode.LIMITS.inboxBytes(), TestNode.LIMITS.allInboxesBytes());

    /** After a start the graph is empty, and nobody relays announcements of channels that are old. */
    @Test
    void aPeerWithAChannelTellsOfTheWholeNetwork() {
        assertThat(channelsLearnt(A, 40_000)).isEqualTo(40_000);
    }

    @Test
    void nobodyIsTakenForSilentWhoseAnswerHasCome() {
        assertThat(channelsLearnt(B, 2 * SyncState.BATCH)).isEqualTo(2 * SyncState.BATCH);
    }

    private int channelsLearnt(Party party, int channels) {
        flood();
        GossipPeer honest = lists(party, channels);
        answers(honest);
        int judged = 0;
        long tickAtMs = clock.millis();
        while (!(honest.sync instanceof SyncState.Idle) || !honest.received.isEmpty()) {
            GossipInbox.Received next = inbox.poll().orElseThrow();
            if (next.peer() != honest) {
                inbox.offer(next.peer(), UPDATE);
            } else if (next.message() instanceof ReplyShortChannelIdsEnd end) {
                assertThat(syncs.receive(honest, end, 0)).isEmpty();
                answers(honest);
            } else {
                judged++;
            }
            clock.advance(SIGNATURE);
            if (clock.millis() >= tickAtMs) {
                syncs.tick(List.of(honest));
                tickAtMs += TestNode.LIMITS.syncTimeout().dividedBy(2).toMillis();
            }
        }
        return judged / MESSAGES_OF_A_CHANNEL;
    }

    private void flood() {
        GossipPeer stranger = new GossipPeer(kit.system().ignoreRef(), C.id(), false, new EarlyChannels.Room());
        IntStream.range(0, STRANGERS).forEach(_ -> inbox.offer(stranger.name(), UPDATE));
    }

    private GossipPeer lists(Party party, int channels) {
        GossipPeer peer = new GossipPeer(kit.system().ignoreRef(), party.id(), true, new EarlyChannels.Room());
        syncs.blockHeight(TestChain.HEIGHT);
        syncs.connected(peer);
        for (int first = 0; first < channels; first += SyncState.BATCH) {
            ByteBuffer ids = ByteBuffer.allocate(1 + SyncState.BATCH * Long.BYTES).position(1);
            IntStream.range(first, first + SyncState.BATCH)
                    .forEach(index -> ids.putLong(ShortChannelId.of(1, index, 0).value()));
            assertThat(syncs.receive(peer, new ReplyChannelRange(Party.CHAIN, 0, TestChain.HEIGHT + 1,
                    first + SyncState.BATCH == channels, Bytes.wrap(ids.array()), TlvStream.EMPTY))).isEmpty();
        }
        return peer;
    }

    private void answers(GossipPeer peer) {
        if (syncs.expectsEnd(peer)) {
            IntStream.range(0, SyncState.BATCH * MESSAGES_OF_A_CHANNEL).forEach(_ -> inbox.offer(peer, UPDATE));
            inbox.offer(peer, new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY));
        }
    }
}
