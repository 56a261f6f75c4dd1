package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.protocol.crypto.PublicKey;

/** How the gossip actors of one node's members find each other. Those of other nodes have other keys. */
final class GossipMembers {
    private static final long PER_MILLISECOND = 1 << 20;

    private final ActorSystem<?> system;
    private final ActorRef<MemberMessage> self;
    private final long born;

    /** Registers this one, and has it told of the others from now on. */
    GossipMembers(ActorContext<GossipCommand> context, GossipServices services) {
        this.system = context.getSystem();
        this.self = context.getSelf().narrow();
        // Unique enough for an order; who is older matters only for who speaks for the node.
        this.born = services.clock().millis() * PER_MILLISECOND + ThreadLocalRandom.current().nextLong(PER_MILLISECOND);
        ServiceKey<MemberMessage> key = key(services.nodeId());
        ServiceKeys.register(system, key, self);
        system.receptionist().tell(Receptionist.subscribe(key, context.messageAdapter(
                Receptionist.Listing.class, listing -> listed(listing.getServiceInstances(key)))));
    }

    static ServiceKey<MemberMessage> key(PublicKey nodeId) {
        return ServiceKeys.named("gossip-" + nodeId.toHex());
    }

    private GossipInternal.Listed listed(Set<ActorRef<MemberMessage>> all) {
        Set<ActorRef<MemberMessage>> others = new HashSet<>(all);
        others.remove(self);
        return new GossipInternal.Listed(others);
    }

    ActorRef<MemberMessage> self() {
        return self;
    }

    /** See {@link MemberMessage.Position}. */
    long born() {
        return born;
    }

    /** Whether the cluster has other members: their gossip actors will be listed. */
    boolean areExpected() {
        if (!ServiceKeys.areShared(system)) {
            return false;
        }
        Cluster cluster = Cluster.get(system);
        for (Member member : cluster.state().getMembers()) {
            if (member.status() == MemberStatus.up() && !member.uniqueAddress().equals(
                    cluster.selfMember().uniqueAddress())) {
                return true;
            }
        }
        return false;
    }
}
