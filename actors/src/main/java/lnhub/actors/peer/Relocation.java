package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Command;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a peer's connection to the process that hosts its channels, so that their messages need not cross the cluster.
 * A load balancer cannot do that: the peer's identity is encrypted in the handshake.
 *
 * <ol>
 * <li>A connection that arrives on another process is held, so no {@code channel_reestablish} is sent over it.
 * <li>The host probes the peer's addresses, and looks at the deadlines of its HTLCs.
 * <li>If an address answers and no deadline is near, it closes the held connection and dials. The order matters: lnd
 * refuses a second connection while its own stands.
 * </ol>
 *
 * If a check fails the held connection is used. If the dial fails, so is the peer's next one, wherever it arrives.
 */
final class Relocation {
    static final Duration CHECK_WITHIN = Duration.ofSeconds(2);
    static final Duration DIAL_FOR = Duration.ofSeconds(3);
    /** lnd waits longer before it redials after each short connection, so failures must be rare. */
    static final Duration PAUSE_AFTER_FAILURE = Duration.ofHours(1);
    /** Between any two attempts. It bounds the probes that a peer can cause by reconnecting. */
    static final Duration LEAST_PAUSE = Duration.ofMinutes(1);
    /** The peer must have noticed the close, or it refuses the dial. */
    private static final Duration DIAL_EVERY = Duration.ofMillis(100);
    private static final String TIMER = "relocation";
    private static final Logger LOG = LoggerFactory.getLogger(Relocation.class);

    private sealed interface Stage {
        record Idle() implements Stage {
        }

        /** @param reachable the first address that answers */
        record Checking(PeerCommand.Connected held, CompletableFuture<Optional<PeerCommand.Address>> reachable,
                CompletableFuture<Boolean> hasTime) implements Stage {
        }

        record Dialling(PeerCommand.Address address, Instant until,
                Optional<CompletableFuture<PeerConnection>> attempt) implements Stage {
        }
    }

    private final PublicKey nodeId;
    private final PeerServices services;
    private final Entities entities;
    private final ActorRef<PeerCommand> self;
    private final TimerScheduler<PeerCommand> timers;
    private Stage stage = new Stage.Idle();
    /** The connection that is held, or was closed while it was held. */
    private Optional<ActorRef<ConnectionCommand>> withheld = Optional.empty();
    /** Whether we have closed the peer's latest connection in order to dial. */
    private boolean sentAway;
    private Instant pausedUntil = Instant.MIN;

    Relocation(PublicKey nodeId, PeerServices services, Entities entities, ActorRef<PeerCommand> self,
            TimerScheduler<PeerCommand> timers) {
        this.nodeId = nodeId;
        this.services = services;
        this.entities = entities;
        this.self = self;
        this.timers = timers;
    }

    /** A connection repeats {@code Connected} until it is answered. */
    boolean withholds(ActorRef<ConnectionCommand> connection) {
        return withheld.equals(Optional.of(connection));
    }

    /**
     * A new connection has arrived, which ends any relocation under way.
     *
     * @param addresses where the peer may listen
     * @return whether the connection is held; else the caller uses it
     */
    boolean holds(PeerCommand.Connected arrived, Set<ChannelRef> channels,
            Supplier<List<PeerCommand.Address>> addresses) {
        if (stage instanceof Stage.Checking former) {
            former.held().connection().tell(new ConnectionCommand.Close("replaced by a new connection"));
        }
        stage = new Stage.Idle();
        boolean elsewhere = arrived.connection().path().address().hasGlobalScope();
        if (sentAway) {
            sentAway = false;
            pause(elsewhere ? PAUSE_AFTER_FAILURE : LEAST_PAUSE);
            return false;
        }
        if (!elsewhere || channels.isEmpty() || services.clock().instant().isBefore(pausedUntil)) {
            return false;
        }
        // Its channels have been down for seconds already, and a move can take as long again.
        if (services.failingOver().getAsBoolean()) {
            return false;
        }
        // A dial through Tor takes longer than the peer should be kept waiting.
        List<PeerCommand.Address> direct = addresses.get().stream()
                .filter(address -> services.transport().route(address.host()) == Transport.Route.DIRECT).toList();
        if (direct.isEmpty()) {
            return false;
        }
        pause(LEAST_PAUSE);
        Stage.Checking checking = new Stage.Checking(arrived, probe(direct), haveTime(channels));
        checking.reachable().thenRun(this::wake);
        checking.hasTime().thenRun(this::wake);
        stage = checking;
        withheld = Optional.of(arrived.connection());
        return true;
    }

