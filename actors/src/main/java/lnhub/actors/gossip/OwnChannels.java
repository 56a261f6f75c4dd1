package lnhub.actors.gossip;

import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import lnhub.actors.gossip.GossipCommand.LocalChannelUpdate;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipSigning;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;

/** Speaks for our channels (BOLT 7, "The channel_update Message"): to the peer at once, to the others by publishing. */
final class OwnChannels {
    static final Duration ANNOUNCEMENT_WAIT = Duration.ofSeconds(5);

    private final GossipServices services;
    private final TimerScheduler<GossipCommand> timers;
    private final Supplier<Graph> graph;
    private final UnannouncedChannels unannounced;
    private final Consumer<ChannelUpdate> publish;
    private final Consumer<SharedGossip.Unannounced> said;
    private final Map<ShortChannelId, OwnChannel> channels = new HashMap<>();
    private final Map<ShortChannelId, LocalChannelUpdate> early = new LinkedHashMap<>();

    /**
     * @param publish takes every update of ours; whether it may leave the channel is for the rules to say
     * @param said told besides what only the peer is told
     */
    OwnChannels(GossipServices services, TimerScheduler<GossipCommand> timers, Supplier<Graph> graph,
            UnannouncedChannels unannounced, Consumer<ChannelUpdate> publish, Consumer<SharedGossip.Unannounced> said) {
        this.services = services;
        this.timers = timers;
        this.graph = graph;
        this.unannounced = unannounced;
        this.publish = publish;
        this.said = said;
    }

    /**
     * As long as we do not know what other members of this node have said, nothing is said of it.
     *
     * @param maySpeak whether we know
     */
    void local(LocalChannelUpdate now, boolean maySpeak) {
        movePeerUpdate(now);
        if (maySpeak) {
            early.remove(now.shortChannelId());
            local(now);
        } else {
            early.put(now.shortChannelId(), now);
        }
    }

    /** The peer need not repeat its policy when a zero-conf confirmation or a splice changes the id. */
    private void movePeerUpdate(LocalChannelUpdate now) {
        ShortChannelId id = now.shortChannelId();
        if (unannounced.theirs(id).isEmpty()) {
            now.former().filter(_ -> !channels.containsKey(id) && graph.get().channel(id).isEmpty())
                    .map(channels::get).flatMap(OwnChannel::peerUpdate)
                    .or(() -> unannounced.theirs(ChannelParams.aliasOf(now.ref())))
                    .map(update -> LocalGossip.heardAs(update, id))
                    .ifPresent(update -> said.accept(
                            new SharedGossip.Unannounced(id, now.peer(), Optional.empty(), Optional.of(update))));
        }
    }

    /** We know now. */
    void speak() {
        List<LocalChannelUpdate> waiting = List.copyOf(early.values());
        early.clear();
        waiting.forEach(this::local);
    }

    boolean isToSpeak() {
        return !early.isEmpty();
    }

    private void local(LocalChannelUpdate now) {
        Optional<Channel> inGraph = graph.get().channel(now.shortChannelId());
        OwnChannel channel = channels.computeIfAbsent(now.shortChannelId(), id -> begun(now, inGraph));
        boolean reconnected = channel.changed(now);
        inGraph.ifPresent(known -> {
            channel.announced();
            known.direction(directionOf(now.peer())).map(Direction::update).filter(this::isNews)
                    .ifPresent(this::heard);
        });
        settle(channel, reconnected);
        publishIfUnheard(now.shortChannelId());
    }

    /** Another member may have hosted it before: its last word is ours. */
    private OwnChannel begun(LocalChannelUpdate now, Optional<Channel> inGraph) {
        OwnChannel channel = new OwnChannel(now);
        Optional<ChannelUpdate> announced = inGraph.flatMap(
                known -> known.direction(1 - directionOf(now.peer()))).map(Direction::update);
        Optional<ChannelUpdate> ours = unannounced.ours(now.shortChannelId());
        // The peer may get our updates under one alias before and after a zero-conf channel confirms.
        unannounced.ours(ChannelParams.aliasOf(now.ref())).ifPresent(channel::heardOurOwn);
        // Both, because the next one must be newer than either.
        ours.ifPresent(channel::heardOurOwn);
        announced.ifPresent(channel::adopt);
        ours.filter(last -> isNewer(last, announced)).ifPresent(channel::adopt);
        unannounced.theirs(now.shortChannelId()).ifPresent(channel::heard);
        return channel;
    }

    private void settle(OwnChannel channel, boolean reconnected) {
        LocalChannelUpdate now = channel.local();
        if (!channel.isSilent()) {
            holdFirstUpdate(channel);
            Optional<ChannelUpdate> renewed = channel.renewed(services, channel.staysEnabled());
            renewed.ifPresent(update -> say(channel, update));
            if (renewed.isEmpty() && reconnected) {
                channel.update().ifPresent(update -> tellPeer(channel, update));
            }
        }
        if (!channel.isToBeDisabled()) {
            timers.cancel(now.shortChannelId());
        } else if (!timers.isTimerActive(now.shortChannelId())) {
            disableLater(now.shortChannelId());
        }
    }

