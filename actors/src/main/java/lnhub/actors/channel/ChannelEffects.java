package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.routing.forward.RelayPolicy;

/** Does what decisions want done. Nothing here decides anything. */
final class ChannelEffects {
    /** How many callers may wait for one channel. */
    private static final int MAX_WAITING = 16;

    /** The timer of the signature that updates are gathered for. */
    private static final String SIGN = "sign";
    /** A connection without a peer has ended by then. */
    private static final Duration PEER_ASKED_WITHIN = Duration.ofSeconds(90);
    /** As in Eclair: about what a failure takes to come back over a few hops. */
    private static final long LONGEST_FAILURE_DELAY_MS = 1_000;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final ChannelRef ref;
    private final ChannelServices services;
    private final Entities entities;
    private final ActorContext<ChannelCommand> context;
    private final TimerScheduler<ChannelCommand> timers;
    private final OnChainEffects onChain;
    private final SpliceEffects splices;
    private final PeerLink peer;
    private final List<ActorRef<Effect.Outcome>> waiting = new ArrayList<>();
    private Optional<ActorRef<Effect.Outcome>> asking = Optional.empty();
    private boolean answered;
    private Optional<ErrorMessage> errorOncePublished = Optional.empty();
    private boolean signsOnAnswer;
    /** How many connections had ended when the peer's entity last said that it has this channel durably. */
    private OptionalInt registered = OptionalInt.empty();
    /** The chain's height when the channel was read from the journal. */
    private int recoveredAt;
    /** From before a splice, that our channel_update is still published under. */
    private List<ShortChannelId> formerIds = List.of();

    ChannelEffects(ChannelRef ref, ChannelServices services, Entities entities,
            ActorContext<ChannelCommand> context, TimerScheduler<ChannelCommand> timers, PeerLink peer) {
        this.ref = ref;
        this.peer = peer;
        this.services = services;
        this.entities = entities;
        this.context = context;
        this.timers = timers;
        ActorRef<ChannelCommand> self = context.getSelf();
        this.onChain = new OnChainEffects(ref, services, command -> self.tell(new ChannelCommand.Tell(command)));
        this.splices = new SpliceEffects(ref, services,
                AkkaKryoSerializer.registry(context.getSystem()).clusterVersion(),
                command -> self.tell(new ChannelCommand.Tell(command)));
    }

    /** See {@link lnhub.protocol.channel.Context}. */
    Optional<Bytes> walletScript() {
        return onChain.walletScript();
    }

    /** @return whether there is room: else the caller is told no, and what it asks for must not be done */
    boolean expect(ChannelCommand.Ask ask) {
        ActorRef<Effect.Outcome> replyTo = ask.replyTo();
        if (waiting.size() >= MAX_WAITING) {
            replyTo.tell(new Effect.Outcome.Refused("too many callers wait for this channel already"));
            return false;
        }
        if (ask.command() instanceof Command.Open || ask.command() instanceof Command.OpenFrom) {
            // No list shows it before the peer has agreed: who has stopped waiting finds nothing, and opens another.
            context.watchWith(replyTo, new ChannelCommand.Tell(new Command.GiveUpOpening("nobody waits for it")));
        } else {
            context.watch(replyTo);
        }
        waiting.add(replyTo);
        asking = Optional.of(replyTo);
        return true;
    }

    /** Who has stopped waiting leaves its place: a closing may take days, and the order to force it must find one. */
    void gone(ActorRef<?> caller) {
        waiting.removeIf(caller::equals);
    }

    boolean hasAnswered() {
        return answered;
    }

    /** What an earlier incarnation has recorded may have reached no mempool, whatever this process has followed. */
    int followedSince() {
        return Math.max(services.chain().view().followedSince(), recoveredAt);
    }

    /** What was told to an incarnation that could not record it must be told again. */
    void asksAnew(long incarnation) {
        LocalChannelEntities here = services.node().localEntities();
        services.chain().watcher().tell(new ChainWatcher.Forget(ref));
        services.chain().watcher().tell(new ChainWatcher.InTurn(() -> here.answers(ref, incarnation)));
    }

    void recovered(ChannelState state) {
        recoveredAt = services.chain().view().height();
        if (state instanceof Live live) {
            register(live, live.funded().params().channelId());
            services.chain().watcher().tell(new ChainWatcher.Blocks(ref));
            tellGossipIfEnding(live);
        }
    }

    /** Its last host may have gone before the network was told that nothing goes through it any more. */
    private void tellGossipIfEnding(Live live) {
        ChannelParams params = live.funded().params();
        boolean spent = live instanceof OnChain ended && ended.spentBy().isPresent();
        if (params.announced() && !live.mayForwardLater() && !spent) {
            RelayPolicy wanted = services.node().channels().policy(ref);
            live.funded().shortChannelId().ifPresent(id -> tellGossip(new NodeChannel(ref, params,
                    live.funded().funding().output(), id,
                    live.funded().remoteAlias(), false, 0, 0, wanted).with(wanted)));
        }
    }

