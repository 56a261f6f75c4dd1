package lnhub.actors.rpc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.BriefFailure;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.rpc.Interceptor.HtlcKey;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The preimages that a program has given lately. One may be lost with the process that hosted its channel, or with a
 * failed write. That channel may never ask for it: its time to wait is over, or it has lost data. And when the stream
 * has ended nobody hears it ask. So they are told again for as long as channels wait for a program, and as long once
 * more after the stream's end. One that has its preimage does nothing.
 */
final class LastPreimages {
    private static final Logger LOG = LoggerFactory.getLogger(LastPreimages.class);
    /** It doubles each time: most channels are back within seconds. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private final ApiServices services;
    private final Deque<Given> given = new ArrayDeque<>();

    private record Given(HtlcKey place, Optional<ChannelRef> channel, Bytes32 preimage, long atNanos) {
    }

    LastPreimages(ApiServices services) {
        this.services = services;
    }

    /** @param channel empty where this process does not know it: it has no host now, or closes in another one */
    synchronized void given(HtlcKey place, Optional<ChannelRef> channel, Bytes32 preimage) {
        if (given.isEmpty()) {
            services.after(LONGEST_PAUSE, this::remind);
        }
        given.add(new Given(place, channel, preimage, System.nanoTime()));
        if (given.size() > Interceptor.MOST) {
            given.remove();
        }
    }

    private synchronized void remind() {
        recent().forEach(some -> withChannels(some).thenAccept(this::tell));
        if (!given.isEmpty() && !services.system().whenTerminated().isCompleted()) {
            services.after(LONGEST_PAUSE, this::remind);
        }
    }

    /** The stream has ended. */
    synchronized void repeat() {
        recent().forEach(some -> repeat(some, FIRST_PAUSE, HoldingRelay.BACK_WITHIN));
        given.clear();
    }

    /** Forgets the others. Those that need no database are apart, so that they do not wait for it. */
    private Collection<List<Given>> recent() {
        long now = System.nanoTime();
        given.removeIf(each -> now - each.atNanos() >= HoldingRelay.BACK_WITHIN.toNanos());
        return given.stream().collect(Collectors.partitioningBy(each -> each.channel().isPresent())).values();
    }

    private void tell(List<Given> all) {
        all.forEach(each -> each.channel().ifPresent(channel -> services.tell(channel,
                new Command.EndHeld(each.place().htlcId(), new Settlement.Fulfilled(each.preimage())))));
    }

    private void repeat(List<Given> all, Duration pause, Duration left) {
        if (all.isEmpty() || !left.isPositive() || services.system().whenTerminated().isCompleted()) {
            return;
        }
        services.after(pause, () -> withChannels(all).thenAccept(found -> {
            tell(found);
            Duration twice = pause.multipliedBy(2);
            repeat(found, twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE, left.minus(pause));
        }));
    }

    /** The same while the database is away; without those that name no channel of ours once it has answered. */
    private CompletionStage<List<Given>> withChannels(List<Given> all) {
        if (all.stream().allMatch(each -> each.channel().isPresent())) {
            return CompletableFuture.completedFuture(all);
        }
        return services.tables().ask(() -> lookUp(all)).exceptionally(failed -> {
            LOG.warn("the channels for a program's last preimages are not known yet: {}", new BriefFailure(failed));
            return all;
        });
    }

    private List<Given> lookUp(List<Given> all) throws SQLException {
        Map<Optional<ShortChannelId>, List<ChannelDirectory.Listing>> rows =
                DirectoryLog.open(services.tables().directory()).stream()
                        .collect(Collectors.groupingBy(ChannelDirectory.Listing::shortChannelId));
        return all.stream().flatMap(each -> rows.getOrDefault(Optional.of(each.place().channel()), List.of()).stream()
                .map(row -> new Given(each.place(), Optional.of(new ChannelRef(Bytes32.fromHex(row.entityId()))),
                        each.preimage(), each.atNanos()))).toList();
    }
}
