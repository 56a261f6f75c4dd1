package lnhub.actors.gossip;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.Outcome;
import lnhub.routing.gossip.VerifiedGossip;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes what other members know into the graph, and tells those within this process whom it concerns. */
final class MemberGossip {
    private static final Logger LOG = LoggerFactory.getLogger(MemberGossip.class);
    /** Channels of ours that are remembered as closed: a member that has not heard must not bring them back. */
    private static final int MAX_CLOSED = 10_000;

    private final GossipServices services;
    private final GossipValidation validation;
    private final FundingWatch chain;
    private final OwnChannels own;
    private final UnannouncedChannels unannounced;
    private final Consumer<ShortChannelId> entered;
    private final Set<ShortChannelId> closed = new LinkedHashSet<>();

    /** @param entered told of a channel of ours that has become public */
    MemberGossip(GossipServices services, GossipValidation validation, FundingWatch chain, OwnChannels own,
            UnannouncedChannels unannounced, Consumer<ShortChannelId> entered) {
        this.services = services;
        this.validation = validation;
        this.chain = chain;
        this.own = own;
        this.unannounced = unannounced;
        this.entered = entered;
    }

    /** A channel of ours is no more, whoever else still knows it. */
    void closed(ShortChannelId shortChannelId) {
        closed.remove(shortChannelId);
        closed.add(shortChannelId);
        if (closed.size() > MAX_CLOSED) {
            closed.remove(closed.iterator().next());
        }
        own.closed(shortChannelId);
        unannounced.remove(shortChannelId);
        services.graph().forget(shortChannelId);
    }

    /**
     * @param news told what is new, and what of it the other member does not know: it had waited here for the channel
     * @param done run when all of it is in the graph
     */
    void merge(SharedGossip gossip, BiConsumer<List<GossipMessage>, List<ChannelUpdate>> news, Runnable done) {
        gossip.closed().forEach(this::closed);
        List<SharedGossip.Funded> channels = gossip.channels().stream()
                .filter(channel -> !hasEnded(channel.shortChannelId())).toList();
        chain.takingOver(channels);
        long now = services.nowSeconds();
        validation.submit(view -> merged(view, gossip.closed(), channels, gossip.nodes(), now), outcome -> {
            chain.tookOver();
            taken(channels, outcome, news);
            channels.stream().filter(SharedGossip.Funded::isChecked).forEach(this::concerns);
            gossip.unannounced().stream().filter(channel -> !closed.contains(channel.shortChannelId()))
                    .forEach(this::heard);
            done.run();
        });
    }

    /** One that is spent may have left the graph by the time of the merge, and would enter it anew. */
    private boolean hasEnded(ShortChannelId shortChannelId) {
        return closed.contains(shortChannelId)
                || validation.view().graph().channel(shortChannelId).filter(known -> known.isSpent()).isPresent();
    }

    private void taken(List<SharedGossip.Funded> told, Outcome outcome,
            BiConsumer<List<GossipMessage>, List<ChannelUpdate>> news) {
        if (!(outcome instanceof Outcome.Accepted(NetworkView view, List<GossipMessage> relay))) {
            LOG.error("what another member tells is lost: {}", outcome);
            return;
        }
        Set<ChannelUpdate> known = new HashSet<>();
        told.forEach(channel -> known.addAll(channel.updates()));
        news.accept(relay, relay.stream().filter(ChannelUpdate.class::isInstance).map(ChannelUpdate.class::cast)
                .filter(update -> !known.contains(update)).toList());
    }

    private void concerns(SharedGossip.Funded channel) {
        channel.updates().forEach(own::heardOfMember);
        if (own.isUnannounced(channel.shortChannelId())) {
            entered.accept(channel.shortChannelId());
        } else {
            own.publishIfUnheard(channel.shortChannelId());
        }
    }

    private void heard(SharedGossip.Unannounced said) {
        unannounced.put(said, services.nowSeconds());
        unannounced.theirs(said.shortChannelId()).filter(kept -> said.theirs().equals(Optional.of(kept)))
                .ifPresent(services.graph()::publish);
        unannounced.ours(said.shortChannelId()).ifPresent(services.graph()::publishUnannounced);
        said.ours().ifPresent(own::heardOfMember);
        said.theirs().ifPresent(own::heardOfMember);
    }

    /** Runs beside the actor. */
    private static Outcome merged(NetworkView view, List<ShortChannelId> closed, List<SharedGossip.Funded> channels,
            List<NodeAnnouncement> nodes, long now) {
        NetworkView next = view;
        List<GossipMessage> relay = new ArrayList<>();
        for (ShortChannelId shortChannelId : closed) {
            next = next.closedLocally(shortChannelId);
        }
        for (SharedGossip.Funded channel : channels) {
            next = taken(channel.isChecked() ? VerifiedGossip.channel(
                    next, channel.announcement(), channel.capacitySat(), channel.updates(), now)
                    : VerifiedGossip.unchecked(next, channel.announcement(), channel.updates(), now), next, relay);
        }
        for (NodeAnnouncement node : nodes) {
            next = taken(VerifiedGossip.node(next, node, now), next, relay);
        }
        return new Outcome.Accepted(next, relay);
    }

    private static NetworkView taken(Outcome outcome, NetworkView before, List<GossipMessage> relay) {
        if (outcome instanceof Outcome.Accepted(NetworkView view, List<GossipMessage> more)) {
            relay.addAll(more);
            return view;
        }
        return before;
    }
}