    void stateChanged(ChannelState before, ChannelState after) {
        if (after instanceof Live live && !(before instanceof Live)) {
            register(live, live.funded().params().channelId());
            services.chain().watcher().tell(new ChainWatcher.Blocks(ref));
        }
        if (before instanceof Live && !(after instanceof Live)) {
            services.chain().watcher().tell(new ChainWatcher.Forget(ref));
            ((Live) before).funded().routingId().ifPresent(this::endGossip);
            formerIds.forEach(this::endGossip);
        } else if (before instanceof Live was && after instanceof Live is) {
            // An alias gives way to the short channel id, or a reorganisation has moved a splice.
            was.funded().routingId().filter(id -> !is.funded().routingId().equals(Optional.of(id))
                    && !formerIds.contains(id)).ifPresent(this::endGossip);
        }
        splices.stateChanged(before, after);
    }

    /** Now and then: a short channel id from before a splice is spoken for only while it forwards. */
    void endRetiredIds() {
        if (!formerIds.isEmpty()) {
            services.node().channels().get(ref).ifPresent(this::keepForwardingIds);
        }
    }

    private void keepForwardingIds(NodeChannel channel) {
        int height = services.chain().view().height();
        List<ShortChannelId> forwarding = channel.former().stream().map(FormerFunding::shortChannelId)
                .filter(id -> !id.equals(channel.shortChannelId()) && !channel.hasRetired(id, height)).toList();
        formerIds.stream().filter(id -> !forwarding.contains(id)).forEach(this::endGossip);
        formerIds = forwarding;
    }

    private void endGossip(ShortChannelId id) {
        services.node().gossip().tell(new GossipCommand.LocalChannelClosed(id));
    }

    void sleeps(boolean asleep) {
        services.node().channels().seen(ref).ifPresent(seen -> {
            if (asleep && seen.state() instanceof Live live) {
                services.node().localEntities().fallenAsleep().put(ref,
                        new WakeTable.Sleeper(ref.toHex(), seen.revision(), live.funded().funding().outPoint(),
                                live.funded().funding().spliced().isPresent()));
            }
        });
        services.chain().watcher().tell(asleep ? new ChainWatcher.Sleeps(ref) : new ChainWatcher.Blocks(ref));
    }

    /** The process that has stored it may be another one, whose table this one has not read yet. */
    void announce(boolean disable) {
        services.node().channels().setDisabled(ref, disable);
    }

    /** Our channel_update follows from it. A channel that ended is first unusable, then gone. */
    void tellGossip(NodeChannel channel) {
        ChannelParams params = channel.params();
        boolean disabled = services.node().channels().disabled().contains(ref);
        services.node().gossip().tell(new GossipCommand.LocalChannelUpdate(ref, channel.shortChannelId(),
                channel.remoteAlias(), channel.peer(), channel.funding().capacitySat(), params.announced(),
                channel.usable(), channel.policy(), peer.connection(), disabled,
                channel.former().stream().map(FormerFunding::shortChannelId).reduce((_, last) -> last)));
        keepForwardingIds(channel);
        // For payers whose graph has only the former id. The peer knows the new one.
        formerIds.stream().filter(_ -> params.announced()).forEach(id -> services.node().gossip().tell(
                new GossipCommand.LocalChannelUpdate(ref, id, Optional.empty(), channel.peer(),
                        channel.funding().capacitySat(), true, channel.usable(), channel.policy(), Optional.empty(),
                        disabled, Optional.empty())));
    }

    private void register(Live live, Bytes32 channelId) {
        entities.peer(live.funded().params().remoteNodeId()).tell(new PeerCommand.Register(ref, channelId));
    }

    void registered() {
        registered = OptionalInt.of(peer.ended());
    }

    boolean isRegistered() {
        return registered.equals(OptionalInt.of(peer.ended()));
    }

    /**
     * Until the peer's entity has it durably: a peer must never hear that a channel with money in it is unknown. A
     * failover can take that record from under the entity, which ends its connection when it is read again. Without a
     * connection nobody would notice.
     */
    void registerAgain(ChannelState state) {
        if ((!isRegistered() || peer.connection().isEmpty()) && state instanceof Live live) {
            register(live, live.funded().params().channelId());
        }
    }

    void stop() {
        onChain.stop();
    }

    /** Nothing is left of this channel that its peer could speak of. */
    void ended(PublicKey remoteNodeId) {
        entities.peer(remoteNodeId).tell(new PeerCommand.Ended(ref));
    }

