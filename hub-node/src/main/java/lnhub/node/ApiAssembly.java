package lnhub.node;

import io.grpc.ServerServiceDefinition;
import java.util.List;
import lnhub.actors.books.BookCalls;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.funding.SpliceCalls;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.ReserveCpfp;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.BackupCalls;
import lnhub.actors.rpc.BlockQueries;
import lnhub.actors.rpc.ChainNotifier;
import lnhub.actors.rpc.ChannelLives;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.CloseCalls;
import lnhub.actors.rpc.DeadProcesses;
import lnhub.actors.rpc.FeeBumps;
import lnhub.actors.rpc.GraphQueries;
import lnhub.actors.rpc.HistoryQueries;
import lnhub.actors.rpc.InterceptorCalls;
import lnhub.actors.rpc.InvoiceCalls;
import lnhub.actors.rpc.JointPayment;
import lnhub.actors.rpc.MemberQueries;
import lnhub.actors.rpc.Musig2Sessions;
import lnhub.actors.rpc.NodeQueries;
import lnhub.actors.rpc.PaymentCalls;
import lnhub.actors.rpc.PeerCalls;
import lnhub.actors.rpc.PolicyCalls;
import lnhub.actors.rpc.ProcessFigures;
import lnhub.actors.rpc.RouteQueries;
import lnhub.actors.rpc.SignerCalls;
import lnhub.actors.rpc.TransactionCalls;
import lnhub.actors.rpc.TransactionQueries;
import lnhub.actors.rpc.WalletQueries;
import lnhub.actors.services.ApiServices;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.tower.TowerCalls;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.ProcessControl;
import lnhub.ops.api.Rpcs;
import lnhub.ops.metrics.HubMetrics;
import lnhub.ops.metrics.MetricSources;
import lnhub.ops.service.backup.BackupService;
import lnhub.ops.service.books.BooksService;
import lnhub.ops.service.chain.ChainService;
import lnhub.ops.service.channels.ChannelService;
import lnhub.ops.service.channels.SpliceService;
import lnhub.ops.service.channels.SweepService;
import lnhub.ops.service.fees.FeeService;
import lnhub.ops.service.forwarding.ForwardingService;
import lnhub.ops.service.forwarding.PolicyService;
import lnhub.ops.service.funding.FundingService;
import lnhub.ops.service.graph.GraphService;
import lnhub.ops.service.invoices.HubOfferService;
import lnhub.ops.service.invoices.InvoiceService;
import lnhub.ops.service.invoices.OfferService;
import lnhub.ops.service.node.MacaroonService;
import lnhub.ops.service.node.NodeService;
import lnhub.ops.service.node.StateService;
import lnhub.ops.service.page.PageService;
import lnhub.ops.service.page.PageSources;
import lnhub.ops.service.peers.PeerService;
import lnhub.ops.service.router.MissionControlService;
import lnhub.ops.service.router.PaymentService;
import lnhub.ops.service.router.RouteService;
import lnhub.ops.service.signer.Musig2Service;
import lnhub.ops.service.signer.SignerService;
import lnhub.ops.service.wallet.PsbtService;
import lnhub.ops.service.wallet.TransactionHistoryService;
import lnhub.ops.service.wallet.TransactionService;
import lnhub.ops.service.wallet.WalletService;
import lnhub.ops.service.watchtowers.WatchtowerService;
import lnhub.protocol.signer.ToolKeys;

/** Gives each service of the API its queries, and starts what uses the same queries inside the node. */
final class ApiAssembly implements AutoCloseable {
    private final HubMetrics metrics;
    private final Rpcs rpcs;

