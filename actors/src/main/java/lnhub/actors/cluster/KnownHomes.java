package lnhub.actors.cluster;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import lnhub.protocol.units.ChannelRef;

/**
 * Finds out where a shard has gone before a payment needs it. Sharding forgets that at each move, and asks its
 * coordinator with the next message: where that has just died, two channels that have nothing to do with it would not
 * reach each other until there is a new one. For all threads.
 */
public final class KnownHomes {
    /** The channels of a shard arrive one after the other: one word serves for all. */
    private static final Duration GATHERED = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final Consumer<ChannelRef> tell;
    private final int shards;
    private final Map<Integer, ChannelRef> unasked = new ConcurrentHashMap<>();

    /** @param tell says something to a channel, by way of sharding, that does no harm */
    public KnownHomes(ActorSystem<?> system, Consumer<ChannelRef> tell) {
        this.system = system;
        this.tell = tell;
        this.shards = system.settings().config().getInt("akka.cluster.sharding.number-of-shards");
    }

    /** Another process hosts this channel, and has not before. */
    public void arrived(ChannelRef ref) {
        int shard = ref.peerMark() % shards;
        if (unasked.put(shard, ref) == null) {
            system.scheduler().scheduleOnce(GATHERED, () -> tell.accept(unasked.remove(shard)),
                    system.executionContext());
        }
    }
}
