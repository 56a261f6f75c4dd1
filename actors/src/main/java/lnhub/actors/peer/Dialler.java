package lnhub.actors.peer;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.PublicKey;

/**
 * Reaches one peer: when the operator wants it, and again and again while there are channels with it, where it was
 * reached last and where it says that it can be. A peer may have forgotten us, as LDK does once our last channel with
 * it is closing: then it never dials. A permanent peer is dialled as if it had a channel.
 */
final class Dialler {
    /** After that the next address has its turn; an answer that comes later is welcome all the same. */
    private static final Duration ANSWER_WITHIN = Duration.ofMillis(1_500);
    /** The same through Tor. Two dials that both succeed end the first connection, and its HTLCs wait. */
    private static final Duration ANSWER_BY_PROXY_WITHIN = Duration.ofSeconds(15);
    /** How often it is looked whether a connection over which init is awaited is still there. */
    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
    /** Whoever ends a connection wants it to be gone for a moment; but channels earn nothing meanwhile. */
    static final Duration AFTER_DISCONNECT = Duration.ofMinutes(1);
    private static final String TIMER = "reconnect";
    /** Of those that a peer announces, which may belong to anybody. */
    private static final int MAX_ADDRESSES = PeerCommand.Located.MOST;

    private final PublicKey nodeId;
    private final PeerServices services;
    private final ActorContext<PeerCommand> context;
    private final TimerScheduler<PeerCommand> timers;
    /** Operators who wait for the connection. */
    private final List<PeerCommand.Connect> waiting = new ArrayList<>();
    private final Pauses pauses;
    /** Dialled, and neither reached nor refused yet. */
    private final List<PeerCommand.Address> underWay = new ArrayList<>();
    /** That of them whose answer comes before anything else is tried. */
    private Optional<PeerCommand.Address> awaited = Optional.empty();
    /** Who has answered, but has not said init. */
    private Optional<PeerCommand.Dialled> answered = Optional.empty();
    /** How many addresses were tried since the last connection. */
    private int tried;
    /** Whether there are some left to try before the next pause. */
    private boolean othersLeft;
    /** Whether an HTLC waited for the peer at the last attempt: its channel is closed on chain if that comes late. */
    private boolean urgent;
    /** As it was when the last pause ended: the entity must not see it change before it decides whether to stay. */
    private boolean permanent;
    private List<PeerCommand.Address> recalled = List.of();
    /** Whether the peer is there, as was told last. */
    private Optional<Boolean> presence = Optional.empty();

    Dialler(PublicKey nodeId, PeerServices services, ActorContext<PeerCommand> context,
            TimerScheduler<PeerCommand> timers) {
        this.nodeId = nodeId;
        this.services = services;
        this.context = context;
        this.timers = timers;
        this.pauses = new Pauses(services.clock(), () -> ThreadLocalRandom.current().nextDouble());
    }

    void connected() {
        tellPresence(true);
        pauses.connected();
        tried = 0;
        othersLeft = false;
        answered = Optional.empty();
        awaited = Optional.empty();
        timers.cancel(TIMER);
        waiting.forEach(connect -> connect.replyTo().tell(new PeerCommand.Answer.Done()));
        waiting.clear();
    }

    void disconnected() {
        tellPresence(false);
        pauses.disconnected();
        // Even a short connection may have left an HTLC: the next attempt looks.
        urgent = true;
        lost();
    }

    /** Does not dial by itself for so long. */
    void pause(Duration duration) {
        timers.startSingleTimer(TIMER, new PeerCommand.Reconnect(), duration);
    }

    private void tellPresence(boolean online) {
        if (!presence.equals(Optional.of(online))) {
            presence = Optional.of(online);
            services.presence().accept(new PeerPresence(nodeId, online));
        }
    }

    /** There is no connection: dials soon, unless that is under way. */
    void lost() {
        if (!timers.isTimerActive(TIMER)) {
            timers.startSingleTimer(TIMER, new PeerCommand.Reconnect(),
                    othersLeft ? Pauses.FIRST : pauses.take(urgent));
        }
    }

