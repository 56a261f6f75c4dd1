package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.GossipRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A private channel's terms change while its peer is away. It moves, and she is back before its host may speak. */
@Tag("ci")
class TermsAfterASilentMoveTest extends GossipFixture {
    private static final RelayPolicy DEARER = new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000);
    private static final int MINUTES = 10;

    private final AtomicBoolean mayBeReplaced = new AtomicBoolean();
    private final GraphView ofNext = new GraphView();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePeerHearsThem(boolean silent) {
        TestNode former = node(US);
        TestNode next = nextHost();
        former.has(ID, A, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(ofNext.ownUpdate(ID, US.id())).isPresent());
        former.has(ID, A, false, false, DEARER, Optional.empty());
        eventually(() -> assertThat(ofNext.ownUpdate(ID, US.id()).map(RelayPolicy::of)).contains(DEARER));
        former.gossip.tell(new GossipCommand.LocalChannelLeft(ID));
        passes(TestNode.LIMITS.syncTimeout()); // it waits for no member any more

        mayBeReplaced.set(silent);
        next.has(ID, A, false, false, DEARER, Optional.empty());
        RawPeer alice = peer(next, A);
        next.has(ID, A, false, true, DEARER, Optional.of(alice.connection()));
        List<ChannelUpdate> heard = new ArrayList<>(updates(alice.settled()));
        mayBeReplaced.set(false);
        for (int minute = 0; minute < MINUTES; minute++) {
            passes(TestNode.LIMITS.syncTimeout());
            heard.addAll(updates(alice.settled()));
        }

        assertThat(heard.stream().map(RelayPolicy::of).toList()).as("for her invoices").contains(DEARER);
    }

    private TestNode nextHost() {
        GossipServices services = new GossipServices(US.signer(), GossipRules.standard(Party.CHAIN, US.id()),
                Features.of(Features.BASIC_MPP), () -> new AnnouncementFields("", 0x010203, List.of()), chain, clock,
                TestNode.LIMITS, Runnable::run, ofNext, id -> id, mayBeReplaced::get);
        return new TestNode(kit, US, chain, clock, TestNode.LIMITS, Runnable::run, _ -> GossipActor.create(services));
    }
}
