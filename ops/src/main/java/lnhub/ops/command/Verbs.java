package lnhub.ops.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** All verbs of the client, for a command line to mount. */
public final class Verbs {
    private Verbs() {
    }

    /** For the command that runs a cluster: new instances. */
    public static List<Object> cluster() {
        return List.of(new ClusterStatus(), new CommitVersion());
    }

    /** A new instance of one. The likely class is tried first, since reading a class's annotations takes time. */
    public static Optional<Object> named(String name) {
        List<Object> all = all();
        return Stream.concat(all.stream().filter(verb -> verb.getClass().getSimpleName().equalsIgnoreCase(name)),
                all.stream()).filter(verb -> verb.getClass().getAnnotation(Command.class).name().equals(name))
                .findFirst();
    }

    /** New instances, each a picocli command, in the order in which help should show them. */
    public static List<Object> all() {
        return List.of(
                new NodeVerbs.State(), new NodeVerbs.GetInfo(), new NodeVerbs.NewAddress(),
                new NodeVerbs.WalletBalance(), new NodeVerbs.SendCoins(), new TransactionVerbs.SendMany(),
                new NodeVerbs.Connect(), new NodeVerbs.ListPeers(), new ChannelVerbs.OpenChannel(),
                new BatchOpenChannel(), new ChannelVerbs.ListChannels(),
                new ChannelVerbs.PendingChannels(), new ChannelVerbs.ClosedChannels(),
                new ChannelVerbs.ChannelBalance(), new ChannelVerbs.CloseChannel(), new CloseAllChannels(System.in),
                new SpliceVerbs.Splice(),
                new BackupVerbs.ExportChanBackup(), new BackupVerbs.VerifyChanBackup(),
                new BackupVerbs.RestoreChanBackup(), new PaymentVerbs.AddInvoice(),
                new HoldInvoiceVerbs.AddHoldInvoice(), new HoldInvoiceVerbs.SettleInvoice(),
                new HoldInvoiceVerbs.CancelInvoice(),
                new PaymentVerbs.LookupInvoice(), new PaymentVerbs.DecodePayReq(), new PaymentVerbs.PayInvoice(),
                new OfferVerbs.AddOffer(), new OfferVerbs.ListOffers(), new OfferVerbs.DisableOffer(),
                new OfferVerbs.CreateOffer(), new OfferVerbs.EnableOffer(),
                new OfferVerbs.DecodeOffer(), new OfferVerbs.PayOffer(),
                new PaymentVerbs.SendPayment(), new PaymentVerbs.TrackPayment(), new RoutingVerbs.QueryRoutes(),
                new RouteVerbs.BuildRoute(), new RouteVerbs.SendToRoute(), new RouteVerbs.EstimateRouteFee(),
                new RouteVerbs.UpdateChanStatus(), new RoutingVerbs.RejectHtlcs(),
                new RoutingVerbs.DescribeGraph(), new RoutingVerbs.GetNetworkInfo(), new RoutingVerbs.FeeReport(),
                new RoutingVerbs.UpdateChanPolicy(), new FeeVerbs.Fees(), new RoutingVerbs.FwdingHistory(),
                new BookVerbs.DeleteFwdHistory(System.in), new BookVerbs.Books(),
                new MacaroonVerbs.BakeMacaroon(),
                new MacaroonVerbs.ListMacaroonIds(), new MacaroonVerbs.DeleteMacaroonId(),
                new MacaroonVerbs.RotateMacaroons(), new PageLink(),
                new MacaroonVerbs.ListPermissions(), new MacaroonVerbs.ConstrainMacaroon(),
                new MacaroonVerbs.PrintMacaroon(), new LookupVerbs.GetNodeInfo(), new LookupVerbs.GetChanInfo(),
                new LookupVerbs.Disconnect(), new LookupVerbs.SignMessage(), new LookupVerbs.VerifyMessage(),
                new PluginVerbs.SendCustom(), new PluginVerbs.SubscribeCustom(), new PluginVerbs.ListAliases(),
                new PluginVerbs.EstimateFee(), new PluginVerbs.AbandonChannel(),
                new LookupVerbs.Version(), new LedgerVerbs.ListPayments(), new LedgerVerbs.ListInvoices(),
                new LedgerVerbs.DeletePayments(), new MissionControlVerbs.QueryMc(),
                new MissionControlVerbs.QueryProb(), new MissionControlVerbs.ResetMc(),
                new MissionControlVerbs.ImportMc(), new MissionControlVerbs.GetMcCfg(),
                new MissionControlVerbs.SetMcCfg(),
                new WalletVerbs.ListUnspent(), new WalletVerbs.ListChainTxns(), new WalletVerbs.Wallet(),
                new WalletVerbs.GetRecoveryInfo(),
                new PeersVerbs.Peers(), new WatchtowerVerbs.Client(),
                new NodeVerbs.Stats(), new NodeVerbs.DebugLevel(), new NodeVerbs.Stop());
    }
}
