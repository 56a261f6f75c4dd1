package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.chain.Publisher;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the effects of a channel's decisions: messages to the peer, to other channels and to whoever waits. */
final class ChannelEffects {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelEffects.class);
    /** How many callers may wait for one channel. */
    private static final int MAX_WAITING = 16;

    /** The timer of the signature that updates are gathered for. */
    private static final String SIGN = "sign";
    /** As in Eclair: about what a failure takes to come back over a few hops. */
    private static final long LONGEST_FAILURE_DELAY_MS = 1_000;
    private static final SecureRandom RANDOM = new SecureRandom();

    final OnChainEffects onChain;
    final SpliceEffects splices;
    private final ChannelRef ref;
    private final ChannelServices services;
    private final Entities entities;
    private final ActorContext<ChannelCommand> context;
    private final ActorRef<ChannelCommand> self;
    private final TimerScheduler<ChannelCommand> timers;
    private final Publisher publisher;
    private final ChannelConnections connections;
    private final List<ActorRef<Effect.Outcome>> waiting = new ArrayList<>();
    private Optional<ActorRef<Effect.Outcome>> asking = Optional.empty();
    private boolean answered;
    private Optional<ErrorMessage> errorOncePublished = Optional.empty();

    ChannelEffects(ChannelRef ref, ChannelServices services, Entities entities,
            ActorContext<ChannelCommand> context, TimerScheduler<ChannelCommand> timers,
            ChannelConnections connections) {
        this.ref = ref;
        this.connections = connections;
        this.services = services;
        this.entities = entities;
        this.context = context;
        this.timers = timers;
        this.publisher = services.chain().publisher();
        this.self = context.getSelf();
        this.onChain = new OnChainEffects(ref, services, command -> self.tell(new ChannelCommand.Tell(command)));
        this.splices = new SpliceEffects(ref, services,
                AkkaKryoSerializer.registry(context.getSystem()).clusterVersion(),
                command -> self.tell(new ChannelCommand.Tell(command)));
    }

    /** @return its command, unless too many callers wait: then this one is refused */
    Optional<Command> admit(ChannelCommand.Ask ask) {
        ActorRef<Effect.Outcome> replyTo = ask.replyTo();
        if (waiting.size() >= MAX_WAITING) {
            replyTo.tell(new Effect.Outcome.Refused("too many callers wait for this channel already"));
            return Optional.empty();
        }
        if (ask.command() instanceof Command.Open || ask.command() instanceof Command.OpenFrom) {
            // No list shows it before the peer has agreed, so a caller that has given up would open a second one.
            context.watchWith(replyTo, new ChannelCommand.Tell(new Command.GiveUpOpening("nobody waits for it")));
        } else {
            context.watch(replyTo);
        }
        waiting.add(replyTo);
        asking = Optional.of(replyTo);
        return Optional.of(ask.command());
    }

    /** Outcomes from now on are for all who wait. */
    void endOfMessage() {
        asking = Optional.empty();
    }

    /** A caller that has given up frees its place: a close may take days, and a force close must find a place. */
    void onCallerGone(ActorRef<?> caller) {
        waiting.removeIf(caller::equals);
    }

    boolean hasAnswered() {
        return answered;
    }

    void run(List<? extends Effect> effects) {
        boolean publishes = effects.stream().anyMatch(Effect.PublishTx.class::isInstance);
        boolean published = false;
        for (Effect effect : effects) {
            if (effect instanceof Effect.PublishTx publish) {
                publisher.publish(publish.transaction()).thenRun(() -> answerPublished(effects));
                published = true;
            } else if (published && effect instanceof Effect.Send(ErrorMessage error)) {
                // The peer answers an error with its own commitment, which must not reach the mempool before ours.
                errorOncePublished = Optional.of(error);
            } else if (!publishes || !(effect instanceof Effect.Answer)) {
                run(effect);
            }
        }
    }

    /** "Published" is answered only once the chain has the transaction: blocks mined from then on can hold it. */
    private void answerPublished(List<? extends Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Answer answer) {
                self.tell(new ChannelCommand.Published(answer.outcome()));
            }
        }
    }

    private void run(Effect effect) {
        ActorRef<ChainWatcher.Message> watcher = services.chain().watcher();
        ActorRef<RevokedLog.Message> revoked = services.tables().revoked();
        switch (effect) {
            case Effect.SendBinding send -> send(send.message());
            case Effect.Send send -> send(send.message());
            case Effect.SignBinding _, Effect.Sign _, Effect.TellSigner _ ->
                    throw new IllegalStateException("the driver runs no effect before the signer has answered");
            case Effect.Ping ping -> connections.ping(ping.overNewConnection());
            case Effect.UseNewConnection _ -> connections.useNew();
            case Effect.CloseNewConnection close -> connections.closeNew(close.reason());
            case Effect.PublishTx publish -> publisher.publish(publish.transaction());
            case Effect.PublishAgain publish -> publisher.publish(publish.transaction());
            case Effect.PublishClaim publish -> publisher.publish(publish.publication());
            case Effect.PublishClaimAgain publish -> publisher.publish(publish.publication());
            case Effect.Disconnect disconnect -> connections.inUse().ifPresent(peer -> peer.close(disconnect.reason()));
            case Effect.RequestSign sign -> requestSign(sign);
            case Effect.FundChannel fund -> fund(fund);
            case Effect.FindFunding find -> onChain.run(find);
            case Effect.ReleaseFunding release -> onChain.run(release);
            case Effect.WatchFunding watch -> watcher.tell(new ChainWatcher.WatchFunding(ref, watch));
            case Effect.WatchOutputs watch -> watcher.tell(new ChainWatcher.WatchOutputs(ref, watch));
            case Effect.FindWallet find -> onChain.run(find);
            case Effect.RequestSweeps request -> onChain.run(request);
            case Effect.StoreRevoked it -> revoked.tell(new RevokedLog.Store(ref, it.firstIndex(), it.htlcs()));
            case Effect.FindRevokedHtlcs find -> revoked.tell(new RevokedLog.Load(ref, find.commitmentNumber()));
            case Effect.ForgetRevoked _ -> revoked.tell(new RevokedLog.Forget(ref));
            case Effect.PrepareSplice prepare -> splices.run(prepare);
            case Effect.PruneRevoked prune -> revoked.tell(new RevokedLog.Prune(ref, prune.belowNumber()));
            case Effect.Alert alert -> LOG.error("channel {}: {}", ref, alert.text());
            case Effect.TellExpiring expiring -> tell(expiring.outgoing(),
                    new Command.UpstreamExpiring(origin(expiring.htlcId()), expiring.height()));
            case Effect.OfferTo offer -> tell(offer.outgoing(), new Command.OfferHtlc(offer.offer()));
            case Effect.Hold hold -> services.node().deciders().accept(hold.forward());
            case Effect.Deliver deliver -> services.node().payees().deliver(ref, deliver);
            case Effect.SendReceipt send -> services.node().payees().resolve(ref, send.receipt());
            case Effect.DelayFailure delay -> timers.startSingleTimer(
                    new ChannelCommand.Tell(new Command.FailDelayed(delay.htlcId())),
                    Duration.ofMillis(RANDOM.nextLong(LONGEST_FAILURE_DELAY_MS)));
            case Effect.TellTaken taken -> tellTaken(taken.origin());
            case Effect.TellRefused refused -> tellRefused(refused);
            case Effect.SettleUpstream settle -> settleUpstream(settle);
            case Effect.AckSettlement ack -> tell(ack.outgoing(), new Command.SettleAcked(origin(ack.htlcId())));
            case Effect.AskFloor ask -> tell(ask.incoming(), new Command.FloorAsked(ref));
            case Effect.TellFloor reply -> tell(reply.outgoing(), new Command.FloorTold(ref, reply.floor()));
            case Effect.StoreForwards forwards -> services.tables().forwards().tell(
                    new ForwardLog.Store(ref, forwards.forwards()));
            case Effect.AnnounceChannel open -> services.node().gossip().tell(
                    new GossipCommand.LocalChannelAnnounced(open.announcement(), open.capacitySat(), open.funding()));
            case Effect.ChannelIdAssigned assigned -> connections.inUse()
                    .ifPresent(peer -> peer.connection.tell(new ConnectionCommand.Route(assigned.channelId(), ref)));
            case Effect.Answer answer -> answerOnceKnown(answer.outcome());
        }
    }

    private void send(Message message) {
        connections.inUse().ifPresent(peer -> peer.send(message));
    }

    private Origin origin(long htlcId) {
        return new Origin.Forwarded(ref, htlcId);
    }

    /** Schedules our commitment_signed: behind what is in the mailbox, or after a delay in which updates gather. */
    private void requestSign(Effect.RequestSign request) {
        ChannelCommand sign = new ChannelCommand.Tell(new Command.Sign());
        Duration wait = services.settings().signDelay().multipliedBy(request.patience())
                .plusMillis(request.afterMs());
        if (wait.isZero()) {
            timers.cancel(SIGN);
            self.tell(sign);
        } else {
            timers.startSingleTimer(SIGN, sign, wait);
        }
    }

    private void fund(Effect.FundChannel fund) {
        // Another process may keep the wallet, and must keep this channel's fee reserve too.
        CompletionStage<Void> known = services.node().channels().funding(ref, true);
        context.pipeToSelf(known.thenCompose(_ -> publisher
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

    /** All members must know of an opening before it is paid, see {@link Reflection}. The payer keeps the reserve. */
    private void answerOnceKnown(Effect.Outcome outcome) {
        if (outcome instanceof Effect.Outcome.FundingWanted) {
            context.pipeToSelf(services.node().channels().funding(ref, false),
                    (_, _) -> new ChannelCommand.Published(outcome));
        } else {
            answer(outcome);
        }
    }

    private void tell(ChannelRef to, Command command) {
        entities.channel(to).tell(new ChannelCommand.Tell(command));
    }

    private void tellTaken(Origin origin) {
        switch (origin) {
            case Origin.Forwarded from -> tell(from.incoming(), new Command.OfferTaken(from.htlcId(), ref));
            case Origin.Local payment -> services.node().payees().taken(payment, ref);
        }
    }

    private void tellRefused(Effect.TellRefused refused) {
        switch (refused.origin()) {
            case Origin.Forwarded from -> tell(from.incoming(),
                    new Command.OfferRefused(from.htlcId(), ref, refused.failure()));
            case Origin.Local payment -> services.node().payees().refused(payment, ref, refused.failure());
        }
    }

    private void settleUpstream(Effect.SettleUpstream settle) {
        switch (settle.origin()) {
            case Origin.Forwarded from -> tell(from.incoming(),
                    new Command.Settle(from.htlcId(), settle.settlement(), Optional.of(ref)));
            case Origin.Local payment -> services.node().payees().settled(payment, ref, settle.settlement());
        }
    }

    /** An immediate refusal goes only to its caller: a close that is not possible now does not end an opening. */
    void answer(Effect.Outcome outcome) {
        answered = true;
        if (outcome instanceof Effect.Outcome.ClosePublished) {
            errorOncePublished.ifPresent(this::send);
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
