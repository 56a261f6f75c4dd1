package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host signs a refresh, tells a third member, and dies before any graph has it. */
class RefreshOfADeadHostTest extends GossipFixture {
    private static final ChannelUpdate OLD = US.updates(ID, A, NOW - TestNode.LIMITS.refresh().toSeconds());
    private static final SharedGossip REFRESHED = new SharedGossip(TestChain.HEIGHT, List.of(), List.of(), List.of(
            new SharedGossip.Unannounced(ID, A.id(), Optional.of(US.updates(ID, A, NOW)), Optional.empty())),
            List.of());

    private final RawMember third = new RawMember(kit, US);
    private final TestNode next = node(US);

    /** @param late whether the next host hears of it only when the channel is in use again */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ourHalfOfTheChannelDoesNotGoStale(boolean late) {
        onChain(ID, US, A);
        ActorRef<MemberMessage> host = third.joins(1);
        tells(host, 1, RawMember.tells(TestChain.HEIGHT, new SharedGossip.Funded(US.announces(ID, A),
                Party.CAPACITY_SAT, Optional.of(US.funds(ID, A).outPoint()), List.of(OLD))));
        tells(host, 2, late ? RawMember.NOTHING : REFRESHED);
        next.has(ID, A, true, false, Party.POLICY, Optional.empty());
        RawPeer alice = peer(next, A);
        next.has(ID, A, true, true, Party.POLICY, Optional.of(alice.connection()));
        next.announces(ID, A);
        alice.settled();

        tells(host, 3, REFRESHED);
        for (int day = 0; day < 3; day++) {
            clock.advance(Duration.ofDays(1));
            passes(TestNode.LIMITS.syncTimeout());
            alice.settled();
        }

        ChannelUpdate published = next.graph().channel(ID).flatMap(channel -> channel.direction(Direction.of(OLD)))
                .orElseThrow().update();
        assertThat(clock.seconds() - published.timestamp()).as("its age").isLessThan(GossipRules.STALE_SECONDS);
    }

    private void tells(ActorRef<MemberMessage> host, long sequence, SharedGossip gossip) {
        host.tell(new MemberMessage.Accepted(third.ref(), sequence, sequence + 1, gossip));
        third.awaitsAsk(sequence + 1);
    }
}
