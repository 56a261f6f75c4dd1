package lnhub.actors.cluster;

import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import java.util.stream.StreamSupport;

/** Which process does the work that only one is to do. For a moment that may be none, or two. */
public final class OldestMember {

    private OldestMember() {
    }

    public static boolean isSelf(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        Member self = cluster.selfMember();
        return self.status() == MemberStatus.up()
                && StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                        .noneMatch(other -> other.status() == MemberStatus.up() && other.isOlderThan(self));
    }
}
