package lnhub.actors.services;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.wakeup.MissingChannels;
import lnhub.persistence.tables.ChannelDirectory;

/**
 * All channels of the node that have not ended, or none. After a start, or where they move to, they wake up one by one:
 * a list without the others would look complete, and tools take for closed what is not in it.
 *
 * @param awake whether the directory need not be asked
 */
public record AwakeChannels(ApiServices services, BooleanSupplier awake) {
    /** Until the second look; each time it is waited twice as long as before. */
    private static final long PAUSE_MS = 250;
    private static final int LOOKS_AGAIN = 4;

    public AwakeChannels(ApiServices services) {
        this(services, services.channels().awake());
    }

    /** For what cannot be undone: a process knows only of its own channels whether they are awake. */
    public static CompletionStage<List<ShownChannel>> inEveryProcess(ApiServices services) {
        return new AwakeChannels(services, () -> false).now();
    }

    /** Fails with UNAVAILABLE while some of them still wake up. */
    public CompletionStage<List<ShownChannel>> now() {
        return look(0, 0);
    }

    /** The same, after some seconds: that is enough for a few hundred. */
    public CompletionStage<List<ShownChannel>> soon() {
        return look(LOOKS_AGAIN, PAUSE_MS);
    }

    /** Before the wallet spends: it keeps its reserve for fees only for the channels that have shown themselves. */
    public CompletionStage<?> counted() {
        return awake.getAsBoolean() ? CompletableFuture.completedFuture(null) : soon();
    }

    private CompletionStage<List<ShownChannel>> look(int again, long pauseMs) {
        return services.channels().members().channels().thenCompose(shown -> asleep(shown).thenCompose(asleep -> {
            if (asleep == 0) {
                return CompletableFuture.completedFuture(shown);
            }
            if (again == 0) {
                return CompletableFuture.failedFuture(Refusals.unavailable(asleep
                        + " channels are still waking up: ask again in a moment"));
            }
            return CompletableFuture.runAsync(() -> { }, CompletableFuture.delayedExecutor(pauseMs,
                    TimeUnit.MILLISECONDS)).thenCompose(later -> look(again - 1, 2 * pauseMs));
        }));
    }

    private CompletionStage<Long> asleep(List<ShownChannel> shown) {
        if (awake.getAsBoolean()) {
            return CompletableFuture.completedFuture(0L);
        }
        Set<String> there = shown.stream().map(channel -> channel.ref().toHex()).collect(Collectors.toSet());
        ChannelDirectory directory = services.tables().directory();
        // The journal first: what gets its row meanwhile is then in one of the two.
        return services.tables().ask(() -> Stream.concat(MissingChannels.latelyUnlisted(directory).stream(),
                DirectoryLog.open(directory).stream().map(ChannelDirectory.Listing::entityId))
                .filter(id -> !there.contains(id)).distinct().count());
    }
}
