package lnhub.actors.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Follows the chain for all channels of this process and tells each what concerns it: blocks, its funding output
 * confirmed deep enough, its outputs spent, blocks that are gone. Channels ask again after a restart, so nothing here
 * is durable.
 */
public final class ChainWatcher extends AbstractBehavior<ChainWatcher.Message> {
    private static final Logger LOG = LoggerFactory.getLogger(ChainWatcher.class);
    private static final int MOST_WALKS = 4;

    /** What the watcher receives. */
    public sealed interface Message {
    }

    /** Tell this channel of every block. */
    public record Blocks(ChannelRef ref) implements Message {
    }

    /** Tell it of no new block until it asks again; of all else as before. */
    public record Sleeps(ChannelRef ref) implements Message {
    }

    public record WatchFunding(ChannelRef ref, Effect.WatchFunding watch) implements Message {
    }

    public record WatchOutputs(ChannelRef ref, Effect.WatchOutputs watch) implements Message {
    }

    /** The channel has ended, or has forgotten what it was told last: what it asks for next is looked up anew. */
    public record Forget(ChannelRef ref) implements Message {
    }

    /** Run by the watcher in its turn: after all that it tells of earlier messages, before anything of later ones. */
    public record InTurn(Runnable action) implements Message {
    }

    private record Connected(Block block, CompletableFuture<Void> done) implements Message {
    }

    private record Disconnected(Block block, CompletableFuture<Void> done) implements Message {
    }

    private record Unconfirmed(ChainTransaction transaction) implements Message {
    }

    private record MempoolUnknown(Inquiry inquiry, long rounds) implements Message {
    }

    /** What it has was told for all outputs that were watched when this round began; then the chain was so high. */
    private record MempoolKnown(long round, int height) implements Message {
    }

    private record Placed(LookUp lookUp, Fundings.Found found) implements Message {
    }

    /** The funding output is not there, and what may have spent it is in blocks that bitcoind does not have. */
    private record Absent(LookUp lookUp) implements Message {
    }

    /** @param abandoned how many blocks had been abandoned when it began */
    private record LookUp(ChannelRef ref, Inquiry inquiry, Set<OutPoint> outputs, long abandoned) {
    }

    /**
     * What was looked up for a channel.
     *
     * @param undoneFrom the lowest block the channel has seen that is gone, if one is
     * @param height where the chain was afterwards
     */
    private record LookedUp(LookUp lookUp, Optional<Integer> undoneFrom, List<SpendSearch.Found> spends, int height)
            implements Message {
    }

    /** Its outputs are looked up when the channel asks again. */
    private record NotLookedUp(LookUp lookUp) implements Message {
    }

    private final ActorRef<Message> self;
    private final Chain chain;
    private final ChainView view;
    private final BiConsumer<ChannelRef, Command> channels;
    private final Consumer<Throwable> blind;
    private final BlockAudience audience;
    private final Fundings fundings;
    private final WatchedOutputs outputs = new WatchedOutputs();
    private final MempoolLookups mempool;
    /** Of fundings that may never have been there: nobody else waits for them. */
    private final SpendLookups missing;
    private final SpendLookups spent;
    private final Inquiries inquiries;
    private final RareWarning trouble = new RareWarning();
    private long abandoned;

    /** @param blind told why nothing of the chain will be heard any more: a node must not go on like that */
    public static Behavior<Message> create(Chain chain, ChainView view, BiConsumer<ChannelRef, Command> channels,
            Consumer<Throwable> blind) {
        return Behaviors.setup(context -> new ChainWatcher(chain, view, channels, blind, context));
    }

    private ChainWatcher(Chain chain, ChainView view, BiConsumer<ChannelRef, Command> channels,
            Consumer<Throwable> blind, ActorContext<Message> context) {
        super(context);
        this.blind = blind;
        this.chain = chain;
        this.view = view;
        this.channels = channels;
        this.fundings = new Fundings(channels, this::spliceIsGone);
        this.inquiries = new Inquiries(channels, view::height);
        this.audience = new BlockAudience(channels, inquiries::holdsBlocksBack);
        this.self = context.getSelf();
        this.mempool = new MempoolLookups(chain, spend -> self.tell(new Unconfirmed(spend)));
        this.missing = new SpendLookups(chain, () -> view.tip().height(), 1);
        this.spent = new SpendLookups(chain, () -> view.tip().height(), MOST_WALKS);
        chain.resume(view.tip(), listener());
    }

