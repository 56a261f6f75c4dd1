package lnhub.actors.books;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.Questions;
import lnhub.actors.Reconciler;
import lnhub.actors.cluster.OldestMember;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** The oldest process keeps the books up to date, enters opening balances, and deletes old forwards. */
public final class BookUpkeep {
    private static final Duration PAUSE = Duration.ofMinutes(1);
    /** A call waits for no longer than one step of this work. */
    private static final Duration STEP = Duration.ofMillis(500);

    private final ApiServices services;
    private final Bookkeeper keeper;
    private final BookCalls calls;
    private final Questions blocking;
    private final Optional<Duration> keepForwards;
    private final KnownAliases aliases;

    /** @param keepForwards empty: for ever */
    public BookUpkeep(ApiServices services, Bookkeeper keeper, BookCalls calls, Questions blocking,
            Optional<Duration> keepForwards) {
        this.services = services;
        this.keeper = keeper;
        this.calls = calls;
        this.blocking = blocking;
        this.keepForwards = keepForwards;
        this.aliases = new KnownAliases(services::graph, services.tables().books().peers());
    }

    public void start() {
        services.channels().all().stateChanges().listen(this::keepAliasAtClose);
        Reconciler.every(services.system(), PAUSE, "keep the books", () ->
                OldestMember.isSelf(services.system()) ? run() : CompletableFuture.completedFuture(null));
    }

    /** The next round may be too late, where blocks come fast. If this write fails, that round tries again. */
    private void keepAliasAtClose(ChannelStateChanges.Change change) {
        if (change.before().orElse(null) instanceof Normal open && !(change.after() instanceof Normal)) {
            Map<PublicKey, Bytes32> alias = aliases.announced(List.of(open.funded().params().remoteNodeId()));
            blocking.ask(() -> {
                aliases.table().put(alias);
                return null;
            });
        }
    }

    /** One round. */
    public CompletionStage<Void> run() {
        return blocking.ask(() -> aliases.update(services.channels().all().all().stream()
                        .map(channel -> channel.params().remoteNodeId()).toList()))
                .thenCompose(_ -> untilDone(() -> keeper.catchUp(STEP))).thenCompose(_ -> deleteOldForwards())
                .thenCompose(_ -> blocking.ask(services.tables().books().backlog()::unopened))
                .thenCompose(unopened -> unopened.isEmpty() ? CompletableFuture.completedFuture(null)
                        : calls.check().thenRun(() -> { }));
    }

    /** Not before the channels are loaded: after a long stop they may have old forwards still to store. */
    private CompletionStage<Void> deleteOldForwards() {
        return !services.channels().awake().getAsBoolean() ? CompletableFuture.completedFuture(null)
                : untilDone(() -> {
                    if (keepForwards.isPresent()) {
                        long fromMs = keeper.now().ms() - keepForwards.get().toMillis();
                        services.tables().books().retention().keepFrom(fromMs);
                    }
                    return keeper.deleteOldForwards(STEP);
                });
    }

    private CompletionStage<Void> untilDone(Questions.Question<Boolean> step) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        repeat(step, done);
        return done;
    }

    /** No stage refers to the one before, as there may be thousands. */
    private void repeat(Questions.Question<Boolean> step, CompletableFuture<Void> done) {
        blocking.ask(step).whenComplete((finished, failure) -> {
            if (failure != null) {
                done.completeExceptionally(failure);
            } else if (finished) {
                done.complete(null);
            } else {
                repeat(step, done);
            }
        });
    }
}
