package lnhub.actors.rpc;

import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.CloseKind;
import lnhub.actors.api.ClosedChannel;
import lnhub.actors.api.PendingChannel;
import lnhub.actors.api.PendingHtlc;
import lnhub.actors.api.PendingState;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.MempoolSpends;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.units.Bytes32;

/** Channels that open or close, from the states that their processes show; those that ended, from a table. */
public final class PendingChannelQueries {
    /** One answer holds them all: 100,000 are some tens of megabytes. */
    private static final int MAX_CLOSED = 100_000;
    /** Strangers can give up so many openings every day. */
    private static final int MAX_NEVER_FUNDED = 1_000;
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(3);

    private final ApiServices services;
    private final ClaimQueries claims;

    public PendingChannelQueries(ApiServices services) {
        this.services = services;
        this.claims = new ClaimQueries(services);
    }

    // --- opening and closing ---

    public CompletionStage<List<PendingChannel>> pending() {
        return new AwakeChannels(services).soon().thenCompose(this::written).thenCompose(this::withoutImpostors)
                .thenCompose(this::pending);
    }

    private CompletionStage<List<ShownChannel>> written(List<ShownChannel> all) {
        List<CompletableFuture<ShownChannel>> each = all.stream().map(this::written).toList();
        return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> each.stream().map(CompletableFuture::join).toList());
    }

    /** One that is recording the peer's signature publishes its funding next, whoever has given it up meanwhile. */
    private CompletableFuture<ShownChannel> written(ShownChannel seen) {
        if (!(seen.state() instanceof AwaitingSignature asked) || asked.funded().fundingTx().isEmpty()) {
            return CompletableFuture.completedFuture(seen);
        }
        CompletionStage<ChannelCommand.Snapshot> answer = AskPattern.ask(
                services.channels().entities().apply(seen.ref()), ChannelCommand.Query::new, WRITTEN_WITHIN,
                services.system().scheduler());
        return answer.handle((now, silence) -> {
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
        }).toCompletableFuture();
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

    private CompletionStage<List<PendingChannel>> pending(List<ShownChannel> all) {
        List<Live> live = all.stream().map(ShownChannel::state).filter(Live.class::isInstance).map(Live.class::cast)
                .filter(state -> kind(state).isPresent()).toList();
        return claims.mempool(live.stream().filter(state -> !(state instanceof AwaitingReady)).toList())
                .thenApplyAsync(mempool -> live.stream().map(state -> pending(state, mempool)).toList());
    }

    /** Empty for a channel that is not listed as pending. */
    private static Optional<PendingState> kind(Live state) {
        return switch (state) {
            // Programs publish their transaction once its channels are in any of the lists, as lnd has none before.
            case AwaitingSignature _ -> Optional.empty();
            case DataLost lost when UnpublishedFunding.isUnsigned(lost) -> Optional.empty();
            case AwaitingReady _ -> Optional.of(PendingState.OPENING);
            case Normal normal when !ChannelQueries.isShuttingDown(normal) -> Optional.empty();
            case OnChain onChain when onChain.spend().filter(spend -> !(spend instanceof FundingSpend.MutualClose))
                    .isPresent() -> Optional.of(PendingState.FORCE_CLOSING);
            case Normal _, NegotiatingClose _, Closing _, OnChain _, DataLost _ ->
                    Optional.of(PendingState.WAITING_CLOSE);
        };
    }

    private PendingChannel pending(Live state, MempoolSpends mempool) {
        Funded funded = state.funded();
        ChannelParams params = funded.params();
        PendingState kind = kind(state).orElseThrow();
        ChannelPublicKeys keys = services.channels().keys().apply(params.ref());
        Balances balances = Balances.of(state);
        long costsSat = params.funder() ? balances.commitFeeSat() + balances.anchorsSat() : 0;
        OnChainBalances onChain = switch (kind) {
            case OPENING -> new OnChainBalances(0, 0, 0, List.of());
            case WAITING_CLOSE ->
                    new OnChainBalances(Math.max(0, balances.localMsat() / 1000 - costsSat), 0, 0, List.of());
            case FORCE_CLOSING -> OnChainBalances.of((OnChain) state, keys).orElseThrow();
        };
        Optional<ChainTransaction> close = mempool.close(state);
        // Strangers can have a thousand channels that they never fund, and commitments take time to build.
        boolean waits = kind == PendingState.WAITING_CLOSE && awaitedFromPeer(state).isEmpty();
        return new PendingChannel(kind, funded.funding().outPoint(), params.remoteNodeId(),
                funded.funding().capacitySat(),
                balances.localMsat(), balances.remoteMsat(), params.remote().channelReserveSat(),
                params.local().channelReserveSat(), params.funder(), params.announced(), params.format(),
                balances.commitFeeSat(), balances.commitWeight(), balances.feeratePerKw(),
                close.map(ChainTransaction::txid).or(() -> ClosingTransactions.known(state)),
                close.map(ChainTransaction::raw).or(() -> ClosingTransactions.transaction(state)),
                kind == PendingState.OPENING && !funded.localReady() ? params.minimumDepth() : 0, onChain.limboSat(),
                onChain.recoveredSat(), onChain.maturityHeight(), onChain.htlcs().stream()
                        .map(htlc -> new PendingHtlc(htlc.incoming(), htlc.amountSat(), htlc.outPoint(),
                                htlc.maturityHeight(), htlc.stage())).toList(),
                state instanceof OnChain ended ? claims.of(ended, mempool) : List.of(),
                waits ? CurrentCommitments.of(state, keys) : Optional.empty());
    }

    // --- ended ---

    public CompletionStage<List<ClosedChannel>> closed() {
        ChannelClosings closings = services.tables().closings();
        String unfunded = CloseKind.FUNDING_CANCELED.name();
        return services.tables().ask(() -> Stream.concat(Tables.<ChannelClosings.Closing>all((after, limit) ->
                        closings.ended(unfunded, after, limit), ChannelClosings.Closing::entityId, MAX_CLOSED).stream(),
                closings.ofPeers(unfunded, MAX_NEVER_FUNDED).stream()).map(this::closed).toList());
    }

    private ClosedChannel closed(ChannelClosings.Closing closing) {
        return new ClosedChannel(closing.funding(), closing.shortChannelId(), closing.peer(), closing.capacitySat(),
                closing.txid(), closing.height(), closing.settledSat(), CloseKind.valueOf(closing.kind()),
                closing.initiator(), closing.localShutdownFirst(), services.facts().chainHash(), closing.resolutions());
    }
}
