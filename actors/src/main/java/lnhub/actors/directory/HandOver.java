package lnhub.actors.directory;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.Connections;
import lnhub.protocol.units.ChannelRef;

/**
 * What a process that stops takes from peers: the channels that it hosts, and those whose peers are connected to it. It
 * is over when each of them was lost and can be used again, in other members. Until then this process is a member too:
 * when the oldest one leaves, nobody is told for a second where a channel lives.
 */
public final class HandOver {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);
    /** Some peers come back late, or not at all. */
    private static final Duration AT_MOST = Duration.ofSeconds(4);
    /**
     * Where a shard lives is written to all members but those that are known to leave. An answer that never comes is
     * waited for ten seconds ({@code updating-state-timeout}), in which no shard of that kind is placed.
     */
    private static final Duration ANSWERS_ON = Duration.ofMillis(500);

    private final NodeChannels channels;
    private final Set<ChannelRef> taken;
    private final Set<ChannelRef> lost = new HashSet<>();

    /** Before anything is taken. */
    HandOver(NodeChannels channels, Connections connections) {
        this.channels = channels;
        Stream<ChannelRef> hosted = channels.seen().stream().map(NodeChannels.Seen::ref);
        Stream<ChannelRef> connected = connections.after(0).flatMap(open ->
                channels.with(open.connection().nodeId()).stream()).map(channel -> channel.ref());
        this.taken = Stream.concat(hosted, connected).filter(this::isUsable)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** To be called before this process stops: until it is over, or for some seconds, it does not leave the others. */
    public static void begin(ActorSystem<?> system, NodeChannels channels, Connections connections) {
        CompletionStage<Done> over = begin(system, channels, connections, AT_MOST);
        CoordinatedShutdown.get(system).addTask("peers-are-back", "channels", () -> over);
        CoordinatedShutdown.get(system).addTask("others-have-heard", "shards", () -> new CompletableFuture<Done>()
                .completeOnTimeout(Done.getInstance(), isAlone(system) ? 0 : ANSWERS_ON.toMillis(),
                        TimeUnit.MILLISECONDS));
        if (Cluster.get(system).state().members().size() > 1) {
            endWithTheOthers(system);
        }
    }

    /** When all stop at once nobody takes the singletons. The oldest would wait ten seconds for that, unless down. */
    private static void endWithTheOthers(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        system.scheduler().scheduleWithFixedDelay(ANSWERS_ON, ANSWERS_ON, () -> {
            if (!cluster.isTerminated() && cluster.selfMember().status() == MemberStatus.exiting() && isAlone(system)) {
                cluster.manager().tell(new Down(cluster.selfMember().address()));
            }
        }, system.executionContext());
    }

    /** Completes when it is over, when there are no others, or after that time. */
    static CompletionStage<Done> begin(ActorSystem<?> system, NodeChannels channels, Connections connections,
            Duration atMost) {
        HandOver all = new HandOver(channels, connections);
        CompletableFuture<Done> over = new CompletableFuture<Done>()
                .completeOnTimeout(Done.getInstance(), atMost.toMillis(), TimeUnit.MILLISECONDS);
        Cancellable looking = system.scheduler().scheduleWithFixedDelay(Duration.ZERO, LOOK_AGAIN, () -> {
            if (all.isOver() || isAlone(system)) {
                over.complete(Done.getInstance());
            }
        }, system.executionContext());
        return over.whenComplete((done, none) -> looking.cancel());
    }

    private static boolean isAlone(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false).noneMatch(member ->
                member.status() == MemberStatus.up() && !member.equals(cluster.selfMember()));
    }

    /** To be asked again and again: one that nobody has seen being lost is not back yet. */
    boolean isOver() {
        taken.stream().filter(ref -> !isUsable(ref)).forEach(lost::add);
        taken.removeIf(ref -> lost.contains(ref) && isUsable(ref));
        return taken.isEmpty();
    }

    private boolean isUsable(ChannelRef ref) {
        return channels.get(ref).filter(channel -> channel.usable()).isPresent();
    }
}
