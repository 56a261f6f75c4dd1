package lnhub.actors.storage;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerAddress;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * In recover mode: dials the peers that the graph shows for this node, and restores the channels in what they return.
 * One thread at a time calls it.
 */
final class PeerRecovery {
    /** Another peer's copy of a channel may be older than a splice, so the channel's own peer is asked first. */
    static final Duration OWN_PEER_WITHIN = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(PeerRecovery.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);
    private static final int DIALS_PER_LOOK = 16;

    private final PeerStorageService.Node node;
    private final ChannelBackups backups;
    private final Map<ChannelRef, Found> found = new ConcurrentHashMap<>();
    private final Map<PublicKey, Dials> dials = new HashMap<>();
    /** Those who need not be dialled any more: they were connected for long enough to return a blob. */
    private final Set<PublicKey> heard = new HashSet<>();
    private final Map<PublicKey, Long> connectedNanos = new HashMap<>();
    private CompletableFuture<?> restoring = CompletableFuture.completedFuture(null);

    private record Found(SavedChannel channel, long dueNanos) {
        Found and(Found other) {
            return new Found(channel.orLater(other.channel), other.dueNanos - dueNanos < 0 ? other.dueNanos : dueNanos);
        }
    }

    private record Dials(int count, long nextNanos) {
    }

    PeerRecovery(PeerStorageService.Node node, ChannelBackups backups) {
        this.node = node;
        this.backups = backups;
    }

    /** @param channels that the database does not know */
    void found(PublicKey from, List<SavedChannel> channels) {
        long now = node.nanoTime().getAsLong();
        heard.add(from);
        channels.forEach(channel -> found.merge(channel.ref(), new Found(channel,
                channel.params().remoteNodeId().equals(from) ? now : now + OWN_PEER_WITHIN.toNanos()), Found::and));
    }

    /** @param connected the peers of this process now */
    void look(Set<PublicKey> connected) {
        long now = node.nanoTime().getAsLong();
        restore(now);
        Map<PublicKey, List<PeerCommand.Address>> wanted = new HashMap<>(node.announcedPeers().get());
        found.values().forEach(each -> wanted.merge(each.channel().params().remoteNodeId(), each.channel().addresses(),
                (first, more) -> Stream.concat(first.stream(), more.stream()).distinct().toList()));
        connectedNanos.keySet().retainAll(connected);
        wanted.keySet().stream().filter(connected::contains).forEach(peer -> {
            if (now - connectedNanos.computeIfAbsent(peer, _ -> now) >= StoringPeer.RETURNS_WITHIN.toNanos()) {
                heard.add(peer);
            }
        });
        wanted.entrySet().stream().filter(peer -> !peer.getValue().isEmpty() && !heard.contains(peer.getKey())
                        && !connected.contains(peer.getKey())
                        && now - dials.getOrDefault(peer.getKey(), new Dials(0, now)).nextNanos() >= 0)
                .limit(DIALS_PER_LOOK).toList().forEach(peer -> dial(peer.getKey(), peer.getValue(), now));
    }

    private void dial(PublicKey peer, List<PeerCommand.Address> addresses, long now) {
        int before = dials.getOrDefault(peer, new Dials(0, now)).count();
        int rounds = Math.min(before / addresses.size(), 16);
        long pause = Math.min(FIRST_PAUSE.toNanos() << rounds, LONGEST_PAUSE.toNanos());
        dials.put(peer, new Dials(before + 1, now + pause));
        PeerCommand.Address address = addresses.get(before % addresses.size());
        node.dial().accept(new PeerAddress(peer, address.host(), address.port()));
    }

    private void restore(long now) {
        List<Found> due = found.values().stream().filter(each -> now - each.dueNanos() >= 0).toList();
        if (due.isEmpty() || !restoring.isDone()) {
            return;
        }
        restoring = backups.restore(List.of(node.seal().seal(due.stream().map(Found::channel).toList())))
                .handle((restored, failure) -> {
                    if (failure == null) {
                        LOG.info("{} channels are restored from what peers have returned", restored);
                    } else if (!(StageFailure.cause(failure) instanceof Refused known
                            && known.code() == Refused.Code.FAILED_PRECONDITION)) {
                        LOG.debug("returned channels are not restored yet: {}", failure.toString());
                        return null;
                    }
                    due.forEach(each -> found.remove(each.channel().ref(), each));
                    return null;
                }).toCompletableFuture();
    }
}