    /**
     * A pause is over, or the time for an answer. Only a peer with channels is worth dialling again, and not while it
     * may still say init: an lnd whose database is busy takes its time, and for a new connection ends the one before.
     */
    void reconnect(PeerState state, boolean connected) {
        if (connected) {
            return;
        }
        permanent = !services.permanent().apply(nodeId).isEmpty();
        if (answered.filter(there -> there.open().getAsBoolean()).isPresent()) {
            timers.startSingleTimer(TIMER, new PeerCommand.Reconnect(), LOOK_AGAIN);
            return;
        }
        boolean hungUp = answered.isPresent();
        if (hungUp) {
            answered = Optional.empty();
            refuse(connect -> !underWay.contains(connect.address()), "the connection ended before init was exchanged");
        }
        if (state.channels().isEmpty() && !permanent) {
            return;
        }
        // The process that had the connection before may have died without a word.
        tellPresence(false);
        urgent = state.channels().keySet().stream().anyMatch(services.needsPeer());
        List<PeerCommand.Address> known = addresses(state).stream()
                .filter(address -> !isProxied(address) || !underWay.contains(address)).toList();
        if (hungUp) {
            // lnd and LDK hang up until they notice that their connection to a dead process is gone.
            lost();
        } else if (known.isEmpty() || awaited.isPresent() && !othersLeft) {
            // Where it is gossip may still tell.
            awaited = Optional.empty();
            lost();
        } else {
            int next = tried++ % known.size();
            othersLeft = next < known.size() - 1;
            dial(known.get(next), false);
        }
    }

    /** Of a backup. @return what is to be remembered of them: the others are tried until the entity moves or ends */
    List<PeerEvent> recall(List<PeerCommand.Address> addresses, PeerState state) {
        // Each channel of each copy tells its own, and the last one may be the oldest.
        recalled = Stream.concat(addresses.stream(), recalled.stream()).distinct().limit(MAX_ADDRESSES).toList();
        return state.address().isPresent() ? List.of() : recalled.stream().limit(1)
                .<PeerEvent>map(first -> new PeerEvent.Reached(first.host(), first.port())).toList();
    }

    List<PeerCommand.Address> addresses(PeerState state) {
        Set<PeerCommand.Address> known = new LinkedHashSet<>();
        state.address().ifPresent(known::add);
        known.addAll(services.permanent().apply(nodeId));
        known.addAll(services.announced().apply(nodeId));
        known.addAll(recalled);
        return known.stream().limit(MAX_ADDRESSES).toList();
    }

    void connect(PeerCommand.Connect connect, boolean connected) {
        if (connected) {
            connect.replyTo().tell(new PeerCommand.Answer.AlreadyConnected());
            return;
        }
        waiting.add(connect);
        boolean isAnswered = answered.filter(there -> there.open().getAsBoolean()
                && there.address().equals(connect.address())).isPresent();
        if (!isAnswered && !underWay.contains(connect.address())) {
            dial(connect.address(), true);
        }
    }

    /** The entity ends, and the next one knows nothing of who waits. */
    void end() {
        refuse(any -> true, "this node was interrupted while it dialled; try again");
    }

    /** Whether somebody may still answer, or say init: operators wait to hear of that. A permanent peer always may. */
    boolean isDialling() {
        return permanent || !underWay.isEmpty() || answered.isPresent();
    }

    private boolean isProxied(PeerCommand.Address address) {
        return services.transport().route(address.host()) == Transport.Route.PROXY;
    }

    private void dial(PeerCommand.Address address, boolean wanted) {
        underWay.add(address);
        awaited = Optional.of(address);
        timers.startSingleTimer(TIMER, new PeerCommand.Reconnect(),
                isProxied(address) ? ANSWER_BY_PROXY_WITHIN : ANSWER_WITHIN);
        context.pipeToSelf(wanted ? services.transport().dial(nodeId, address.host(), address.port())
                        : services.transport().dialAgain(nodeId, address.host(), address.port()),
                (connection, failure) -> failure == null
                        ? new PeerCommand.Dialled(address, "", connection::isOpen)
                        : new PeerCommand.Dialled(address, String.valueOf(failure.getMessage()), () -> false));
    }

    void dialled(PeerCommand.Dialled dialled, boolean connected) {
        underWay.remove(dialled.address());
        if (connected) {
            return;
        }
        if (dialled.failure().isEmpty()) {
            answered = Optional.of(dialled);
            awaited = Optional.empty();
            timers.startSingleTimer(TIMER, new PeerCommand.Reconnect(), LOOK_AGAIN);
            return;
        }
        refuse(connect -> connect.address().equals(dialled.address()), dialled.failure());
        if (awaited.equals(Optional.of(dialled.address()))) {
            awaited = Optional.empty();
            timers.cancel(TIMER);
        }
        lost();
    }

    private void refuse(Predicate<PeerCommand.Connect> which, String reason) {
        waiting.stream().filter(which).forEach(connect ->
                connect.replyTo().tell(new PeerCommand.Answer.Failure(reason)));
        waiting.removeIf(which);
    }
}
