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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Normal;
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
    /** After an opening that the peer has not signed: it may still be busy with that one. */
    static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration ASK_AGAIN = Duration.ofMillis(10);
    static final String NOT_CONNECTED = "the peer is not connected";
    static final String NO_ANCHORS = "the peer does not offer option_anchors, without which fees can eat HTLCs";

    private final PeerServices services;
    private final Entities entities;
    private final ActorContext<PeerCommand> context;
    private final TimerScheduler<PeerCommand> timers;
    private final Supplier<ChannelRef> newRef;
    private final Supplier<Optional<PeerCommand.Connected>> connection;
    private final Deque<PeerCommand.OpenFrom> waiting = new ArrayDeque<>();
    /** Whether one is being prepared or agreed upon, or was a moment ago. */
    private boolean busy;
    /** Whether those are funded by whoever has asked for them. */
    private boolean unfunded;
    private final Map<ChannelRef, PeerCommand.OpenFrom> prepared = new HashMap<>();
    private final Set<ChannelRef> begun = new HashSet<>();
    /** Those that await the peer's funding_signed, until the pause is over. */
    private final Set<ChannelRef> unsigned = new HashSet<>();

    /** @param newRef for channels that nobody has named */
    OwnOpenings(PeerServices services, Entities entities, ActorContext<PeerCommand> context,
            TimerScheduler<PeerCommand> timers, Supplier<ChannelRef> newRef,
            Supplier<Optional<PeerCommand.Connected>> connection) {
        this.services = services;
        this.entities = entities;
        this.context = context;
        this.timers = timers;
        this.newRef = newRef;
        this.connection = connection;
    }

    void open(PeerCommand.Open open) {
        open(new PeerCommand.OpenFrom(newRef.get(), open, CoinChoice.ANY));
    }

    void open(PeerCommand.OpenAs named) {
        open(new PeerCommand.OpenFrom(named.ref(), named.open(), CoinChoice.ANY));
    }

    void open(PeerCommand.OpenFrom wanted) {
        if (connection.get().isEmpty()) {
            refuse(wanted, NOT_CONNECTED);
        } else if (!wanted.open().anchors() && !wanted.open().zeroFee()) {
            refuse(wanted, NO_ANCHORS);
        } else if (!busy) {
            prepare(wanted, false);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(wanted);
        } else {
            refuse(wanted, MAX_WAITING + " more channels wait to be opened with this peer already");
        }
    }

    /** It does not wait for others, since others may wait for it, see {@link PeerCommand.OpenUnfunded}. */
    void openUnfunded(PeerCommand.Open open) {
        PeerCommand.OpenFrom wanted = new PeerCommand.OpenFrom(newRef.get(), open, CoinChoice.ANY);
        if (connection.get().isEmpty() || !open.anchors() && !open.zeroFee()) {
            open(wanted);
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
        CompletionStage<Optional<String>> notZeroFee = notZeroFee(wanted.open(), unfunded);
        context.pipeToSelf(services.wallet().closingScript().thenCombine(notZeroFee, (script, obstacle) ->
                        new PeerCommand.OpenWithScript(wanted, unfunded, Optional.of(script), "", obstacle)),
                (ready, failure) -> failure == null ? ready : new PeerCommand.OpenWithScript(wanted, unfunded,
                        Optional.empty(), String.valueOf(StageFailure.cause(failure).getMessage()), Optional.empty()));
    }

    private CompletionStage<Optional<String>> notZeroFee(PeerCommand.Open open, boolean unfunded) {
        if (!open.zeroFee()) {
            return CompletableFuture.completedStage(Optional.of("they were not asked for"));
        }
        long fundingSat = unfunded ? 0 : open.request().fundingSat();
        return connection.get().map(over -> services.zeroFee().obstacle(over, fundingSat))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.of(NOT_CONNECTED)));
    }

    void begun(ChannelRef ref) {
        prepared.remove(ref);
        begun.add(ref);
    }

    void failed(PeerCommand.OpenFrom wanted, String reason) {
        prepared.remove(wanted.ref());
        refuse(wanted, reason);
        next();
    }

    /** This channel has a record: if it is one of ours that was begun, its funding_created has left. */
    void registered(ChannelRef ref) {
        if (begun.contains(ref)) {
            unsigned.add(ref);
            signed(new PeerCommand.OpenSigned(ref, false));
        }
        settled(ref);
    }

    /** Core Lightning sends funding_signed only when it is ready for the next opening, so that ends the pause. */
    void signed(PeerCommand.OpenSigned news) {
        if (!unsigned.contains(news.ref())) {
            return;
        }
        if (!news.signed()) {
            entities.channel(news.ref()).<ChannelCommand.Snapshot>ask(ChannelCommand.Query::new, PAUSE)
                    .thenAccept(channel -> answered(news.ref(), channel.state()));
        } else if (unsigned.remove(news.ref()) && unsigned.isEmpty()) {
            next();
        }
    }

    /** In any thread. */
    private void answered(ChannelRef ref, ChannelState state) {
        if (state instanceof AwaitingReady || state instanceof Normal) {
            context.getSelf().tell(new PeerCommand.OpenSigned(ref, true));
        } else if (state instanceof AwaitingSignature) {
            context.getSystem().scheduler().scheduleOnce(ASK_AGAIN,
                    () -> context.getSelf().tell(new PeerCommand.OpenSigned(ref, false)),
                    context.getExecutionContext());
        }
    }

    /** This channel is agreed upon, or has come to nothing. */
    void settled(ChannelRef ref) {
        if (begun.remove(ref) && underWay() == 0) {
            timers.startSingleTimer(this, new PeerCommand.OpenNext(), PAUSE);
        }
    }

    /** Not beside another one: the end of the pause may have waited behind the signature that ended it. */
    void next() {
        if (underWay() > 0) {
            return;
        }
        timers.cancel(this);
        unsigned.clear();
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
