package lnhub.actors.gossip;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.RareWarning;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.routing.gossip.FundingOutput;
import lnhub.routing.gossip.IgnoreReason;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the chain says of channels: that their funding output is there, and one day that it is spent. */
final class FundingWatch {
    private static final Logger LOG = LoggerFactory.getLogger(FundingWatch.class);
    private static final int UNKNOWN = -1;
    /** After a long stop every stored update is stale. Peers get this long to bring newer ones. */
    private static final long REFRESH_SECONDS = 3_600;

    private final ActorContext<GossipCommand> context;
    private final TimerScheduler<GossipCommand> timers;
    private final GossipServices services;
    private final GossipValidation validation;
    private final IntConsumer heights;
    private final BiConsumer<FundingLookups.Lookup, Outcome> funded;
    private final FundingLookups lookups;
    private final FundingRecheck recheck;
    private final FundingOutputs spends;
    private final long startedSeconds;
    private final RareWarning trouble = new RareWarning();
    private Optional<Subscription> blocks = Optional.empty();
    /** Of each answer of the chain or a member that the rules have not spoken about yet, in their order. */
    private final Deque<List<ShortChannelId>> beingJudged = new ArrayDeque<>();
    private int blockHeight = UNKNOWN;
    /** Of the last block whose spends are in the view. */
    private int judgedHeight = UNKNOWN;

    /** @param heights told every new height @param funded told what the rules made of a funding output */
    FundingWatch(ActorContext<GossipCommand> context, TimerScheduler<GossipCommand> timers, GossipServices services,
            GossipValidation validation, IntConsumer heights, BiConsumer<FundingLookups.Lookup, Outcome> funded) {
        this.context = context;
        this.timers = timers;
        this.services = services;
        this.validation = validation;
        this.heights = heights;
        this.funded = funded;
        this.startedSeconds = services.nowSeconds();
        this.spends = services.graph().fundings();
        this.lookups = new FundingLookups(services.limits(), this::ask);
        this.recheck = new FundingRecheck(context, services.chain(), validation);
    }

    /** Before this nothing can be judged: whether a channel is buried deep enough depends on it. */
    boolean isKnown() {
        return blockHeight != UNKNOWN;
    }

    int blockHeight() {
        return blockHeight;
    }

    /** As high as the blocks go whose spends the graph shows; unknown until the stored channels are rechecked. */
    int judgedHeight() {
        return recheck.isOver() ? judgedHeight : UNKNOWN;
    }

    /** Whether the graph shows every spend. */
    boolean hasCaughtUp() {
        return judgedHeight() != UNKNOWN;
    }

    FundingRecheck recheck() {
        return recheck;
    }

    Optional<OutPoint> funding(ShortChannelId shortChannelId) {
        return spends.funding(shortChannelId);
    }

    /** Of a channel of ours, which nobody has looked up. */
    void watch(OutPoint funding, ShortChannelId shortChannelId) {
        spends.watch(funding, shortChannelId);
    }

    /** Channels that another member has looked up enter the graph: watched from now on. */
    void takingOver(List<SharedGossip.Funded> channels) {
        channels.forEach(channel -> channel.funding().ifPresent(
                outPoint -> spends.watch(outPoint, channel.shortChannelId())));
        beingJudged.add(channels.stream().map(SharedGossip.Funded::shortChannelId).toList());
    }

    /** They have entered. */
    void tookOver() {
        beingJudged.remove();
    }

    /** How an announcement is judged now, which may lead to a question to the chain. */
    GossipValidation.Step step(GossipPeer sender, ChannelAnnouncement m) {
        int height = blockHeight;
        return lookups.hasPlaceFor(sender, services.rules().maxWaiting()) ? view -> view.receive(m, height)
                : view -> new Outcome.Ignored(IgnoreReason.TOO_MANY_WAITING);
    }

    FundingLookups lookups() {
        return lookups;
    }

    void close() {
        blocks.ifPresent(Subscription::close);
    }

    void start(GossipInternal.Start m) {
        blocks = Optional.of(services.chain().subscribe(m.tip().height() + 1, new BlockFeed(context.getSelf())));
        judgedHeight = m.tip().height();
        height(m.tip().height());
        recheck.resume();
    }

