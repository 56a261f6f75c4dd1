package lnhub.actors.funding;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import lnhub.actors.Reconciler;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Live;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/**
 * Tells of one channel's states and of its end, whichever process hosts it. Changes in this process are told as they
 * happen; a channel that lives elsewhere, or moves, is polled.
 */
public final class ChannelFollower {
    public static final Duration POLL_EVERY = Duration.ofSeconds(1);
    /** So many polls in a row may fail. */
    private static final int FAILURES = 30;

    public sealed interface Update {
    }

    /** The same state may be told again. */
    record State(ChannelState state) implements Update {
    }

    /** Its end is stored. */
    record Ended(ChannelClosings.Closing closing) implements Update {
    }

    /** No process has answered for so long that the client must be told. */
    public record Lost(Refused why) implements Update {
    }

    private final ApiServices services;
    private final OutPoint funding;
    private final Consumer<Update> listener;
    private final List<Runnable> stops;
    /** Known once the channel was seen: peers may name its funding output for channels of their own. */
    private volatile Optional<ChannelRef> ref;
    private volatile int failures;

    /**
     * @param ref empty for a channel that this node has just funded
     * @param listener called on any thread, not to block
     */
    public ChannelFollower(ApiServices services, OutPoint funding, Optional<ChannelRef> ref,
            Consumer<Update> listener) {
        this.services = services;
        this.funding = funding;
        this.ref = ref;
        this.listener = listener;
        this.stops = List.of(services.channels().all().stateChanges().listen(this::changed),
                services.channels().closingListeners().listen(this::ended),
                Reconciler.every(services.system(), POLL_EVERY, "follow a channel", this::poll)::stop);
    }

    void stop() {
        stops.forEach(Runnable::run);
    }

    private void changed(ChannelStateChanges.Change change) {
        if (ref.map(change.ref()::equals).orElseGet(() -> isFundedByUs(change.after())
                || change.before().filter(this::isFundedByUs).isPresent())) {
            seen(change.ref(), change.after());
        }
    }

    private boolean isFundedByUs(ChannelState state) {
        return switch (state) {
            case Live live -> live.funded().params().funder() && live.funded().funding().outPoint().equals(funding);
            case Closed closed -> closed.params().funder() && closed.funding().outPoint().equals(funding);
            default -> false;
        };
    }

    private void seen(ChannelRef channel, ChannelState state) {
        ref = Optional.of(channel);
        listener.accept(new State(state));
    }

    private void ended(ChannelClosings.Closing closing) {
        if (ref.filter(known -> known.toHex().equals(closing.entityId())).isPresent()) {
            listener.accept(new Ended(closing));
        }
    }

    private CompletionStage<Void> poll() {
        Optional<ShownChannel> here = services.channels().members().here(funding);
        if (here.isPresent()) {
            ref = here.map(ShownChannel::ref);
            return CompletableFuture.completedFuture(null);
        }
        return services.channels().members().find(funding).thenCompose(shown -> {
            shown.ifPresent(channel -> seen(channel.ref(), channel.state()));
            return shown.isPresent() ? CompletableFuture.completedFuture(null) : pollEnd();
        }).whenComplete((_, failure) -> polled(failure));
    }

    /** What has ended is in a table that all processes share. */
    private CompletionStage<Void> pollEnd() {
        ChannelClosings closings = services.tables().closings();
        Optional<ChannelRef> known = ref;
        return services.tables()
                .ask(() -> known.isPresent() ? closings.get(known.get().toHex()) : closings.get(funding))
                .thenAccept(row -> row.filter(ChannelClosings.Closing::ended).map(Ended::new).ifPresent(listener));
    }

    private void polled(Throwable failure) {
        failures = failure == null ? 0 : failures + 1;
        if (failures >= FAILURES) {
            // Clients repeat by themselves what is unavailable, and would open a second channel.
            listener.accept(new Lost(new Refused(Refused.Code.DEADLINE_EXCEEDED, "what has begun goes on, but cannot be"
                    + " followed: " + StageFailure.cause(failure).getMessage())));
        }
    }
}