    void run(List<? extends Effect> effects, ChannelState state) {
        boolean publishes = effects.stream().anyMatch(Effect.PublishTx.class::isInstance);
        boolean published = false;
        for (Effect effect : effects) {
            if (effect instanceof Effect.PublishTx publish) {
                onChain.run(publish).thenRun(answerAfter(effects));
                published = true;
            } else if (published && effect instanceof Effect.Send(ErrorMessage error)) {
                // The peer answers an error with its own commitment, which must not reach the mempool before ours.
                errorOncePublished = Optional.of(error);
            } else if (!publishes || !(effect instanceof Effect.Answer)) {
                run(effect, state);
            }
        }
        // What comes from now on is for all who wait.
        asking = Optional.empty();
    }

    /** "Published" is said only once the chain has the transaction: blocks mined from then on can hold it. */
    private Runnable answerAfter(List<? extends Effect> effects) {
        ActorRef<ChannelCommand> self = context.getSelf();
        List<ChannelCommand> answers = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Answer answer) {
                answers.add(new ChannelCommand.Published(answer.outcome()));
            }
        }
        return () -> answers.forEach(self::tell);
    }

    private void run(Effect effect, ChannelState state) {
        switch (effect) {
            case Effect.SendBinding send -> peer.send(send.message());
            case Effect.Send send -> peer.send(send.message());
            case Effect.PublishTx publish -> onChain.run(publish);
            case Effect.PublishAgain publish -> onChain.run(publish);
            case Effect.PublishClaim publish -> onChain.publish(publish.publication());
            case Effect.PublishClaimAgain publish -> onChain.publish(publish.publication());
            case Effect.Disconnect disconnect -> peer.close(disconnect.reason());
            case Effect.RequestSign sign -> requestSign(sign);
            case Effect.FundChannel fund -> fund(fund);
            case Effect.FindFunding find -> onChain.run(find);
            case Effect.ReleaseFunding release -> onChain.run(release);
            case Effect.WatchFunding watch -> onChain.run(watch);
            case Effect.WatchOutputs watch -> onChain.run(watch);
            case Effect.FindWallet find -> onChain.run(find);
            case Effect.RequestSweeps request -> onChain.run(request);
            case Effect.StoreRevoked store -> onChain.run(store);
            case Effect.FindRevokedHtlcs find -> onChain.run(find);
            case Effect.ForgetRevoked forget -> onChain.run(forget);
            case Effect.PrepareSplice prepare -> splices.run(prepare);
            case Effect.PruneRevoked prune -> splices.run(prune);
            case Effect.Alert alert -> onChain.run(alert);
            case Effect.TellExpiring expiring -> tell(expiring.outgoing(),
                    new Command.UpstreamExpiring(origin(expiring.htlcId()), expiring.height()));
            case Effect.OfferTo offer -> tell(offer.outgoing(), new Command.OfferHtlc(offer.offer()));
            case Effect.Hold hold -> services.node().deciders().accept(hold.forward());
            case Effect.Deliver deliver -> services.node().payees().deliver(ref, deliver);
            case Effect.SendReceipt send -> services.node().payees().resolve(ref, send.receipt());
            case Effect.DelayFailure delay -> timers.startSingleTimer(
                    new ChannelCommand.Tell(new Command.FailDelayed(delay.htlcId())),
                    Duration.ofMillis(RANDOM.nextLong(LONGEST_FAILURE_DELAY_MS)));
            case Effect.TellTaken taken -> taken(taken.origin());
            case Effect.TellRefused refused -> refused(refused);
            case Effect.SettleUpstream settle -> settle(settle);
            case Effect.AckSettlement ack -> tell(ack.outgoing(), new Command.SettleAcked(origin(ack.htlcId())));
            case Effect.AskFloor ask -> tell(ask.incoming(), new Command.FloorAsked(ref));
            case Effect.TellFloor told -> tell(told.outgoing(), new Command.FloorTold(ref, told.floor()));
            case Effect.StoreForwards forwards -> store(forwards);
            case Effect.AnnounceChannel open -> announce(open);
            case Effect.ChannelIdAssigned assigned -> peer.tell(new ConnectionCommand.Route(assigned.channelId(), ref));
            case Effect.Answer answer -> answerOnceKnown(answer.outcome());
        }
    }

    private void announce(Effect.AnnounceChannel open) {
        services.node().gossip().tell(
                new GossipCommand.LocalChannelAnnounced(open.announcement(), open.capacitySat(), open.funding()));
    }

    private Origin origin(long htlcId) {
        return new Origin.Forwarded(ref, htlcId);
    }

    private void store(Effect.StoreForwards store) {
        services.tables().forwards().tell(new ForwardLog.Store(ref, store.forwards()));
    }

    /** At once, behind what already waits in the mailbox; or behind what comes within some time. */
    private void requestSign(Effect.RequestSign request) {
        signsOnAnswer = false;
        ChannelCommand sign = new ChannelCommand.Tell(new Command.Sign());
        Duration wait = services.settings().signDelay().multipliedBy(request.patience())
                .plusMillis(request.afterMs());
        if (wait.isZero()) {
            timers.cancel(SIGN);
            context.getSelf().tell(sign);
        } else {
            timers.startSingleTimer(SIGN, sign, wait);
        }
    }

    /**
     * An HTLC that is signed cannot be taken back. With a phone that has gone without a word it would stay until it
     * expires, and cost the channel: who was silent is asked first (BOLT 2, "Committing Updates So Far").
     */
    void askPeer(boolean lowersFee) {
        if (lowersFee) {
            // A pong is no consent to a rate that was lost between processes: then the connection ends instead.
            peer.tellCounts();
        }
        signsOnAnswer = true;
        peer.connection().ifPresent(connection -> {
            connection.tell(new ConnectionCommand.AskPeer(context.getSelf()));
            // Between processes the question may get lost.
            timers.startSingleTimer(SIGN, new ChannelCommand.PeerIsThere(connection), PEER_ASKED_WITHIN);
        });
    }

    /** @return whether to sign now. The answer to an earlier question shows no consent to a lower fee rate */
    boolean peerIsThere(boolean lowersFee) {
        peer.heard();
        if (lowersFee && !signsOnAnswer) {
            return false;
        }
        signsOnAnswer = false;
        timers.cancel(SIGN);
        return true;
    }

    private void fund(Effect.FundChannel fund) {
        // Another process may keep the wallet, and must keep this channel's fee reserve too.
        CompletionStage<Void> known = services.node().channels().funding(ref, true);
        context.pipeToSelf(known.thenCompose(heard -> services.chain().publisher()
                .fund(fund.script(), fund.amountSat(), fund.feeratePerKw(), fund.coins())), (funded, failure) -> {
                    if (failure == null) {
                        return new ChannelCommand.Tell(new Command.FundingPrepared(funded.signedTx(),
                                new OutPoint(funded.txid(), funded.outputIndex())));
                    }
                    services.node().channels().notFunding(ref);
                    return new ChannelCommand.Tell(new Command.FundingFailed(
                            String.valueOf(StageFailure.cause(failure).getMessage())));
                });
    }

    /** All members must know of an opening before it is paid, see {@link Reflection}. Who pays sees to the reserve. */
    private void answerOnceKnown(Effect.Outcome outcome) {
        if (outcome instanceof Effect.Outcome.FundingWanted) {
            context.pipeToSelf(services.node().channels().funding(ref, false),
                    (heard, never) -> new ChannelCommand.Published(outcome));
        } else {
            answer(outcome);
        }
    }

    private void tell(ChannelRef to, Command command) {
        entities.channel(to).tell(new ChannelCommand.Tell(command));
    }

    private void taken(Origin origin) {
        switch (origin) {
            case Origin.Forwarded from -> tell(from.incoming(), new Command.OfferTaken(from.htlcId(), ref));
            case Origin.Local payment -> services.node().payees().taken(payment, ref);
        }
    }

    private void refused(Effect.TellRefused refused) {
        switch (refused.origin()) {
            case Origin.Forwarded from -> tell(from.incoming(),
                    new Command.OfferRefused(from.htlcId(), ref, refused.failure()));
            case Origin.Local payment -> services.node().payees().refused(payment, ref, refused.failure());
        }
    }

    private void settle(Effect.SettleUpstream settle) {
        switch (settle.origin()) {
            case Origin.Forwarded from -> tell(from.incoming(),
                    new Command.Settle(from.htlcId(), settle.settlement(), Optional.of(ref)));
            case Origin.Local payment -> services.node().payees().settled(payment, ref, settle.settlement());
        }
    }

    /** A refusal at once says nothing to others: a close that is not possible now does not end an opening. */
    void answer(Effect.Outcome outcome) {
        answered = true;
        if (outcome instanceof Effect.Outcome.ClosePublished) {
            errorOncePublished.ifPresent(peer::send);
            errorOncePublished = Optional.empty();
        }
        if (outcome instanceof Effect.Outcome.Refused && asking.isPresent()) {
            waiting.remove(asking.get());
            asking.get().tell(outcome);
            return;
        }
        waiting.forEach(replyTo -> replyTo.tell(outcome));
        if (outcome instanceof Effect.Outcome.Refused) {
            waiting.clear();
        }
    }
}