    ApiAssembly(NodeActors actors, ApiServices node, BackupCalls backups, TowerCalls towers, ServerAccess access,
            ProcessControl process) {
        NodeQueries nodeQueries = new NodeQueries(node);
        MemberQueries members = new MemberQueries(node);
        ChannelQueries channels = new ChannelQueries(node);
        AliasQueries aliases = new AliasQueries(node);
        HistoryQueries history = new HistoryQueries(node);
        PolicyCalls policies = new PolicyCalls(node);
        GraphQueries graph = new GraphQueries(node);
        ProcessFigures figures = new ProcessFigures(node);
        BookCalls books = actors.startBooks(node);
        FeeCalls fees = actors.feeCalls();
        OpenStreams streams = new OpenStreams();

        FundingAddresses addresses = new FundingAddresses();
        WalletQueries wallet = new WalletQueries(node);
        PsbtCalls psbts = new PsbtCalls(node);
        FeeBumps bumps = new FeeBumps(node);
        Feerates feerates = new Feerates(node.chain().view());
        new ReserveCpfp(node, bumps).start();

        InvoiceCalls invoices = new InvoiceCalls(node, actors.nodeInvoices(), actors.ledger());
        PaymentCalls payments = new PaymentCalls(node, actors.nodePayments(), actors.entrances(),
                () -> actors.remoteSigner().flatMap(RemoteSigner::status));
        actors.startFeeEngine();

        metrics = new HubMetrics(new MetricSources(figures::now, figures::claims, feerates::minimum,
                wallet::balance, members::list, towers::stats, process.databaseChecks(), actors.remoteSigner()));
        ChannelLives lives = new ChannelLives(node);
        PageSources page = new PageSources(new PageSources.Node(nodeQueries::info, members::list, wallet::balance,
                channels::live, towers::stats, actors.remoteSigner(),
                node.channels().all().reputations(), new DeadProcesses(node)::addresses),
                new PageSources.Graph(aliases::peerAliases, aliases::alias, policies::feeRates, graph::channel),
                new PageSources.Forwards(history::htlcs, history::latest, history::failures),
                new PageSources.Books(books::report, books::totalsSince, books::days),
                new PageSources.Fees(fees::overview, fees::samples),
                new PageSources.Lives(lives::of, lives::formerIds, lives::breaches));
        ToolKeys toolKeys = new ToolKeys(actors.keys());
        rpcs = Rpcs.of(new StateService(),
                new NodeService(nodeQueries, members, metrics, process, node.stop()::get),
                new MacaroonService(access, process.upgrades()),
                new ChannelService(channels, new CloseCalls(node), aliases, feerates, streams),
                new SweepService(channels, feerates),
                new SpliceService(new SpliceCalls(node, psbts)),
                new BackupService(backups, streams),
                new FundingService(new FundingCalls(node, psbts, addresses),
                        node.channels().acceptors(), feerates, streams),
                new WalletService(wallet, feerates, actors::feeReserveSat),
                new TransactionService(new TransactionCalls(node, addresses), new JointPayment(node, psbts, addresses),
                        bumps, feerates),
                new TransactionHistoryService(new TransactionQueries(node), streams),
                new PsbtService(psbts, feerates),
                new ChainService(new BlockQueries(node), new ChainNotifier(node), streams),
                new InvoiceService(invoices, actors.nodeInvoices(), actors.ledger(), streams),
                new OfferService(actors.offers()),
                new HubOfferService(actors.offers()),
                new PaymentService(payments, actors.nodePayments(), actors.ledger(), streams),
                new RouteService(invoices, new RouteQueries(node), actors.missionControl()),
                new MissionControlService(actors.missionControl()),
                new GraphService(graph, streams),
                new PeerService(new PeerCalls(node), node.announcement(), streams),
                new ForwardingService(history, new InterceptorCalls(node), streams),
                new PolicyService(policies),
                new FeeService(aliases, fees),
                new BooksService(books),
                new SignerService(new SignerCalls(node, toolKeys), toolKeys),
                new Musig2Service(new Musig2Sessions(toolKeys, node.facts().clock())),
                new WatchtowerService(towers),
                new PageService(page, process));
    }

    List<ServerServiceDefinition> services() {
        return rpcs.services();
    }

    @Override
    public void close() {
        metrics.close();
    }
}
