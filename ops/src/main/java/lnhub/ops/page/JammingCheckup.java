package lnhub.ops.page;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.ChannelView;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Finds the channels whose common part stays full. For one thread at a time. */
final class JammingCheckup {
    /** A large payment fills it for a moment. */
    private static final long FULL_NANOS = Duration.ofSeconds(30).toNanos();

    private final Reputations reputations;
    private final LongSupplier nanoTime;
    private Map<ChannelRef, Long> fullSince = Map.of();

    JammingCheckup(Reputations reputations, LongSupplier nanoTime) {
        this.reputations = reputations;
        this.nanoTime = nanoTime;
    }

    Optional<Finding> finding(List<ChannelView> channels) {
        long now = nanoTime.getAsLong();
        List<ChannelView> full = channels.stream()
                .filter(channel -> reputations.isCommonPartFull(channel.funded().commitments())).toList();
        fullSince = full.stream().map(channel -> channel.params().ref())
                .collect(Collectors.toMap(ref -> ref, ref -> fullSince.getOrDefault(ref, now), (one, _) -> one));
        List<ShortChannelId> ids = full.stream()
                .filter(channel -> now - fullSince.get(channel.params().ref()) >= FULL_NANOS)
                .flatMap(channel -> channel.funded().routingId().stream()).sorted().toList();
        return ids.stream().findFirst().map(first -> new Finding(false, "Held HTLCs fill the common part of channel "
                + first + (ids.size() > 1 ? " and " + (ids.size() - 1) + " more." : "."),
                "Peers with a reputation still forward. \"hub listchannels\" shows where the HTLCs come from."));
    }
}