    private BlockListener listener() {
        return new BlockListener() {
            @Override
            public CompletionStage<Void> connected(Block block) {
                CompletableFuture<Void> done = new CompletableFuture<>();
                self.tell(new Connected(block, done));
                return done;
            }

            @Override
            public CompletionStage<Void> disconnected(Block block) {
                CompletableFuture<Void> done = new CompletableFuture<>();
                self.tell(new Disconnected(block, done));
                return done;
            }

            @Override
            public void upToDate(boolean recent) {
                heard(recent);
            }

            @Override
            public void behind(int height) {
                view.behind(height);
            }

            @Override
            public void unconfirmed(ChainTransaction transaction) {
                self.tell(new Unconfirmed(transaction));
            }

            @Override
            public void interrupted(ChainException cause) {
                LOG.warn("the chain cannot be followed at the moment: {}", cause.getMessage());
                Optional.of(cause).filter(view::hasLostTrack).ifPresent(blind);
            }
        };
    }

    /** Called by the chain's thread. */
    private void heard(boolean recent) {
        view.upToDate(recent);
        mempool.lookAgain(() -> outputs.of(fundings::isAtStake))
                .thenAccept(round -> chain.tip().thenAccept(tip -> self.tell(new MempoolKnown(round, tip.height()))));
        if (!view.areCurrent()) {
            view.awaitFeeRates(chain.feeRates());
        }
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onMessage(Message.class, this::onMessage).build();
    }

    private Behavior<Message> onMessage(Message message) {
        try {
            receive(message);
        } catch (RuntimeException | Error failed) {
            blind.accept(failed);
            throw failed;
        }
        return this;
    }

    private void receive(Message message) {
        switch (message) {
            case Blocks blocks -> audience.wakes(blocks.ref(), view.height());
            case Sleeps sleeps -> audience.sleeps(sleeps.ref());
            case WatchFunding watch -> watchFunding(watch);
            case WatchOutputs watch -> watchOutputs(watch.ref(), watch.watch());
            case Forget forget -> forget(forget.ref());
            case InTurn turn -> turn.action().run();
            case Unconfirmed seen -> outputs.spentBy(seen.transaction(), (ref, output) -> {
                mempool.told(seen.transaction());
                channels.accept(ref, new Command.OutputSpentUnconfirmed(output, seen.transaction().raw()));
            });
            case MempoolUnknown unknown -> unknown.inquiry().lacksMempool(unknown.rounds());
            case MempoolKnown known -> inquiries.knowMempool(known.round(), known.height());
            case Connected connected -> {
                connected(connected.block());
                connected.done().complete(null);
            }
            case Disconnected disconnected -> {
                disconnected(disconnected.block());
                disconnected.done().complete(null);
            }
            case Placed placed when placed.lookUp().abandoned() == abandoned && isWanted(placed.lookUp()) ->
                    fundings.confirmed(placed.lookUp().ref(), placed.found(), view.tip().height());
            case Absent(LookUp asked) -> fundings.tellIfUnconfirmed(asked.ref(), asked.outputs());
            case LookedUp result when isWanted(result.lookUp()) -> lookedUp(result);
            case NotLookedUp failed when isWanted(failed.lookUp()) -> notLookedUp(failed.lookUp());
            case Placed perhapsUndone -> { }
            case LookedUp late -> { }
            case NotLookedUp late -> { }
        }
    }

    private void forget(ChannelRef ref) {
        audience.forget(ref);
        fundings.forget(ref);
        outputs.unwatch(ref);
        inquiries.forget(ref);
    }

    private boolean isWanted(LookUp lookUp) {
        return inquiries.get(lookUp.ref()) == lookUp.inquiry();
    }