    /**
     * At six confirmations a channel gets ready and is announced at once. With option_scid_alias lnd then deletes its
     * edge and adds it again. If our update arrives in between, lnd rejects all later ones until it restarts. Its
     * announcement_signatures come after that.
     */
    private void holdFirstUpdate(OwnChannel channel) {
        ShortChannelId id = channel.local().shortChannelId();
        if (channel.update().isEmpty() && channel.isAnnounced() && channel.local().alias().isPresent()
                && graph.get().channel(id).isEmpty()) {
            GossipInternal.FirstUpdateDue due = new GossipInternal.FirstUpdateDue(id);
            timers.startSingleTimer(due, due, ANNOUNCEMENT_WAIT);
        }
    }

    private boolean isHeld(ShortChannelId id) {
        return timers.isTimerActive(new GossipInternal.FirstUpdateDue(id));
    }

    void sendFirstUpdate(ShortChannelId id) {
        timers.cancel(new GossipInternal.FirstUpdateDue(id));
        Optional.ofNullable(channels.get(id))
                .ifPresent(channel -> channel.update().ifPresent(update -> tellPeer(channel, update)));
    }

    private void disableLater(ShortChannelId id) {
        timers.startSingleTimer(id, new GossipInternal.DisableDue(id), services.limits().disableDelay());
    }

    /** The channel is in the graph: what was for the peer alone may now be for everybody. */
    void announced(ShortChannelId shortChannelId) {
        OwnChannel channel = channels.get(shortChannelId);
        if (channel == null) {
            return;
        }
        channel.announced();
        if (isHeld(shortChannelId)) {
            sendFirstUpdate(shortChannelId);
        }
        if (!channel.isSilent()) {
            channel.renewed(services, channel.staysEnabled())
                    .ifPresentOrElse(update -> say(channel, update), () -> channel.update().ifPresent(publish));
        }
    }

    /** What the other ends said before their channels were public is for everybody once they are. */
    void publishEarly() {
        for (SharedGossip.Unannounced channel : unannounced.from(new ShortChannelId(0))) {
            channel.theirs().filter(OwnChannel::isForAll).filter(this::isNewInGraph).ifPresent(publish);
        }
    }

    /** What we said while the graph lacked the channel, after a start of all processes, has reached nobody. */
    void publishIfUnheard(ShortChannelId shortChannelId) {
        Optional.ofNullable(channels.get(shortChannelId)).flatMap(OwnChannel::update).filter(this::isNewInGraph)
                .ifPresent(publish);
    }

    private boolean isNewInGraph(ChannelUpdate m) {
        return graph.get().channel(m.shortChannelId()).filter(channel -> isNewer(m,
                channel.direction(Direction.of(m)).map(Direction::update))).isPresent();
    }

    /** Whether we speak for it and have not heard yet that it is public. */
    boolean isUnannounced(ShortChannelId shortChannelId) {
        return channels.containsKey(shortChannelId) && !channels.get(shortChannelId).isAnnounced();
    }

    /** Closed, or hosted by another member now. */
    void closed(ShortChannelId shortChannelId) {
        early.remove(shortChannelId);
        channels.remove(shortChannelId);
        timers.cancel(shortChannelId);
    }

    void disableDue(ShortChannelId shortChannelId) {
        OwnChannel channel = channels.get(shortChannelId);
        if (channel == null || !channel.isToBeDisabled()) {
            return;
        }
        if (services.mayBeReplaced().getAsBoolean()) {
            disableLater(shortChannelId); // its peer may have gone to the successor
        } else {
            channel.renewed(services, false).ifPresent(update -> say(channel, update));
        }
    }

    /**
     * Says again what would soon count as stale: disabled channels too, or others would forget them. And what another
     * member has said otherwise: only now and then, or two that both take a channel for theirs would never end.
     */
    void refresh() {
        if (services.mayBeReplaced().getAsBoolean()) {
            return;
        }
        long now = services.nowSeconds();
        long oldest = now - services.limits().refresh().toSeconds();
        for (OwnChannel channel : List.copyOf(channels.values())) {
            if (channel.isOutdone() || channel.update().filter(last -> last.timestamp() <= oldest
                    || GossipRules.isFuture(last.timestamp(), now)).isPresent()) {
                say(channel, channel.again(services));
            }
            channel.repeated().ifPresent(update -> tellPeer(channel, update));
        }
        forgetUnspoken(now - GossipRules.STALE_SECONDS);
    }

    /** Whoever hosted it would have spoken again: it has ended, and the process that knew has died before it told. */
    private void forgetUnspoken(long since) {
        for (ShortChannelId id : unannounced.lastSaidBefore(since)) {
            if (!channels.containsKey(id) && !early.containsKey(id) && graph.get().channel(id).isEmpty()) {
                unannounced.remove(id);
                services.graph().forget(id);
            }
        }
    }

