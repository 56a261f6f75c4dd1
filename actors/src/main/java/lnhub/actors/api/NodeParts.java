package lnhub.actors.api;

/** The parts of {@link NodeApi} that have an interface of their own. */
public interface NodeParts {

    NetworkApi network();

    LedgerApi ledger();

    WalletApi wallet();

    NodeNews news();

    RoutingApi routing();

    HoldInvoiceApi holdInvoices();

    ChannelBackupApi channelBackups();
    AcceptorApi acceptors();
    ExperienceApi experience();

    RecentForwardsApi recentForwards();

    FeeApi fees();

    OfferApi offers();

    TransactionApi transactions();
    PluginApi plugins();

    OpeningApi openings();

    ChainEventApi chainEvents();

    PortraitApi portrait();

    PsbtApi psbts();

    FundingApi fundings();

    SpliceApi splices();

    BooksApi books();

    BlockApi blocks();

    SharedKeyApi sharedKeys();

    TowerApi towers();

    FiguresApi figures();
}
