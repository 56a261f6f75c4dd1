package lnhub.actors.peer;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.ChannelRef;

/**
 * The channels that we open with one peer, one after the other: Core Lightning answers a second open_channel with an
 * error, and parts from us. Only those that share a funding transaction have to be negotiated together.
 */
final class OwnOpenings {
    static final int MAX_WAITING = 20;
    /** As many as a batch may have. */
    static final int MAX_TOGETHER = 50;
    /** The peer may still be storing the channel that it has just signed. */
    static final Duration PAUSE = Duration.ofSeconds(2);
    static final String NOT_CONNECTED = "the peer is not connected";

    private final PeerServices services;
    private final ActorContext<PeerCommand> context;
    private final TimerScheduler<PeerCommand> timers;
    private final Supplier<ChannelRef> newRef;
    private final Deque<PeerCommand.OpenFrom> waiting = new ArrayDeque<>();
    /** Whether one is being prepared or agreed upon, or was a moment ago. */
    private boolean busy;
    /** Whether those are funded by whoever has asked for them. */
    private boolean unfunded;
    private final Map<ChannelRef, PeerCommand.OpenFrom> prepared = new HashMap<>();
    private final Set<ChannelRef> begun = new HashSet<>();

    /** @param newRef for channels that nobody has named */
    OwnOpenings(PeerServices services, ActorContext<PeerCommand> context, TimerScheduler<PeerCommand> timers,
            Supplier<ChannelRef> newRef) {
        this.services = services;
        this.context = context;
        this.timers = timers;
        this.newRef = newRef;
    }

    void open(PeerCommand.Open open, boolean connected) {
        open(new PeerCommand.OpenFrom(newRef.get(), open, CoinChoice.ANY), connected);
    }

    void open(PeerCommand.OpenAs named, boolean connected) {
        open(new PeerCommand.OpenFrom(named.ref(), named.open(), CoinChoice.ANY), connected);
    }

    void open(PeerCommand.OpenFrom wanted, boolean connected) {
        if (!connected) {
            refuse(wanted, NOT_CONNECTED);
        } else if (!wanted.open().anchors()) {
            refuse(wanted, "the peer does not offer option_anchors, without which fees can eat HTLCs");
        } else if (!busy) {
            prepare(wanted, false);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(wanted);
        } else {
            refuse(wanted, MAX_WAITING + " more channels wait to be opened with this peer already");
        }
    }

    /** It does not wait for others, since others may wait for it, see {@link PeerCommand.OpenUnfunded}. */
    void openUnfunded(PeerCommand.Open open, boolean connected) {
        PeerCommand.OpenFrom wanted = new PeerCommand.OpenFrom(newRef.get(), open, CoinChoice.ANY);
        if (!connected || !open.anchors()) {
            open(wanted, connected);
        } else if (busy && (!unfunded || underWay() == 0)) {
            refuse(wanted, "another channel with this peer is being opened: one at a time");
        } else if (underWay() >= MAX_TOGETHER) {
            refuse(wanted, MAX_TOGETHER + " channels with this peer wait for their funding transaction already");
        } else {
            prepare(wanted, true);
        }
    }

    private int underWay() {
        return prepared.size() + begun.size();
    }

    /** {@link PeerCommand.OpenWithScript} follows, then {@link #begun} or {@link #failed}. */
    private void prepare(PeerCommand.OpenFrom wanted, boolean unfunded) {
        busy = true;
        this.unfunded = unfunded;
        prepared.put(wanted.ref(), wanted);
        context.pipeToSelf(services.wallet().closingScript(), (script, failure) ->
                new PeerCommand.OpenWithScript(wanted, unfunded, Optional.ofNullable(script),
                        failure == null ? "" : String.valueOf(failure.getMessage())));
    }

    void begun(ChannelRef ref) {
        prepared.remove(ref);
        begun.add(ref);
    }

    void failed(PeerCommand.OpenFrom wanted, String reason) {
        prepared.remove(wanted.ref());
        refuse(wanted, reason);
        if (underWay() == 0) {
            next();
        }
    }

    /** This channel is agreed upon, or has come to nothing. */
    void settled(ChannelRef ref) {
        if (begun.remove(ref) && underWay() == 0) {
            timers.startSingleTimer(this, new PeerCommand.OpenNext(), PAUSE);
        }
    }

    void next() {
        busy = false;
        Optional.ofNullable(waiting.poll()).ifPresent(next -> prepare(next, false));
    }

    void disconnected() {
        refuseWaiting();
        Set.copyOf(begun).forEach(this::settled);
    }

    /** The peer's entity ends. One that only restarts may still hear the wallet's answer, and go on with it. */
    void end() {
        refuseWaiting();
        prepared.values().forEach(wanted -> wanted.open().replyTo().tell(new Outcome.Uncertain(NOT_CONNECTED)));
    }

    private void refuseWaiting() {
        waiting.forEach(wanted -> refuse(wanted, NOT_CONNECTED));
        waiting.clear();
    }

    private static void refuse(PeerCommand.OpenFrom wanted, String reason) {
        wanted.open().replyTo().tell(new Outcome.Refused(reason));
    }
}
