package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.UpdateStream;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Closes one channel, replaces its close, or joins in when it is being closed already, and tells how that goes on until
 * the transaction that ends it is buried. It is gone when the node stops; the closing is not.
 */
public final class CloseStream extends AbstractBehavior<CloseStream.Message> {
    /** Longer than a channel takes to come back in another process. */
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(30);
    /** A channel that has not told of its transaction by then may have moved, and know of nobody who waits. */
    private static final Duration TOLD_WITHIN = Duration.ofSeconds(10);

    public sealed interface Message {
    }

    public record Cancel() implements Message {
    }

    private record Told(Effect.Outcome outcome) implements Message {
    }

    private record Followed(ChannelFollower.Update update) implements Message {
    }

    private record Found(Optional<ShownChannel> channel, Throwable failure) implements Message {
    }

    private record TooLate() implements Message {
    }

    private record NoHost() implements Message {
    }

    private record Untold(Bytes32 txid) implements Message {
    }

    /** @param inMempool what spends the funding output there; empty also if that is not known */
    private record Checked(Bytes32 replacement, Optional<Bytes32> inMempool) implements Message {
    }

    private record Look() implements Message {
    }

    private final ApiServices services;
    private final TimerScheduler<Message> timers;
    private final CloseChannel request;
    private final UpdateStream<CloseUpdate> feed;
    private final Set<Bytes32> published = new HashSet<>();
    private Optional<ChannelFollower> follower = Optional.empty();
    private Optional<ChannelRef> ref = Optional.empty();
    /** Whoever asked may leave before the channel is found, but has asked. */
    private boolean searched;
    private boolean searching;
    /** The transaction that its state has shown last. */
    private Optional<Bytes32> latest = Optional.empty();
    /** Then the channel itself tells of its transaction, once the chain has it; its state has it before. */
    private boolean asked;
    /** The close that the caller wants replaced. It is not told: clients take the first txid for the new one. */
    private Optional<Bytes32> replaced = Optional.empty();
    /** From then on a refusal is about a later proposal, which this caller has not asked for. */
    private boolean answered;

