package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What we have said of a public channel before a graph had it need not be published, nor be our last word. */
@Tag("ci")
class SaidBeforeTheGraphHadItTest extends GossipFixture {
    private static final RelayPolicy DEARER = new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000);
    private static final ShortChannelId OURS = ShortChannelId.of(TestChain.HEIGHT - 20, 8, 1);

    private final AtomicBoolean mayBeReplaced = new AtomicBoolean();
    private final GraphView ofNext = new GraphView();

    /** @param silent whether it is announced before its next host may speak */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsPublishedAfterAMove(boolean silent) {
        TestNode former = node(US);
        TestNode next = nextHost();
        former.has(OURS, A, true, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(ofNext.ownUpdate(OURS, US.id())).isPresent());
        kit.stop(former.gossip);
        passes(TestNode.LIMITS.syncTimeout()); // it waits for no member any more

        mayBeReplaced.set(silent);
        next.has(OURS, A, true, false, Party.POLICY, Optional.empty());
        RawPeer alice = peer(next, A);
        next.has(OURS, A, true, true, Party.POLICY, Optional.of(alice.connection()));
        next.announces(OURS, A);
        eventually(() -> assertThat(ofNext.graph().channel(OURS)).isPresent());
        mayBeReplaced.set(false);
        for (int minute = 0; minute < 10; minute++) {
            passes(TestNode.LIMITS.syncTimeout());
            alice.settled();
        }

        assertThat(published(ofNext)).as("our half of the channel").isPresent();
    }

    /** @param ahead by so many days, while the node starts */
    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void payersAreToldLaterTermsThoughTheClockWasAhead(int ahead) {
        clock.advance(Duration.ofDays(ahead));
        TestNode us = node(US);
        us.has(OURS, A, true, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(us.graph.ownUpdate(OURS, US.id())).isPresent());
        us.announces(OURS, A);
        eventually(() -> assertThat(published(us.graph)).isPresent());
        clock.advance(Duration.ofDays(-ahead));
        passes(TestNode.LIMITS.syncTimeout());

        us.has(OURS, A, true, true, DEARER, Optional.empty());
        eventually(() -> assertThat(published(us.graph).map(RelayPolicy::of)).contains(DEARER));

        assertThat(us.graph.ownUpdate(OURS, US.id()).map(RelayPolicy::of)).contains(DEARER);
    }

    /** @param lags whether the former host lacks a block, so that its graph is not taken over */
    @Tag("proof")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewHostEnablesWhatWasDisabledSince(boolean lags) {
        TestNode former = node(US);
        RawPeer carol = peer(former, C);
        tellsOfAb(carol);
        eventually(() -> assertKnown(former, ID));
        announcesAndDisables(former, carol);
        TestChain own = new TestChain();
        if (lags) {
            own.block();
        }
        TestNode next = new TestNode(kit, US, own, clock, TestNode.LIMITS, Runnable::run);
        RawPeer alice = peer(next, A);
        for (int round = 0; round < 60; round++) {
            passes(TestNode.LIMITS.retry());
            carol.settled();
            alice.settled();
        }

        former.gossip.tell(new GossipCommand.LocalChannelLeft(OURS));
        next.has(OURS, A, true, false, Party.POLICY, Optional.empty());
        next.has(OURS, A, true, true, Party.POLICY, Optional.of(alice.connection()));
        next.announces(OURS, A);

        eventually(() -> assertThat(published(former.graph).map(Direction::isDisabled)).contains(false));
    }

    private void announcesAndDisables(TestNode host, RawPeer anybody) {
        host.has(OURS, A, true, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(host.graph.ownUpdate(OURS, US.id())).isPresent());
        host.announces(OURS, A);
        host.has(OURS, A, true, false, Party.POLICY, Optional.empty());
        anybody.settled();
        passes(TestNode.LIMITS.disableDelay());
        eventually(() -> assertThat(published(host.graph).map(Direction::isDisabled)).contains(true));
    }

    private static Optional<ChannelUpdate> published(GraphView view) {
        int ours = US.id().compareTo(A.id()) < 0 ? 0 : 1;
        return view.graph().channel(OURS).flatMap(channel -> channel.direction(ours)).map(Direction::update);
    }

    private TestNode nextHost() {
        GossipServices services = new GossipServices(US.signer(), GossipRules.standard(Party.CHAIN, US.id()),
                Features.of(Features.BASIC_MPP), () -> new AnnouncementFields("", 0x010203, List.of()), chain, clock,
                TestNode.LIMITS, Runnable::run, ofNext, id -> id, mayBeReplaced::get);
        return new TestNode(kit, US, chain, clock, TestNode.LIMITS, Runnable::run, _ -> GossipActor.create(services));
    }
}