    private void watchFunding(WatchFunding request) {
        ChannelRef ref = request.ref();
        OutPoint funding = request.watch().funding();
        if (!inquiries.asks(ref, funding).isAbout(funding) || fundings.isGoneSplice(ref)) {
            // A splice has spent the output that was watched, or a reorganisation has undone the splice.
            outputs.unwatch(ref);
            fundings.forget(ref);
            inquiries.beginAnew(ref, funding);
        } else if (inquiries.get(ref).knowsClose()) {
            // Its close is undone, and it has forgotten all that it was told of it.
            outputs.unwatch(ref);
            inquiries.beginAnew(ref, funding);
        }
        if (outputs.isWatched(ref, funding)) {
            if (fundings.seeksAgain(ref)) {
                seekAgain(ref, request.watch());
            }
            return;
        }
        fundings.watch(ref, request.watch());
        LookUp lookUp = begin(ref, Set.of(funding));
        int told = view.height();
        CompletionStage<LookedUp> found = unspentAt(lookUp, request.watch(), told).thenCompose(at ->
                at.orElse(-1) >= told
                ? CompletableFuture.completedFuture(new LookedUp(lookUp, Optional.empty(), List.of(), at.getAsInt()))
                : Fundings.spends(chain, isKnown(request.watch()) ? spent : missing, request.watch(),
                        () -> self.tell(new Absent(lookUp))).thenCompose(all -> atTip(lookUp, Optional.empty(), all)));
        tellSelf(lookUp, withMempool(lookUp, found));
    }

    private static boolean isKnown(Effect.WatchFunding watch) {
        return watch.place().isPresent() || watch.splice();
    }

    /** The channel has not caught up before it has asked what has become of the output that the splice spent. */
    private void spliceIsGone(ChannelRef ref) {
        inquiries.get(ref).toldSpliceIsGone();
    }

    /** A spent output does not show its block, and nobody tells when a close of which we have not heard is gone. */
    private void seekAgain(ChannelRef ref, Effect.WatchFunding watch) {
        unspentAt(new LookUp(ref, inquiries.get(ref), Set.of(), abandoned), watch, view.height()).exceptionally(why -> {
            LOG.debug("channel {}: its funding is looked for again after the next block: {}", ref, why.getMessage());
            return OptionalInt.empty();
        });
    }

    private LookUp begin(ChannelRef ref, Set<OutPoint> fresh) {
        fresh.forEach(output -> outputs.watch(ref, output));
        inquiries.get(ref).lookingUp();
        return new LookUp(ref, inquiries.get(ref), fresh, abandoned);
    }

    private CompletionStage<LookedUp> atTip(LookUp lookUp, Optional<Integer> undone, List<SpendSearch.Found> spends) {
        return chain.tip().thenApply(tip -> new LookedUp(lookUp, undone, spends, tip.height()));
    }

    /** A later commitment or a preimage in the mempool must be known before the channel goes on. */
    private <T> CompletionStage<T> withMempool(LookUp lookUp, CompletionStage<T> result) {
        long rounds = mempool.rounds();
        return result.thenCompose(found -> !fundings.isAtStake(lookUp.ref()) ? result
                : mempool.look(lookUp.outputs()).thenApply(known -> {
            if (!known) {
                self.tell(new MempoolUnknown(lookUp.inquiry(), rounds));
            }
            return found;
        }));
    }

    private void tellSelf(LookUp lookUp, CompletionStage<LookedUp> result) {
        result.thenCompose(found -> SpendSearch.requireFollowed(chain, view.tip(), found.height())
                .thenApply(same -> found)).whenComplete((found, failure) -> {
            if (failure != null) {
                // Of an outage one line tells, not one for each channel.
                boolean away = ChainException.is(failure, ChainException.Kind.UNREACHABLE, ChainException.Kind.BUSY);
                boolean itsOwn = ChainException.is(failure, ChainException.Kind.UNKNOWN_BLOCK);
                LOG.atLevel(away ? Level.DEBUG : itsOwn ? Level.WARN : trouble.level(failure)).log(
                        "channel {}: {} outputs could not be looked up, it will ask again: {}", lookUp.ref(),
                        lookUp.outputs().size(), failure.getMessage());
                self.tell(new NotLookedUp(lookUp));
            } else {
                self.tell(found);
            }
        });
    }

