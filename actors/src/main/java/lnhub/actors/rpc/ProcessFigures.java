package lnhub.actors.rpc;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.chain.ChainView;
import lnhub.actors.forward.ForwardCounts;
import lnhub.actors.forward.ForwardCounts.Carried;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.Figures.ChainFigures;
import lnhub.actors.rpc.Figures.ChannelFigures;
import lnhub.actors.rpc.Figures.ChannelState;
import lnhub.actors.rpc.Figures.Held;
import lnhub.actors.rpc.Figures.JournalFigures;
import lnhub.actors.rpc.Figures.Name;
import lnhub.actors.rpc.Figures.PeerFigures;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.journal.CountedJournal;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.units.ChannelRef;

/** What this process sees and counts by itself. */
public final class ProcessFigures {
    private final ApiServices services;
    private final NodeChannels channels;
    private volatile Instant lastBlock;

    public ProcessFigures(ApiServices services) {
        this.services = services;
        this.channels = services.channels().all();
        Clock clock = services.facts().clock();
        this.lastBlock = clock.instant();
        services.chain().view().onBlock(tip -> lastBlock = clock.instant());
    }

    /** Asks nobody: some milliseconds with 10,000 channels. Counts begin at 0 with the process and never fall. */
    public Figures now() {
        Map<ChannelState, Integer> states = new EnumMap<>(ChannelState.class);
        for (ChannelState state : ChannelState.values()) {
            states.put(state, 0);
        }
        Map<NodeChannel, Carried> largest = channels.forwards().largest(channels.all());
        Set<ChannelRef> named = largest.keySet().stream().map(NodeChannel::ref).collect(Collectors.toSet());
        Held others = Held.NOTHING;
        for (NodeChannels.Seen seen : channels.seen()) {
            if (!(seen.state() instanceof Live live)) {
                continue;
            }
            states.merge(state(live, seen.connected()), 1, Integer::sum);
            if (live instanceof Normal normal && !named.contains(seen.ref())) {
                others = others.plus(held(normal, seen.connected()));
            }
        }
        ForwardCounts forwards = channels.forwards();
        return new Figures(states, channels(largest, others), forwards.failures(), forwards.durations().histogram(),
                new JournalFigures(CountedJournal.written(), CountedJournal.durations().histogram(),
                        CountedJournal.lagMs()), chain(), peers(largest.keySet()));
    }

    private List<PeerFigures> peers(Set<NodeChannel> largest) {
        Reputations reputations = channels.reputations();
        return largest.stream().map(NodeChannel::peer).distinct()
                .map(peer -> new PeerFigures(peer, reputations.msat(peer), reputations.refused(peer))).toList();
    }

    private static ChannelState state(Live state, boolean connected) {
        return switch (state) {
            case AwaitingSignature opening -> ChannelState.OPENING;
            case AwaitingReady opening -> ChannelState.OPENING;
            case Normal open when !open.funded().isShuttingDown() ->
                    connected ? ChannelState.ACTIVE : ChannelState.INACTIVE;
            case OnChain ended -> ChannelState.ON_CHAIN;
            default -> ChannelState.CLOSING;
        };
    }

    private List<ChannelFigures> channels(Map<NodeChannel, Carried> largest, Held others) {
        List<ChannelFigures> figures = new ArrayList<>();
        largest.forEach((channel, carried) -> figures.add(new ChannelFigures(
                Optional.of(new Name(channel.shortChannelId(), channel.peer())), channels.seen(channel.ref())
                        .flatMap(seen -> seen.state() instanceof Normal open ? Optional.of(held(open, seen.connected()))
                                : Optional.empty()), carried)));
        figures.add(new ChannelFigures(Optional.empty(), Optional.of(others), channels.forwards().others()));
        return figures;
    }

    private Held held(Normal state, boolean connected) {
        Commitments commitments = state.funded().commitments();
        Tally tally = Tally.of(commitments, View.LOCAL, List.of());
        boolean active = connected && !state.funded().isShuttingDown();
        return new Held(active ? 1 : 0, tally.toHolderMsat(), tally.toOtherMsat(),
                tally.inFlightMsat(),
                commitments.received().size(), commitments.offered().size(),
                channels.reputations().isCommonPartFull(commitments) ? 1 : 0);
    }

    private ChainFigures chain() {
        ChainView view = services.chain().view();
        // The alert need not wait for the silence to grow where its cause is known.
        Instant heard = services.chain().blocks().lacksPeers() ? Instant.EPOCH
                : view.reliableAt(services.chain().blocks());
        return new ChainFigures(view.height(), lastBlock, heard, view.audience());
    }

    /** What the channels of this process have still to take on chain. */
    public CompletionStage<List<PendingClaim>> claims() {
        List<OnChain> closing = channels.seen().stream().map(NodeChannels.Seen::state)
                .filter(OnChain.class::isInstance).map(OnChain.class::cast).toList();
        ClaimQueries claims = new ClaimQueries(services);
        return claims.mempool(closing).thenApplyAsync(mempool ->
                closing.stream().flatMap(state -> claims.of(state, mempool).stream()).toList());
    }
}
