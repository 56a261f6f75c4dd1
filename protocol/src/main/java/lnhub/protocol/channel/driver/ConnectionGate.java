package lnhub.protocol.channel.driver;

import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.closing.TemporaryErrors;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.MessageCodec;

/**
 * Decides when a channel may use a connection, and holds back the peer's messages until then.
 *
 * <p>A peer sends channel_reestablish unasked, so it may have stalled on a connection that the peer has long given up,
 * and its old numbers would vouch for a database that has lost records. So a new connection is used only once the peer
 * has answered a ping over it, and the chain has been searched for what happened while the channel was away.
 */
final class ConnectionGate {
    /** An honest peer sends only channel_reestablish and channel_ready before it has ours. */
    private static final int MAX_EARLY_MESSAGES = 16;
    private static final int MAX_EARLY_BYTES = 4_096;
    /** A ping or its pong may be lost between processes. */
    private static final long PING_AGAIN_MS = 3_000;
    /** An error takes another way than channel_reestablish, and may overtake it. */
    private static final long REESTABLISH_WITHIN_MS = 60_000;
    /** Phones fall asleep soon after their invoice was copied to the app that pays it. */
    private static final long SILENT_AFTER_MS = 10_000;
    private static final long SILENT_FOR_LOWER_FEE_MS = 1_000;
    /** A connection without a peer has ended by then. */
    private static final long PONG_WITHIN_MS = 90_000;

    private static final class NewConnection {
        private final Command.PeerFeatures features;
        private final Optional<String> errorBefore;
        private final List<Command> held = new ArrayList<>();
        private long pingedAtMs;
        private long bytes;
        private boolean ponged;

        NewConnection(Command.PeerFeatures features, Optional<String> errorBefore) {
            this.features = features;
            this.errorBefore = errorBefore;
        }
    }

    private record HeldError(Command.PeerError error, long sinceMs) {
    }

    private final Deque<Input> inputs;
    private final Consumer<Effect.Unbinding> effects;
    private boolean awaitsChain;
    private Optional<NewConnection> pending = Optional.empty();
    private Optional<HeldError> heldError = Optional.empty();
    /** Since the newest connection was opened. */
    private Optional<String> lastError = Optional.empty();
    private long lastMessageAtMs;
    /** When we pinged a silent peer, whose pong our commitment_signed waits for. */
    private OptionalLong signsAfterPing = OptionalLong.empty();

    /** @param inputs those that wait: what was held back is put in front of them */
    ConnectionGate(ChannelState recovered, Deque<Input> inputs, Consumer<Effect.Unbinding> effects) {
        this.awaitsChain = recovered instanceof Live live && live.maySignLater();
        this.inputs = inputs;
        this.effects = effects;
    }

    boolean awaitsChain() {
        return awaitsChain;
    }

    boolean isIdle() {
        return !awaitsChain && pending.isEmpty() && heldError.isEmpty();
    }

    /** @return the command to decide now, if any. Nothing has changed if it throws {@link KnownKeys.Missing} */
    Optional<Command> admit(Input input, ChannelState state, Link link, Context context) {
        return switch (input) {
            case Input.Tell(Command command) -> admit(command, state, link, context);
            case Input.Opened(Command.PeerFeatures features) -> {
                opened(features, state, context);
                yield Optional.empty();
            }
            case Input.EarlyMessage early -> {
                Optional<Command> loss = lossProvedBy(early.message(), state, context);
                pending.ifPresent(connection -> hold(early, connection, state));
                yield useIfReady() ? Optional.empty() : loss;
            }
            case Input.ClosedEarly _ -> {
                dropPending();
                yield Optional.empty();
            }
            case Input.StaleMessage(ChannelMessage message) -> lossProvedBy(message, state, context);
            case Input.Pong pong when pong.overNewConnection() -> {
                pending.ifPresent(connection -> connection.ponged = true);
                useIfReady();
                yield Optional.empty();
            }
            case Input.Pong _ -> {
                lastMessageAtMs = context.nowMs();
                // The pong of an earlier ping shows no consent to a lower feerate.
                yield signsAfterPing.isPresent() ? admit(new Command.Sign(), state, link, context) : Optional.empty();
            }
            case Input.LastError last -> wasMissed(last, state)
                    ? admit(new Command.PeerError(last.text()), state, link, context) : Optional.empty();
        };
    }

    private Optional<Command> admit(Command command, ChannelState state, Link link, Context context) {
        switch (command) {
            case Command.FromPeer _, Command.Connected _ -> lastMessageAtMs = context.nowMs();
            case Command.Sign _ -> {
                return pingsFirst(link, context) ? Optional.empty() : Optional.of(command);
            }
            case Command.PeerError error when holds(error, state, link, context) -> {
                return Optional.empty();
            }
            case Command.CaughtUp _ when awaitsChain -> {
                awaitsChain = false;
                pending.filter(connection -> connection.ponged).ifPresent(_ -> inputs.addFirst(new Input.Pong(true)));
            }
            case Command.PayDebts _ -> {
                return Optional.of(tick(link, context).orElse(command));
            }
            default -> { }
        }
        return Optional.of(command);
    }