    private CompletionStage<OptionalInt> unspentAt(LookUp lookUp, Effect.WatchFunding watch, int told) {
        return fundings.unspentAt(chain, lookUp.ref(), watch, told, place -> self.tell(new Placed(lookUp, place)),
                () -> self.tell(new InTurn(() -> fundings.pruned(lookUp.ref()))));
    }

    /** What was spent before it was watched is looked up; what the channel has seen is compared with the chain once. */
    private void watchOutputs(ChannelRef ref, Effect.WatchOutputs request) {
        fundings.paid(ref);
        boolean first = inquiries.asks(ref, request.funding()).asksForOutputs();
        Set<OutPoint> fresh = inquiries.get(ref).fresh(request, output -> outputs.isWatched(ref, output));
        if (fresh.isEmpty() && !first) {
            return;
        }
        LookUp lookUp = begin(ref, fresh);
        CompletionStage<Optional<Integer>> gone = first ? SpendSearch.firstGone(chain, request.seen(), view.height())
                : CompletableFuture.completedFuture(Optional.empty());
        Set<OutPoint> untaken = new HashSet<>(fresh);
        untaken.removeAll(request.taken());
        // What blocks that are gone have created may be in none: pruned ones must not keep the channel from hearing so.
        tellSelf(lookUp, gone.thenCompose(undone -> withMempool(lookUp, spent.find(first && undone.isEmpty() ? untaken
                        : fresh, request.fromHeight(), undone.isEmpty() ? request.taken() : fresh))
                // The tip last: what has left the mempool may be in a new block.
                .thenCompose(spends -> atTip(lookUp, undone, spends))));
    }

    private void lookedUp(LookedUp result) {
        LookUp lookUp = result.lookUp();
        ChannelRef ref = lookUp.ref();
        if (lookUp.abandoned() != abandoned) {
            // What was found may be in a block that is gone, and was told to be gone before it is told at all.
            notLookedUp(lookUp);
            return;
        }
        lookUp.inquiry().lookedUp(result.height(), result.undoneFrom().isPresent());
        result.undoneFrom().ifPresent(height -> {
            channels.accept(ref, new Command.BlocksUndone(height));
            // Another transaction may have spent the funding output, in an earlier block: all is looked up again.
            outputs.unwatch(ref);
        });
        if (result.spends().isEmpty()) {
            fundings.tellIfUnconfirmed(ref, lookUp.outputs());
        }
        result.spends().forEach(found -> tellSpent(ref, found.output(), found.transaction(), found.block()));
        inquiries.tellIfCaughtUp(ref);
    }

    private void notLookedUp(LookUp lookUp) {
        outputs.unwatch(lookUp.ref(), lookUp.outputs());
        lookUp.inquiry().notLookedUp();
    }

    private void tellSpent(ChannelRef ref, OutPoint output, ChainTransaction transaction, Tip block) {
        channels.accept(ref, new Command.OutputSpent(output, transaction.raw(), block.height(), block.hash()));
        inquiries.get(ref).toldSpent(output);
    }

    private void connected(Block block) {
        view.advance(block.tip());
        mempool.newBlock();
        if (view.isSilent()) {
            inquiries.missed(block.height(), mempool.rounds());
        }
        for (ChainTransaction transaction : block.transactions()) {
            outputs.spentBy(transaction, (ref, output) -> tellSpent(ref, output, transaction, block.tip()));
            fundings.mined(transaction, block);
        }
        fundings.tellDeep(block.height());
        view.awaitFeeRates(chain.feeRates());
        view.audience(audience.connected(block.height()));
        inquiries.tellWhoHasCaughtUp();
    }

    private void disconnected(Block block) {
        abandoned++;
        view.advance(block.parent());
        fundings.undone(block.height());
        audience.undone(block.height());
    }
}
