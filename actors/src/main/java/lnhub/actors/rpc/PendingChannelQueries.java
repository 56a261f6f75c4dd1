package lnhub.actors.rpc;

import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.NodeApi.CloseKind;
import lnhub.actors.api.NodeApi.ClosedChannel;
import lnhub.actors.api.NodeApi.PendingChannel;
import lnhub.actors.api.NodeApi.PendingHtlc;
import lnhub.actors.api.NodeApi.PendingState;
import lnhub.actors.chain.ChainView;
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
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.OnChainBalances;
import lnhub.protocol.channel.PendingClaim;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Channels that open or close, from the states that their processes show; those that ended, from a table. */
final class PendingChannelQueries {
    /** One answer holds them all: 100,000 are some tens of megabytes. */
    private static final int MAX_CLOSED = 100_000;
    /** Strangers can give up so many openings every day. */
    private static final int MAX_NEVER_FUNDED = 1_000;
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(3);

    private final ApiServices services;

    PendingChannelQueries(ApiServices services) {
        this.services = services;
    }

    // --- opening and closing ---

    CompletionStage<List<PendingChannel>> pending() {
        return new AwakeChannels(services).soon().thenCompose(this::written).thenCompose(this::withoutImpostors)
                .thenApply(all -> all.stream().flatMap(seen -> seen.state() instanceof Live live
                        ? pending(seen.ref(), live).stream() : Stream.empty()).toList()).thenCompose(this::checked);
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
        if (all.stream().allMatch(seen -> awaitedFromPeer(seen).isEmpty())) {
            return CompletableFuture.completedFuture(all);
        }
        return new UnpublishedFunding(services).unsigned(all).thenApply(unsigned ->
                all.stream().filter(seen -> awaitedFromPeer(seen).filter(unsigned).isEmpty()).toList());
    }

    private static Optional<Bytes32> awaitedFromPeer(ShownChannel seen) {
        return seen.state() instanceof Live live && live.funded().awaitsFunding() && !live.funded().params().funder()
                ? Optional.of(live.funded().params().funding().txid()) : Optional.empty();
    }

    private CompletionStage<List<PendingChannel>> checked(List<PendingChannel> all) {
        List<PendingClaim> claims = all.stream().flatMap(channel -> channel.claims().stream()).toList();
        return ClaimsInTheMempool.check(services.chain(), claims).thenApply(checked ->
                all.stream().map(channel -> with(channel, channel.claims().stream().map(checked).toList())).toList());
    }

    private static PendingChannel with(PendingChannel c, List<PendingClaim> claims) {
        return new PendingChannel(c.state(), c.channelPoint(), c.remoteNodeId(), c.capacitySat(), c.localMsat(),
                c.remoteMsat(), c.localReserveSat(), c.remoteReserveSat(), c.initiator(), c.announced(), c.format(),
                c.commitFeeSat(), c.commitWeight(), c.feeratePerKw(), c.closingTxid(), c.closingTransaction(),
                c.confirmationsNeeded(), c.limboSat(), c.recoveredSat(), c.maturityHeight(), c.htlcs(), claims);
    }

    private Optional<PendingChannel> pending(ChannelRef ref, Live state) {
        return switch (state) {
            // Programs publish their transaction once its channels are in any of the lists, as lnd has none before.
            case AwaitingSignature s -> Optional.empty();
            case DataLost s when UnpublishedFunding.isUnsigned(s) -> Optional.empty();
            case AwaitingReady s -> Optional.of(pending(s, PendingState.OPENING));
            case Normal s -> ChannelQueries.isShuttingDown(s) ? Optional.of(pending(s, PendingState.WAITING_CLOSE))
                    : Optional.empty();
            case NegotiatingClose s -> Optional.of(pending(s, PendingState.WAITING_CLOSE));
            case Closing s -> Optional.of(pending(s, PendingState.WAITING_CLOSE));
            case OnChain s -> Optional.of(OnChainBalances.of(s, services.channels().signers().apply(ref))
                    .filter(balances -> !(s.spend().orElse(null) instanceof FundingSpend.MutualClose))
                    .map(balances -> pending(s, PendingState.FORCE_CLOSING, balances))
                    .orElseGet(() -> pending(s, PendingState.WAITING_CLOSE, waiting(s))));
            case DataLost s -> Optional.of(pending(s, PendingState.WAITING_CLOSE));
        };
    }

    private List<PendingClaim> waiting(OnChain state) {
        ChainView view = services.chain().view();
        int delta = services.channels().all().policy(state.funded().params().ref()).cltvExpiryDelta();
        return PendingClaim.ofCommitment(state, view.height(), delta, view::feerateWithin).stream().toList();
    }

    private static PendingChannel pending(Live state, PendingState kind) {
        return pending(state, kind, List.of());
    }

    private static PendingChannel pending(Live state, PendingState kind, List<PendingClaim> claims) {
        Balances balances = Balances.of(state);
        long costsSat = state.funded().params().funder() ? balances.commitFeeSat() + balances.anchorsSat() : 0;
        long limboSat = kind == PendingState.OPENING ? 0 : Math.max(0, balances.localMsat() / 1000 - costsSat);
        return pending(state, kind, new OnChainBalances(limboSat, 0, 0, List.of(), claims));
    }

    private static PendingChannel pending(Live state, PendingState kind, OnChainBalances onChain) {
        Funded funded = state.funded();
        ChannelParams params = funded.params();
        Balances balances = Balances.of(state);
        boolean opening = kind == PendingState.OPENING;
        return new PendingChannel(kind, params.funding(), params.remoteNodeId(), params.capacitySat(),
                balances.localMsat(), balances.remoteMsat(), params.remote().channelReserveSat(),
                params.local().channelReserveSat(), params.funder(), params.announced(), params.format(),
                balances.commitFeeSat(), balances.commitWeight(), balances.feeratePerKw(),
                ClosingTransactions.known(state), ClosingTransactions.transaction(state),
                opening && !funded.localReady() ? params.minimumDepth() : 0, onChain.limboSat(),
                onChain.recoveredSat(), onChain.maturityHeight(), onChain.htlcs().stream()
                        .map(htlc -> new PendingHtlc(htlc.incoming(), htlc.amountSat(), htlc.outPoint(),
                                htlc.maturityHeight(), htlc.stage())).toList(), onChain.claims());
    }

    // --- ended ---

    CompletionStage<List<ClosedChannel>> closed() {
        ChannelClosings closings = services.tables().closings();
        String unfunded = CloseKind.FUNDING_CANCELED.name();
        return services.tables().ask(() -> Stream.concat(Tables.<ChannelClosings.Closing>all((after, limit) ->
                        closings.ended(unfunded, after, limit), ChannelClosings.Closing::entityId, MAX_CLOSED).stream(),
                closings.ofPeers(unfunded, MAX_NEVER_FUNDED).stream()).map(this::closed).toList());
    }

    private ClosedChannel closed(ChannelClosings.Closing closing) {
        return new ClosedChannel(closing.funding(), closing.shortChannelId(), closing.peer(), closing.capacitySat(),
                closing.txid(), closing.height(), closing.settledSat(), CloseKind.valueOf(closing.kind()),
                closing.initiator(), closing.localShutdownFirst(), services.facts().chainHash());
    }
}
