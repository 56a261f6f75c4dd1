package lnhub.ops.api;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.api.NodeApi;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.metrics.HubMetrics;
import lnhub.ops.metrics.MetricSources;

/** All services of a node's API. */
public final class Services implements AutoCloseable {
    private final HubMetrics metrics;
    private final List<ServerServiceDefinition> all;

    public Services(NodeApi node, ServerAccess access, ProcessControl process) {
        metrics = new HubMetrics(new MetricSources(() -> node.figures().now(), () -> node.figures().claims(),
                () -> node.wallet().feeWithin(1).leastPerKw(), node::walletBalance, node::members,
                () -> node.towers().stats(), process.databaseChecks()));
        OpenStreams streams = new OpenStreams();
        MacaroonCalls macaroons = new MacaroonCalls(access, process.upgrades());
        all = Stream.of(new StateService(node), new LightningService(node, macaroons, streams, process.log()),
                new RouterService(node, streams), new ChainNotifierService(node, streams),
                // Some tools follow every open invoice by a stream, and begin them anew whenever they are looked at.
                new InvoicesService(node, new OpenStreams()), new VersionService(node), new WalletKitService(node),
                new PeersService(node), new SignerService(node),
                new HubService(node, metrics, process.upgrades(), macaroons),
                new FeeService(node), new OfferService(node), new SpliceService(node), new BooksService(node),
                new ChainKitService(node), new WatchtowerClientService(node),
                new PageService(page(node), process))
                .map(BindableService::bindService).toList();
    }

    private static PageSources page(NodeApi node) {
        return new PageSources(new PageSources.Node(node::info, node::members, node::walletBalance, node::channels,
                node::pendingChannels, () -> node.towers().stats()),
                new PageSources.Graph(ids -> node.network().peerAliases(ids), () -> node.network().feeRates(),
                        funding -> node.network().channel(funding)),
                new PageSources.Forwards(updates -> node.news().htlcs(updates),
                        count -> node.recentForwards().latest(count), () -> node.recentForwards().failures()),
                new PageSources.Books((from, to) -> node.books().report(from, to),
                        days -> node.books().totalsSince(days), (ids, from, to) -> node.books().days(ids, from, to)),
                new PageSources.Fees(() -> node.fees().overview(), channel -> node.fees().samples(channel)));
    }

    public List<ServerServiceDefinition> all() {
        return all;
    }

    @Override
    public void close() {
        metrics.close();
    }
}