    /** The other end, if this is an update of the other end of a channel of ours; which another member may host. */
    Optional<PublicKey> peerOf(ChannelUpdate m) {
        ShortChannelId id = services.channelIds().apply(m.shortChannelId());
        return Optional.ofNullable(channels.get(id))
                .map(channel -> channel.local().peer())
                .or(() -> unannounced.peer(id))
                .filter(peer -> Direction.of(m) == directionOf(peer));
    }

    private int directionOf(PublicKey peer) {
        return peer.compareTo(services.nodeId()) < 0 ? 0 : 1;
    }

    /** Whether the other end has not said this, or anything later, already. */
    boolean isNews(ChannelUpdate ofPeer) {
        ShortChannelId id = services.channelIds().apply(ofPeer.shortChannelId());
        return isNewer(ofPeer, Optional.ofNullable(channels.get(id)).map(OwnChannel::peerUpdate)
                .orElseGet(() -> unannounced.theirs(id)));
    }

    /** Whether the other end has signed it, and has not merely passed it on. */
    boolean isWordOf(PublicKey sender, ChannelUpdate m) {
        return peerOf(m).filter(sender::equals).isPresent() && isNews(m)
                && Secp256k1.verify(GossipSigning.signedHash(m), m.signature(), sender);
    }

    private boolean isNewer(ChannelUpdate m, Optional<ChannelUpdate> known) {
        return known.map(last -> GossipRules.isNewer(m.timestamp(), last.timestamp(), services.nowSeconds()))
                .orElse(true);
    }

    /** Another member of this node knows an update of a channel of ours. */
    void heardOfMember(ChannelUpdate m) {
        OwnChannel channel = channels.get(m.shortChannelId());
        if (channel == null) {
            return;
        }
        if (peerOf(m).isPresent()) {
            if (isNews(m)) {
                channel.heard(m);
                services.graph().publish(m);
            }
        } else {
            boolean first = channel.update().isEmpty();
            channel.heardOfMember(m);
            if (first) {
                settle(channel, false);
            }
            publishIfUnheard(m.shortChannelId());
        }
    }

    private ChannelUpdate byItsId(ChannelUpdate m) {
        ShortChannelId id = services.channelIds().apply(m.shortChannelId());
        return id.equals(m.shortChannelId()) ? m : LocalGossip.heardAs(m, id);
    }

    /**
     * A peer sent an accepted update, perhaps of a channel of ours: the other end's, or one that we sent in a former
     * life.
     *
     * @return the same under the channel's own id, whatever its peer calls it
     */
    ChannelUpdate heard(ChannelUpdate update) {
        ChannelUpdate m = byItsId(update);
        Optional.ofNullable(channels.get(m.shortChannelId())).ifPresent(channel -> heard(channel, m));
        return m;
    }

    private void heard(OwnChannel channel, ChannelUpdate m) {
        if (peerOf(m).isPresent()) {
            channel.heard(m);
            services.graph().publish(m);
        } else if (services.mayBeReplaced().getAsBoolean()) {
            channel.heardOfMember(m);
        } else {
            channel.heardOurOwn(m);
            if (channel.update().isPresent()) {
                say(channel, channel.again(services));
            }
        }
    }

    private void say(OwnChannel channel, ChannelUpdate update) {
        // A public channel is used for some blocks before a graph has it; what was said then must not go stale.
        if (!channel.isAnnounced() || graph.get().channel(update.shortChannelId()).isEmpty()
                || unannounced.ours(update.shortChannelId()).isPresent()) {
            said.accept(new SharedGossip.Unannounced(update.shortChannelId(), channel.local().peer(),
                    Optional.of(update), Optional.empty()));
        }
        tellPeer(channel, update);
        publish.accept(update);
    }

    /**
     * Eclair knows a channel that is not public only by the alias that it has given us, Core Lightning before 24.02
     * only by its own id.
     */
    private void tellPeer(OwnChannel channel, ChannelUpdate update) {
        channel.local().connection().filter(_ -> !isHeld(update.shortChannelId())).ifPresent(to -> {
            // Our own alias, by which a zero-conf channel goes at first, is no name for this (BOLT 7).
            if (!channel.local().goesByAlias()) {
                to.tell(new ConnectionCommand.Send(update));
            }
            channel.local().alias().filter(name -> !channel.isAnnounced() && !isKnownChannel(name)).ifPresent(name ->
                    to.tell(new ConnectionCommand.Send(LocalGossip.signed(update, name, services.signer()))));
        });
    }

    /**
     * Peers choose their alias: under the id of a public channel of ours they could tell the network, with our
     * signature, that nothing fits through it. The form of an alias says nothing: LDK's look like real ids.
     */
    private boolean isKnownChannel(ShortChannelId name) {
        return services.isOurs().test(name) || channels.containsKey(name) || unannounced.peer(name).isPresent()
                || graph.get().channel(name).isPresent();
    }
}
