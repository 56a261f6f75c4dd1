package lnhub.actors.api;

import akka.actor.typed.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import lnhub.actors.BriefFailure;
import lnhub.actors.PluginApi.Place;
import lnhub.actors.forward.HoldingRelay;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The preimages that a program has given shortly before its stream ends. One may be lost with the process that hosted
 * its channel, or with a failed write, and nobody hears that channel ask any more. So they are told again for as long
 * as channels wait for the program. One that has its preimage does nothing.
 */
final class LastPreimages {
    private static final Logger LOG = LoggerFactory.getLogger(LastPreimages.class);
    /** It doubles each time: most channels are back within seconds. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private final ActorSystem<?> system;
    private final Tables tables;
    private final BiConsumer<ChannelRef, Command> tell;
    private final Deque<Given> given = new ArrayDeque<>();

    private record Given(Place place, Optional<ChannelRef> channel, Bytes32 preimage, long atNanos) {
    }

    LastPreimages(ActorSystem<?> system, Tables tables, BiConsumer<ChannelRef, Command> tell) {
        this.system = system;
        this.tables = tables;
        this.tell = tell;
    }

    /** @param channel empty where this process does not know it: it has no host now, or closes in another one */
    synchronized void given(Place place, Optional<ChannelRef> channel, Bytes32 preimage) {
        given.add(new Given(place, channel, preimage, System.nanoTime()));
        if (given.size() > ForwardDecider.MOST) {
            given.remove();
        }
    }

    /** The stream has ended. */
    synchronized void repeat() {
        long now = System.nanoTime();
        Map<Boolean, List<Given>> known = given.stream()
                .filter(each -> now - each.atNanos() < HoldingRelay.BACK_WITHIN.toNanos())
                .collect(Collectors.partitioningBy(each -> each.channel().isPresent()));
        given.clear();
        // Apart, so that those that need no database do not wait for it.
        known.values().forEach(some -> repeat(some, FIRST_PAUSE, HoldingRelay.BACK_WITHIN));
    }

    private void repeat(List<Given> all, Duration pause, Duration left) {
        if (all.isEmpty() || !left.isPositive() || system.whenTerminated().isCompleted()) {
            return;
        }
        system.scheduler().scheduleOnce(pause, () -> withChannels(all).thenAccept(found -> {
            found.forEach(each -> each.channel().ifPresent(channel -> tell.accept(channel,
                    new Command.EndHeld(each.place().htlcId(), new Settlement.Fulfilled(each.preimage())))));
            Duration twice = pause.multipliedBy(2);
            repeat(found, twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE, left.minus(pause));
        }), system.executionContext());
    }

    /** The same while the database is away; without those that name no channel of ours once it has answered. */
    private CompletionStage<List<Given>> withChannels(List<Given> all) {
        if (all.stream().allMatch(each -> each.channel().isPresent())) {
            return CompletableFuture.completedFuture(all);
        }
        return tables.ask(() -> lookUp(all)).exceptionally(failed -> {
            LOG.warn("the channels for a program's last preimages are not known yet: {}", new BriefFailure(failed));
            return all;
        });
    }

    private List<Given> lookUp(List<Given> all) throws SQLException {
        Map<Optional<ShortChannelId>, List<ChannelDirectory.Listing>> rows = DirectoryLog.open(tables.directory())
                .stream().collect(Collectors.groupingBy(ChannelDirectory.Listing::shortChannelId));
        return all.stream().flatMap(each -> rows.getOrDefault(Optional.of(each.place().channel()), List.of()).stream()
                .map(row -> new Given(each.place(), Optional.of(new ChannelRef(Bytes32.fromHex(row.entityId()))),
                        each.preimage(), each.atNanos()))).toList();
    }
}
