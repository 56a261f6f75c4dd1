package lnhub.actors.backup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.units.ChannelRef;

/** Channels that peers have returned and the database does not know, for this process's {@code channel.backup}. */
public final class ReturnedChannels {
    private static final long WRITTEN_WITHIN_SECONDS = 30;

    private final Map<CompletableFuture<Void>, List<ChannelRef>> awaited = new HashMap<>();
    private List<SavedChannel> channels = List.of();
    private Set<ChannelRef> onDisk = Set.of();

    /** Completes once the file has them; fails with a {@link TimeoutException} if that takes too long. */
    public synchronized CompletionStage<Void> add(List<SavedChannel> more) {
        channels = SavedChannel.latestOfEach(Stream.concat(channels.stream(), more.stream()));
        awaited.keySet().removeIf(CompletableFuture::isDone);
        List<ChannelRef> refs = more.stream().map(SavedChannel::ref).toList();
        if (onDisk.containsAll(refs)) {
            return CompletableFuture.completedStage(null);
        }
        CompletableFuture<Void> written = new CompletableFuture<>();
        awaited.put(written, refs);
        return written.orTimeout(WRITTEN_WITHIN_SECONDS, TimeUnit.SECONDS);
    }

    public synchronized List<SavedChannel> all() {
        return channels;
    }

    /** The file has exactly these channels now. */
    public synchronized void written(List<SavedChannel> inFile) {
        onDisk = inFile.stream().map(SavedChannel::ref).collect(Collectors.toSet());
        awaited.forEach((written, refs) -> {
            if (onDisk.containsAll(refs)) {
                written.completeAsync(() -> null);
            }
        });
    }
}
