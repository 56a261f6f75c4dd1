package lnhub.actors.backup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;

/** Which candidates of splices this process's {@code channel.backup} has, for channels that wait to sign one. */
public final class SavedSplices {
    private static final long WRITTEN_WITHIN_SECONDS = 30;

    private final Map<OutPoint, CompletableFuture<Void>> awaited = new HashMap<>();
    private Set<OutPoint> onDisk = Set.of();

    /** Completes once the file has this output; fails with a {@link TimeoutException} if that takes too long. */
    public synchronized CompletionStage<Void> await(OutPoint candidate) {
        awaited.values().removeIf(CompletableFuture::isDone);
        return onDisk.contains(candidate) ? CompletableFuture.completedStage(null) : awaited.computeIfAbsent(candidate,
                _ -> new CompletableFuture<Void>().orTimeout(WRITTEN_WITHIN_SECONDS, TimeUnit.SECONDS));
    }

    /** The file has exactly these channels now. */
    public void written(List<SavedChannel> channels) {
        List<CompletableFuture<Void>> due;
        synchronized (this) {
            onDisk = channels.stream().flatMap(channel -> channel.candidates().stream()).map(FundingOutput::outPoint)
                    .collect(Collectors.toSet());
            due = onDisk.stream().map(awaited::remove).filter(Objects::nonNull).toList();
        }
        due.forEach(waiting -> waiting.complete(null));
    }
}
