package lnhub.actors.forward;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Channels by reference, short channel id and peer; for all threads. */
final class ChannelIndex {
    private final Map<ChannelRef, NodeChannel> channels = new ConcurrentHashMap<>();
    private final Map<ShortChannelId, ChannelRef> byId = new ConcurrentHashMap<>();
    private final Map<PublicKey, Set<ChannelRef>> byPeer = new ConcurrentHashMap<>();
    /** By alias. They stay, since a channel may only be on its way to another process; 100 bytes for each. */
    private final Map<ShortChannelId, ShortChannelId> ids = new ConcurrentHashMap<>();
    /** The short channel ids of those with option_scid_alias. They stay, too. */
    private final Set<ShortChannelId> hidden = ConcurrentHashMap.newKeySet();

    /**
     * Shows a channel as it is found now. Whoever has changed what is found calls this afterwards; of two that do so at
     * the same time, the one that comes second finds what both have written.
     */
    void show(ChannelRef ref, Function<ChannelRef, Optional<NodeChannel>> find) {
        channels.compute(ref, (key, before) -> {
            NodeChannel now = find.apply(key).orElse(null);
            if (before == null || now == null || !before.shortChannelId().equals(now.shortChannelId())) {
                Optional.ofNullable(before).ifPresent(this::unlist);
                Optional.ofNullable(now).ifPresent(this::list);
            }
            return now;
        });
    }

    private void list(NodeChannel channel) {
        if (channel.params().aliasOnly() && !channel.shortChannelId().equals(channel.params().alias())) {
            hidden.add(channel.shortChannelId());
        }
        byId.put(channel.shortChannelId(), channel.ref());
        for (FormerFunding old : channel.former()) {
            byId.put(old.shortChannelId(), channel.ref());
            if (channel.params().aliasOnly()) {
                hidden.add(old.shortChannelId());
            }
        }
        byId.put(channel.params().alias(), channel.ref());
        ids.put(channel.params().alias(), channel.shortChannelId());
        byPeer.compute(channel.peer(), (peer, refs) -> {
            Set<ChannelRef> all = refs == null ? ConcurrentHashMap.newKeySet() : refs;
            all.add(channel.ref());
            return all;
        });
    }

    private void unlist(NodeChannel channel) {
        byId.remove(channel.shortChannelId(), channel.ref());
        channel.former().forEach(old -> byId.remove(old.shortChannelId(), channel.ref()));
        byId.remove(channel.params().alias(), channel.ref());
        byPeer.computeIfPresent(channel.peer(), (peer, refs) -> {
            refs.remove(channel.ref());
            return refs.isEmpty() ? null : refs;
        });
    }

    Optional<NodeChannel> get(ChannelRef ref) {
        return Optional.ofNullable(channels.get(ref));
    }

    Optional<NodeChannel> get(ShortChannelId id) {
        return Optional.ofNullable(byId.get(id)).map(channels::get);
    }

    ShortChannelId idOf(ShortChannelId name) {
        return ids.getOrDefault(name, name);
    }

    boolean isHidden(ShortChannelId name) {
        return hidden.contains(name);
    }

    int size() {
        return channels.size();
    }

    Collection<NodeChannel> all() {
        return List.copyOf(channels.values());
    }

    List<NodeChannel> with(PublicKey peer) {
        List<NodeChannel> found = new ArrayList<>();
        for (ChannelRef ref : byPeer.getOrDefault(peer, Set.of())) {
            NodeChannel channel = channels.get(ref);
            if (channel != null) {
                found.add(channel);
            }
        }
        return found;
    }
}