    private CompletableFuture<Optional<PeerCommand.Address>> probe(List<PeerCommand.Address> addresses) {
        CompletableFuture<Optional<PeerCommand.Address>> first = new CompletableFuture<>();
        CompletableFuture.allOf(addresses.stream()
                .map(address -> services.transport().probe(nodeId, address.host(), address.port())
                        .thenRun(() -> first.complete(Optional.of(address))).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)).whenComplete((_, _) -> first.complete(Optional.empty()));
        return first.completeOnTimeout(Optional.empty(), CHECK_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** After a failover the channels may not be loaded yet. An order, unlike a query, has them loaded at once. */
    private CompletableFuture<Boolean> haveTime(Set<ChannelRef> channels) {
        ChannelCommand.Tell harmless = new ChannelCommand.Tell(new Command.PayDebts());
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (ChannelRef ref : channels) {
            CompletionStage<Boolean> one = entities.channel(ref)
                    .<ChannelCommand.Snapshot>ask(replyTo -> new ChannelCommand.Order(harmless, replyTo), CHECK_WITHIN)
                    .thenApply(snapshot -> !services.nearDeadline().test(snapshot.state()));
            all = all.thenCombine(one.exceptionally(_ -> false), Boolean::logicalAnd);
        }
        return all;
    }

    private void wake() {
        self.tell(new PeerCommand.Relocate());
    }

    /** A check has ended, or it is time to dial. @return the held connection, if it is to be used after all */
    Optional<PeerCommand.Connected> advance() {
        switch (stage) {
            case Stage.Checking checking -> {
                return decide(checking);
            }
            case Stage.Dialling dialling -> dial(dialling);
            case Stage.Idle _ -> { }
        }
        return Optional.empty();
    }

    private Optional<PeerCommand.Connected> decide(Stage.Checking checking) {
        boolean unreachable = checking.reachable().isDone() && checking.reachable().join().isEmpty();
        if (unreachable || !checking.hasTime().getNow(true)) {
            if (unreachable) {
                pause(PAUSE_AFTER_FAILURE);
            }
            stage = new Stage.Idle();
            withheld = Optional.empty();
            return Optional.of(checking.held());
        }
        if (checking.reachable().isDone() && checking.hasTime().isDone()) {
            PeerCommand.Address address = checking.reachable().join().orElseThrow();
            LOG.debug("peer {} has connected to another process: dialling it at {}", nodeId, address);
            checking.held().connection().tell(new ConnectionCommand.Close("the host of its channels dials it"));
            sentAway = true;
            stage = new Stage.Dialling(address, services.clock().instant().plus(DIAL_FOR), Optional.empty());
            timers.startSingleTimer(TIMER, new PeerCommand.Relocate(), DIAL_EVERY);
        }
        return Optional.empty();
    }

    /** lnd refuses by closing after the handshake, so an attempt counts for as long as its connection is open. */
    private void dial(Stage.Dialling dialling) {
        if (timers.isTimerActive(TIMER)) {
            return;
        }
        if (!services.clock().instant().isBefore(dialling.until())) {
            stage = new Stage.Idle();
            return;
        }
        boolean underWay = dialling.attempt().filter(attempt -> !attempt.isDone()
                || !attempt.isCompletedExceptionally() && attempt.join().isOpen()).isPresent();
        if (!underWay) {
            PeerCommand.Address address = dialling.address();
            stage = new Stage.Dialling(address, dialling.until(), Optional.of(
                    services.transport().dialAgain(nodeId, address.host(), address.port()).toCompletableFuture()));
        }
        timers.startSingleTimer(TIMER, new PeerCommand.Relocate(), DIAL_EVERY);
    }

    private void pause(Duration duration) {
        pausedUntil = services.clock().instant().plus(duration);
    }
}
