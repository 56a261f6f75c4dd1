package lnhub.actors.peer.discovery;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.peer.PeerAddress;
import lnhub.protocol.crypto.PublicKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to nodes that DNS seeds name (BOLT 10) while the node has too few peers to learn the graph from. They are
 * not dialled again when they leave: the next round finds others.
 */
public final class PeerBootstrap {
    public static final Duration LOOK_EVERY = Duration.ofSeconds(5);
    /** In one round. Many of the nodes that a seed names do not answer. */
    public static final int MAX_DIALS = 8;
    static final int ENOUGH_PEERS = 3;
    /** A minute: a seed's answer is cached for at least that long (BOLT 10, "Policies"). */
    static final int FIRST_PAUSE_LOOKS = 12;
    static final int LONGEST_PAUSE_LOOKS = 120;
    private static final Logger LOG = LoggerFactory.getLogger(PeerBootstrap.class);

    private final PublicKey self;
    private final Seeds seeds;
    private final Supplier<CompletionStage<List<ShownConnection>>> connections;
    private final Predicate<PublicKey> hasChannel;
    private final Function<PeerAddress, CompletionStage<?>> dial;
    private volatile int pauseLooks = FIRST_PAUSE_LOOKS;
    private volatile int looksToWait;

    /** Where nodes are found. What it answers is not trusted. */
    public interface Seeds {
        /** Fails with the reason when no seed names any. */
        CompletionStage<List<PeerAddress>> sample();
    }

    /** @param connections of all processes */
    public PeerBootstrap(PublicKey self, Seeds seeds, Supplier<CompletionStage<List<ShownConnection>>> connections,
            Predicate<PublicKey> hasChannel, Function<PeerAddress, CompletionStage<?>> dial) {
        this.self = self;
        this.seeds = seeds;
        this.connections = connections;
        this.hasChannel = hasChannel;
        this.dial = dial;
    }

    /** To be called {@link #LOOK_EVERY} after the last call has completed, in one process. */
    public CompletionStage<Void> look() {
        if (looksToWait > 1) {
            looksToWait--;
            return CompletableFuture.completedStage(null);
        }
        return connections.get().thenCompose(this::round);
    }

    private CompletionStage<Void> round(List<ShownConnection> connected) {
        // Anybody can connect to us three times, and would then decide what we hear of the network.
        long peers = connected.stream().filter(peer -> !peer.incoming() || hasChannel.test(peer.nodeId()))
                .map(ShownConnection::nodeId).distinct().count();
        if (peers >= ENOUGH_PEERS) {
            pauseLooks = FIRST_PAUSE_LOOKS;
            looksToWait = FIRST_PAUSE_LOOKS;
            return CompletableFuture.completedStage(null);
        }
        looksToWait = pauseLooks;
        pauseLooks = Math.min(2 * pauseLooks, LONGEST_PAUSE_LOOKS);
        return seeds.sample().exceptionally(failure -> {
            LOG.warn("no peers were found through DNS seeds: {}", StageFailure.cause(failure).getMessage());
            return List.of();
        }).thenCompose(found -> dialInTurn(candidates(found, connected).iterator(), ENOUGH_PEERS - peers));
    }

    /** Not those that are connected, or that their entities dial: a second connection would end the first. */
    private List<PeerAddress> candidates(List<PeerAddress> found, List<ShownConnection> connected) {
        Set<PublicKey> taken = connected.stream().map(ShownConnection::nodeId).collect(Collectors.toSet());
        return found.stream().filter(node -> !node.nodeId().equals(self) && !hasChannel.test(node.nodeId())
                && taken.add(node.nodeId())).limit(MAX_DIALS).toList();
    }

    private CompletionStage<Void> dialInTurn(Iterator<PeerAddress> candidates, long missing) {
        if (missing == 0 || !candidates.hasNext()) {
            return CompletableFuture.completedStage(null);
        }
        PeerAddress node = candidates.next();
        return dial.apply(node).handle((_, failure) -> {
            if (failure == null) {
                LOG.info("connected to {} at {}:{}, found through a DNS seed", node.nodeId(), node.host(), node.port());
            }
            return failure == null ? missing - 1 : missing;
        }).thenCompose(still -> dialInTurn(candidates, still));
    }
}