    public static Behavior<Message> create(ApiServices services, CloseChannel request, Updates<CloseUpdate> updates) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Look(), ChannelFollower.POLL_EVERY);
            return new CloseStream(context, timers, services, request, new UpdateStream<>(updates));
        }));
    }

    private CloseStream(ActorContext<Message> context, TimerScheduler<Message> timers, ApiServices services,
            CloseChannel request, UpdateStream<CloseUpdate> feed) {
        super(context);
        this.timers = timers;
        this.services = services;
        this.request = request;
        this.feed = feed;
        if (request.force()) {
            timers.startSingleTimer(new NoHost(), BEGUN_WITHIN);
        }
        search();
    }

    /** The order must not wait out an outage: the channel may come back out of a standby that lacks a revocation. */
    private void notForced(String why) {
        searched = true;
        // Clients repeat by themselves what is unavailable.
        feed.failed(new Refused(Refused.Code.DEADLINE_EXCEEDED, why + ", and nothing was done: ask again when it is "
                + "listed; after a failover only once its peer has been back"));
    }

    private void search() {
        searching = true;
        getContext().pipeToSelf(services.channels().members().find(request.channelPoint()), Found::new);
    }

    private void found(Found found) {
        searching = false;
        if (found.failure() == null && !services.channels().awake().getAsBoolean() && isToCome(found.channel())) {
            // The next look searches again.
            return;
        }
        searched = true;
        timers.cancel(new NoHost());
        if (found.failure() != null && request.force()) {
            notForced(StageFailure.cause(found.failure()).getMessage());
            return;
        }
        if (found.failure() != null) {
            feed.failed(StageFailure.cause(found.failure()));
            return;
        }
        try {
            ShownChannel channel = found.channel().orElseThrow(() -> Refusals.notFound("no channel of this node that "
                    + "has not ended is funded by " + request.channelPoint().txid().reversed() + ":"
                    + request.channelPoint().index()));
            check(services, request, (Live) channel.state());
            follow(channel);
        } catch (Refused refused) {
            feed.failed(refused);
        }
    }

    /** After a restart a channel may still wake up, and its peer come back: without it they cannot close together. */
    private boolean isToCome(Optional<ShownChannel> found) {
        return found.isEmpty() || !request.force() && !found.get().connected()
                && isWanted(request, (Live) found.get().state());
    }

    private void follow(ShownChannel channel) {
        ref = Optional.of(channel.ref());
        ActorRef<Message> self = getContext().getSelf();
        follower = Optional.of(new ChannelFollower(services, request.channelPoint(), ref,
                update -> self.tell(new Followed(update))));
        // Changes that came before the answer were not looked at, so the state is looked at again: nothing is missed.
        ChannelState now = services.channels().all().seen(channel.ref()).map(NodeChannels.Seen::state)
                .orElse(channel.state());
        if (request.noWait()) {
            feed.next(new CloseUpdate.Begun(Balances.of((Live) channel.state()).htlcs().size()));
        }
        if (isReplacement(request, now)) {
            replaced = ClosingTransactions.known(now);
        } else {
            pending(ClosingTransactions.known(now));
        }
        asked = !(now instanceof Live live) || isWanted(request, live) || isReplacement(request, now)
                || hasOtherLimit(request, live) && mayChangeLimit(live);
        if (isUntouched(now)) {
            timers.startSingleTimer(new TooLate(), BEGUN_WITHIN);
        }
        if (asked) {
            if (request.trustImport() && now instanceof Live live && live.funded().untrustedImport()) {
                services.tell(channel.ref(), new Command.TrustImport());
            }
            Command command = request.force() ? new Command.ForceClose(OnChain.BY_OPERATOR)
                    : new Command.Close(request.feeratePerKw(), request.highestPerKw(),
                            deliveryScript(services, request));
            services.channels().entities().apply(channel.ref()).tell(new ChannelCommand.Ask(command,
                    getContext().messageAdapter(Effect.Outcome.class, Told::new)));
        }
    }

    /**
     * Whether the order would have changed it. One that it could not write is lost, and not repeated from here: the
     * database may have lost more than that, and the commitment be revoked.
     */
    private boolean isUntouched(ChannelState state) {
        if (!(state instanceof Live live)) {
            return false;
        }
        if (isReplacement(request, live)) {
            return !answered && !request.feeratePerKw().equals(live.funded().chosenClosingPerKw());
        }
        boolean open = live instanceof Normal || live instanceof AwaitingReady;
        return request.force() ? open || live instanceof NegotiatingClose || live instanceof Closing
                : open && live.funded().localShutdown().isEmpty()
                        || hasOtherLimit(request, live) && mayChangeLimit(live);
    }

    /** That no more than the limit has changed is not told. */
    private boolean isTouchedHere() {
        return ref.flatMap(services.channels().all()::seen).filter(seen -> !isUntouched(seen.state())).isPresent();
    }

    /** Nothing is asked of a channel that is already on the way; it would only refuse. */
    private static boolean isWanted(CloseChannel request, Live state) {
        return switch (state) {
            case Closing s -> request.force();
            case OnChain s -> request.force() && s.spend().isEmpty();
            case NegotiatingClose s -> request.force();
            case Normal s -> request.force() || s.funded().localShutdown().isEmpty();
            case DataLost s -> true;
            case AwaitingReady s -> true;
            case AwaitingSignature s -> true;
        };
    }

    /** Only the channel knows whether its peer has option_simple_close. */
    private static boolean isReplacement(CloseChannel request, ChannelState state) {
        return !request.force() && request.feeratePerKw().isPresent()
                && (state instanceof Closing || state instanceof NegotiatingClose);
    }

    private static boolean hasOtherLimit(CloseChannel request, Live state) {
        return request.highestPerKw().isPresent()
                && !request.highestPerKw().equals(state.funded().highestClosingPerKw());
    }

    /** Until a fee is agreed: the first limit may be too low for the peer. */
    private static boolean mayChangeLimit(Live state) {
        return state instanceof Normal || state instanceof NegotiatingClose;
    }

    /** @throws Refused saying what is possible */
    private static void check(ApiServices services, CloseChannel request, Live state) {
        Refusals.check(!request.force() || request.feeratePerKw().isEmpty(), "the fee of a commitment transaction is "
                + "fixed by its signatures; the node adds to it by itself where a deadline asks for that");
        Refusals.check(request.force() || !request.trustImport(), "only a force close can trust an import");
        ChosenFeerate.check(request.feeratePerKw(), services.chain().view());
        if (!request.force() && hasOtherLimit(request, state)) {
            ChosenFeerate.checkLimit(request.highestPerKw(), services.chain().view());
        }
        boolean tooLate = hasOtherLimit(request, state) && !mayChangeLimit(state);
        if ((request.feeratePerKw().isPresent() || tooLate) && !isWanted(request, state)
                && !isReplacement(request, state)) {
            throw Refusals.precondition("the channel is being closed already, and its fee can be raised only by naming "
                    + "a fee rate for a cooperative close with option_simple_close that has no HTLCs left and is not "
                    + "confirmed: leave rate and limit out to hear how the closing goes on");
        }
        deliveryScript(services, request).ifPresent(script -> {
            Refusals.check(!request.force(), "a commitment transaction pays to the node's wallet");
            state.funded().whyNotDeliveredTo(script).ifPresent(why -> {
                throw Refusals.precondition(why);
            });
        });
    }

    private static Optional<Bytes> deliveryScript(ApiServices services, CloseChannel request) {
        return request.deliveryAddress()
                .map(address -> Refusals.read("delivery address", address, services.chain().wallet()::scriptOf));
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onMessage(Message.class, this::onMessage)
                .onSignal(PostStop.class, signal -> stopped()).build();
    }

    private Behavior<Message> stopped() {
        follower.ifPresent(ChannelFollower::stop);
        feed.failed(Refusals.unavailable("the node is stopping; a closing that has begun goes on when it is back"));
        return this;
    }

    private Behavior<Message> onMessage(Message message) {
        switch (message) {
            case Found found -> found(found);
            case NoHost none -> notForced("no process has such a channel now");
            case Told told -> told(told.outcome());
            case Followed(ChannelFollower.State now) -> stateChanged(now.state());
            case Followed(ChannelFollower.Ended ended) -> closed(ended.closing());
            case Followed(ChannelFollower.Lost lost) -> feed.failed(lost.why());
            case Look again when !searched && !searching -> search();
            case Look needless -> { }
            case Untold untold -> pending(latest.filter(untold.txid()::equals));
            case Checked checked -> checked(checked);
            case TooLate needless when isTouchedHere() -> { }
            case TooLate late -> feed.failed(new Refused(Refused.Code.DEADLINE_EXCEEDED, "the channel has not begun to "
                    + "close as asked, as far as is known: it may have restarted just then, so look at it and ask "
                    + "again"));
            case Cancel cancel -> feed.cancel();
        }
        return feed.hasEnded() && searched ? Behaviors.stopped() : this;
    }

    private void stateChanged(ChannelState state) {
        if (!isUntouched(state)) {
            timers.cancel(new TooLate());
        }
        boolean inChain = state instanceof OnChain onChain && onChain.spentBy().isPresent();
        latest = ClosingTransactions.known(state);
        if (inChain || !asked) {
            pending(latest);
        } else {
            latest.filter(txid -> !published.contains(txid) && !latest.equals(replaced)).map(Untold::new)
                    .filter(untold -> !timers.isTimerActive(untold))
                    .ifPresent(untold -> timers.startSingleTimer(untold, TOLD_WITHIN));
        }
    }

    private void told(Effect.Outcome outcome) {
        switch (outcome) {
            case Effect.Outcome.ClosePublished(Bytes32 txid) when replaced.equals(Optional.of(txid)) -> { }
            case Effect.Outcome.ClosePublished(Bytes32 txid) -> {
                timers.cancel(new TooLate());
                if (replaced.isPresent() && !answered) {
                    checkMempool(txid);
                } else {
                    pending(Optional.of(txid));
                }
                answered = true;
            }
            case Effect.Outcome.Refused later when answered -> { }
            case Effect.Outcome.Refused refused -> feed.failed(Refusals.precondition(refused.reason()));
            case Effect.Outcome.FundingPublished opening -> { }
            case Effect.Outcome.Ready opening -> { }
            case Effect.Outcome.FundingWanted opening -> { }
            case Effect.Outcome.Agreed opening -> { }
            case Effect.Outcome.Uncertain opening -> { }
        }
    }

    /** A replacement must also pay for the children of what it replaces (BIP 125), which the channel does not know. */
    private void checkMempool(Bytes32 replacement) {
        getContext().pipeToSelf(services.chain().blocks().unconfirmedSpends(Set.of(request.channelPoint())),
                (spends, failure) -> new Checked(replacement,
                        failure == null ? spends.stream().map(ChainTransaction::txid).findAny() : Optional.empty()));
    }

    private void checked(Checked checked) {
        Bytes32 kept = checked.inMempool().orElse(checked.replacement());
        if (kept.equals(checked.replacement()) || latest.equals(Optional.of(kept)) && !latest.equals(replaced)) {
            pending(Optional.of(kept));
        } else {
            feed.failed(Refusals.precondition("the peer has signed the replacement " + checked.replacement().reversed()
                    + ", but the mempool keeps " + kept.reversed() + ", most likely because a child pays for that: ask"
                    + " again with a higher fee rate, or add to the child with bumpforceclosefee"));
        }
    }

    private void pending(Optional<Bytes32> txid) {
        txid.filter(published::add).ifPresent(id -> feed.next(new CloseUpdate.Pending(id)));
    }

    private void closed(ChannelClosings.Closing closing) {
        feed.next(new CloseUpdate.Closed(closing.txid()));
        feed.completed();
    }
}