    void answered(GossipInternal.FundingAnswer m) {
        Optional<FundingLookups.Lookup> lookup = lookups.answered(m.shortChannelId());
        if (lookup.isEmpty()) {
            return;
        }
        long now = services.nowSeconds();
        Optional<FundingOutput> output =
                m.unspent().map(unspent -> new FundingOutput(unspent.scriptPubkey(), unspent.amountSat()));
        ChannelAnnouncement announced = lookup.get().announcement();
        Bytes script = FundingOutput.script(announced.bitcoinKey1(), announced.bitcoinKey2());
        // Watched before the rules have spoken, because a block may come before they do. Not what pays to other keys:
        // a forger can name every output of the chain.
        m.unspent().filter(unspent -> unspent.scriptPubkey().equals(script)).map(Unspent::outPoint)
                .ifPresent(outPoint -> spends.watch(outPoint, m.shortChannelId()));
        judge(lookup.get(), view -> view.fundingAnswered(m.shortChannelId(), output, now));
    }

    /** A block that was pruned does not come back: the channel is kept as unchecked. */
    void pruned(ShortChannelId shortChannelId) {
        long now = services.nowSeconds();
        lookups.answered(shortChannelId)
                .ifPresent(lookup -> judge(lookup, view -> view.fundingPruned(shortChannelId, now)));
    }

    private void judge(FundingLookups.Lookup lookup, GossipValidation.Step answer) {
        beingJudged.add(List.of(lookup.shortChannelId()));
        validation.submit(answer, outcome -> {
            beingJudged.remove();
            funded.accept(lookups.judged(lookup), outcome);
        });
    }

    void rechecked(GossipInternal.Rechecked m) {
        recheck.answered(m);
        m.failure().ifPresent(cause -> failed(new GossipInternal.ChainFailed(Optional.empty(), cause)));
    }

    void failed(GossipInternal.ChainFailed m) {
        LOG.atLevel(trouble.level(m.cause())).log("the chain does not answer, gossip waits {}: {}",
                services.limits().retry(), m.cause().toString());
        m.shortChannelId().ifPresent(lookups::failed);
        timers.startSingleTimer("chain", new GossipInternal.AskChain(), services.limits().retry());
    }

    void askAgain() {
        lookups.resume();
        if (isKnown()) {
            recheck.resume();
        } else {
            askTip();
        }
    }

    void connected(GossipInternal.BlockConnected m) {
        lookups.blockSeen();
        List<ShortChannelId> closed = spends.closedBy(m.spent());
        long now = services.nowSeconds();
        validation.submit(view -> {
            NetworkView next = view;
            for (ShortChannelId shortChannelId : closed) {
                next = next.fundingSpent(shortChannelId, m.height());
            }
            return new Outcome.Accepted(Math.abs(now - startedSeconds) < REFRESH_SECONDS
                    ? next.withoutSpent(m.height()) : next.pruned(m.height(), now), List.of());
        }, outcome -> {
            judgedHeight = m.height();
            // What has left the graph, or never entered it; but not what is about to enter.
            spends.keepOnly(validation.view().graph(),
                    beingJudged.stream().flatMap(List::stream).collect(Collectors.toSet()));
            m.done().complete(null);
        });
        height(m.height());
    }

    void disconnected(GossipInternal.BlockDisconnected m) {
        lookups.blockSeen();
        validation.submit(view -> new Outcome.Accepted(view.rolledBackTo(m.height() - 1), List.of()),
                outcome -> {
                    judgedHeight = m.height() - 1;
                    m.done().complete(null);
                });
        height(m.height() - 1);
    }

    private void height(int height) {
        blockHeight = height;
        heights.accept(height);
    }

    /** With its answer the chain is followed, and peers and other members are listened to. */
    void askTip() {
        context.pipeToSelf(services.chain().tip(), (tip, failure) -> failure == null
                ? new GossipInternal.Start(tip) : new GossipInternal.ChainFailed(Optional.empty(), failure));
    }

    private void ask(ShortChannelId shortChannelId) {
        context.pipeToSelf(services.chain().unspentOutput(shortChannelId), (unspent, failure) -> failure == null
                ? new GossipInternal.FundingAnswer(shortChannelId, unspent) : failed(shortChannelId, failure));
    }

    private static GossipCommand failed(ShortChannelId shortChannelId, Throwable failure) {
        return failure instanceof ChainException chain && chain.kind() == ChainException.Kind.UNKNOWN_BLOCK
                ? new GossipInternal.FundingPruned(shortChannelId)
                : new GossipInternal.ChainFailed(Optional.of(shortChannelId), failure);
    }
}