    private Optional<Command> tick(Link link, Context context) {
        pending.filter(connection -> !connection.ponged && isOver(connection.pingedAtMs, PING_AGAIN_MS,
                context.steadyMs())).ifPresent(connection -> ping(connection, context));
        if (signsAfterPing.isPresent() && isOver(signsAfterPing.getAsLong(), PONG_WITHIN_MS, context.nowMs())) {
            inputs.addFirst(new Input.Pong(false));
        }
        Optional<Command> error = heldError.filter(held -> link.isUp()
                || isOver(held.sinceMs, REESTABLISH_WITHIN_MS, context.steadyMs())).map(HeldError::error);
        heldError = heldError.filter(_ -> error.isEmpty());
        return error;
    }

    /** A start in the future means that the clock was set back. */
    private static boolean isOver(long sinceMs, long durationMs, long nowMs) {
        return Math.abs(nowMs - sinceMs) >= durationMs;
    }

    // --- a new connection ---

    private void opened(Command.PeerFeatures features, ChannelState state, Context context) {
        dropPending();
        if (!(state instanceof Live)) {
            use(features, List.of());
            return;
        }
        pending = Optional.of(new NewConnection(features, lastError));
        lastError = Optional.empty();
        ping(pending.get(), context);
    }

    private void ping(NewConnection connection, Context context) {
        connection.pingedAtMs = context.steadyMs();
        effects.accept(new Effect.Ping(true));
    }

    /**
     * Zeros, and numbers ahead of ours, mean the same however long they have stalled, so they need no pong. Core
     * Lightning sends none while it has an error for one of its channels.
     */
    private void hold(Input.EarlyMessage early, NewConnection connection, ChannelState state) {
        boolean needsNoPong = early.first() && early.message() instanceof ChannelReestablish theirs
                && state instanceof Live live && (theirs.nextCommitmentNumber() == 0
                        || theirs.nextRevocationNumber() > live.funded().commitments().localNumber());
        connection.ponged |= needsNoPong;
        connection.bytes += MessageCodec.encode(early.message()).length;
        if (connection.held.size() >= MAX_EARLY_MESSAGES || connection.bytes > MAX_EARLY_BYTES) {
            effects.accept(new Effect.CloseNewConnection("the peer says too much before channel_reestablish"));
            dropPending();
        } else {
            // An error that has overtaken such numbers must not publish a commitment that they show to be revoked.
            connection.held.add(needsNoPong ? 0 : connection.held.size(), new Command.FromPeer(early.message()));
        }
    }

    private boolean useIfReady() {
        Optional<NewConnection> ready = pending.filter(connection -> connection.ponged && !awaitsChain);
        ready.ifPresent(connection -> use(connection.features, connection.held));
        return ready.isPresent();
    }

    private void use(Command.PeerFeatures features, List<Command> held) {
        pending = Optional.empty();
        effects.accept(new Effect.UseNewConnection());
        held.reversed().forEach(command -> inputs.addFirst(new Input.Tell(command)));
        inputs.addFirst(new Input.Tell(new Command.Connected(features)));
    }

    /** Its error still counts: a peer may hang up right behind it. */
    private void dropPending() {
        pending.ifPresent(connection -> {
            lastError = connection.errorBefore;
            connection.held.stream().filter(Command.PeerError.class::isInstance).map(Input.Tell::new)
                    .forEach(inputs::addFirst);
        });
        pending = Optional.empty();
    }

    private static Optional<Command> lossProvedBy(ChannelMessage message, ChannelState state, Context context) {
        return state instanceof Live live ? live.lossProvedBy(message, context.keys()) : Optional.empty();
    }

    // --- errors ---

    /** An error may make us publish our commitment, so the peer's channel_reestablish gets its chance first. */
    private boolean holds(Command.PeerError error, ChannelState state, Link link, Context context) {
        lastError = Optional.of(error.text());
        if (pending.isPresent()) {
            pending.get().held.removeIf(Command.PeerError.class::isInstance);
            pending.get().held.add(error);
            return true;
        }
        boolean waits = state instanceof Live live
                && TemporaryErrors.believesForItsAge(live, error, link, context.steadyMs());
        if (waits && heldError.isEmpty()) {
            heldError = Optional.of(new HeldError(error, context.steadyMs()));
        }
        return waits;
    }

    /** A connection still knows a channel by its temporary id, which the peer may use for another one by now. */
    private boolean wasMissed(Input.LastError last, ChannelState state) {
        return state instanceof Live live && pending.isEmpty() && !lastError.equals(Optional.of(last.text()))
                && List.of(Bytes32.ZEROES, live.funded().params().channelId()).contains(last.channelId());
    }

    // --- the connection in use ---

    /**
     * An HTLC that is signed cannot be taken back, and would stay until it expires if the peer has gone without a word.
     * So a silent peer is pinged first (BOLT 2, "Committing Updates So Far").
     */
    private boolean pingsFirst(Link link, Context context) {
        long allowedMs = link.lowersFee() ? SILENT_FOR_LOWER_FEE_MS : SILENT_AFTER_MS;
        boolean silent = link.isUp() && isOver(lastMessageAtMs, allowedMs, context.nowMs());
        signsAfterPing = silent ? OptionalLong.of(context.nowMs()) : OptionalLong.empty();
        if (silent) {
            effects.accept(new Effect.Ping(false));
        }
        return silent;
    }

    /** Another signature is scheduled, for which the peer gets new time to object. */
    void signatureScheduled() {
        signsAfterPing = OptionalLong.empty();
    }
}
