package lnhub.actors.rpc;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.Stages;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.rpc.PendingChannel.Stage;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.MempoolSpends;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The node's channels: open and pending ones from the states that their processes show, closed ones from a table. */
public record ChannelQueries(ApiServices services) {
    /** One answer holds them all: 100,000 are some tens of megabytes. */
    private static final int MAX_CLOSED = 100_000;
    /** Peers without a channel can abort this many openings every day. */
    private static final int MAX_NEVER_FUNDED = 1_000;
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(3);

    /** Both lists as of one moment. */
    public record LiveChannels(List<ChannelView> open, List<PendingChannel> pending) {
    }

    public int blockHeight() {
        return services.chain().view().height();
    }

    public NodeFacts facts() {
        return services.facts();
    }

    public CompletionStage<LiveChannels> live() {
        return new AwakeChannels(services).soon()
                .thenCompose(all -> pending(all).thenApply(pending -> new LiveChannels(open(all), pending)));
    }

    public Subscription events(Updates<ChannelNews> updates) {
        return services.news().channels().listen(updates::next)::run;
    }

    /** The channels that payers may name by an alias. */
    public List<NodeChannel> aliased() {
        return services.channels().all().all().stream().filter(channel -> channel.params().usesAlias()).toList();
    }

    /** A memo is the label of the transaction that opened the channel. */
    public CompletionStage<Map<Bytes32, String>> memos(List<Bytes32> fundingTxids) {
        return services.tables().ask(() -> services.tables().labels().of(fundingTxids));
    }

    // --- open ---

    public CompletionStage<List<ChannelView>> open() {
        return new AwakeChannels(services).soon().thenApply(ChannelQueries::open);
    }

    private static List<ChannelView> open(List<ShownChannel> all) {
        Map<ChannelRef, ShortChannelId> routingIds = new HashMap<>();
        for (ShownChannel shown : all) {
            if (shown.state() instanceof Live live) {
                live.funded().routingId().ifPresent(id -> routingIds.put(shown.ref(), id));
            }
        }
        return all.stream().filter(shown -> shown.state() instanceof Normal open && !open.funded().isShuttingDown())
                .map(shown -> ChannelView.of(shown, routingIds)).toList();
    }

    // --- opening and closing ---

    public CompletionStage<List<PendingChannel>> pending() {
        return new AwakeChannels(services).soon().thenCompose(this::pending);
    }

    private CompletionStage<List<PendingChannel>> pending(List<ShownChannel> shown) {
        return Stages.all(shown.stream().map(this::written)).thenCompose(this::withoutImpostors).thenCompose(all -> {
            List<Live> live = all.stream().map(ShownChannel::state).filter(Live.class::isInstance)
                    .map(Live.class::cast).filter(state -> stage(state).isPresent()).toList();
            return new ClaimQueries(services)
                    .mempool(live.stream().filter(state -> !(state instanceof AwaitingReady)).toList())
                    .thenApplyAsync(mempool -> live.stream().map(state -> pending(state, mempool)).toList());
        });
    }

    private PendingChannel pending(Live state, MempoolSpends mempool) {
        ChannelParams params = state.funded().params();
        Stage stage = stage(state).orElseThrow();
        ChannelPublicKeys keys = services.channels().keys().apply(params.ref());
        Balances balances = Balances.of(state);
        long costsSat = params.funder() ? balances.commitFeeSat() + balances.anchorsSat() : 0;
        OnChainBalances funds = switch (stage) {
            case OPENING -> new OnChainBalances(0, 0, 0, List.of());
            case WAITING_CLOSE ->
                    new OnChainBalances(Math.max(0, balances.localMsat() / 1000 - costsSat), 0, 0, List.of());
            case FORCE_CLOSING -> OnChainBalances.of((OnChain) state, keys).orElseThrow();
        };
        // Peers can have a thousand channels that they never fund, and commitments take time to build.
        boolean waits = stage == Stage.WAITING_CLOSE && awaitedFromPeer(state).isEmpty();
        return new PendingChannel(stage, state, balances, funds, mempool.close(state),
                state instanceof OnChain ended ? new ClaimQueries(services).of(ended, mempool) : List.of(),
                waits ? CurrentCommitments.of(state, keys) : Optional.empty());
    }

    /** Empty for a channel that is not listed as pending. */
    private static Optional<Stage> stage(Live state) {
        return switch (state) {
            // Clients publish their transaction once its channels are in any of the lists, as lnd has none before.
            case AwaitingSignature _ -> Optional.empty();
            case DataLost lost when UnpublishedFunding.isUnsigned(lost) -> Optional.empty();
            case AwaitingReady _ -> Optional.of(Stage.OPENING);
            case Normal normal when !normal.funded().isShuttingDown() -> Optional.empty();
            case OnChain onChain when onChain.spend().filter(spend -> !(spend instanceof FundingSpend.MutualClose))
                    .isPresent() -> Optional.of(Stage.FORCE_CLOSING);
            case Normal _, NegotiatingClose _, Closing _, OnChain _, DataLost _ -> Optional.of(Stage.WAITING_CLOSE);
        };
    }

    /** One that is recording the peer's signature publishes its funding next, whoever has given it up meanwhile. */
    private CompletionStage<ShownChannel> written(ShownChannel seen) {
        if (!(seen.state() instanceof AwaitingSignature asked) || asked.funded().fundingTx().isEmpty()) {
            return CompletableFuture.completedFuture(seen);
        }
        return services.ask(seen.ref(), ChannelCommand.Query::new, WRITTEN_WITHIN).handle((now, silence) -> {
            if (silence != null) {
                throw Refusals.unavailable("a channel that is being opened does not answer: ask again in a moment");
            }
            // It was read anew: a commit that waits for a standby may still bring the signature.
            if (now.state() instanceof AwaitingSignature && !now.connected()) {
                throw Refusals.unavailable("an opening was interrupted, and what has come of it is known only when the"
                        + " database and bitcoind answer: ask again in a moment");
            }
            return new ShownChannel(seen.ref(), now.state(), seen.connected(), seen.revision(), seen.seenForNanos(),
                    seen.connectedForNanos());
        });
    }

    /**
     * A peer that has not signed knows the transaction's id, and can name it in a channel that he opens to us. That one
     * is not refused, since one transaction may honestly pay for channels in both directions.
     */
    private CompletionStage<List<ShownChannel>> withoutImpostors(List<ShownChannel> all) {
        if (all.stream().allMatch(seen -> awaitedFromPeer(seen.state()).isEmpty())) {
            return CompletableFuture.completedFuture(all);
        }
        return new UnpublishedFunding(services).unsigned(all).thenApply(unsigned ->
                all.stream().filter(seen -> awaitedFromPeer(seen.state()).filter(unsigned).isEmpty()).toList());
    }

    private static Optional<Bytes32> awaitedFromPeer(ChannelState state) {
        return state instanceof Live live && live.funded().awaitsFunding() && !live.funded().params().funder()
                ? Optional.of(live.funded().funding().outPoint().txid()) : Optional.empty();
    }

    // --- closed ---

    public CompletionStage<List<ChannelClosings.Closing>> closed() {
        ChannelClosings closings = services.tables().closings();
        String unfunded = CloseKind.FUNDING_CANCELED.name();
        return services.tables().ask(() -> Stream.concat(Tables.<ChannelClosings.Closing>all((after, limit) ->
                        closings.ended(unfunded, after, limit), ChannelClosings.Closing::entityId, MAX_CLOSED).stream(),
                closings.ofPeers(unfunded, MAX_NEVER_FUNDED).stream()).toList());
    }
}
