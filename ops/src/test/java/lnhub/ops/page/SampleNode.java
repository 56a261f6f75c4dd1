package lnhub.ops.page;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.MemberLoad;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.rpc.PendingChannel.Stage;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.tower.TowerCalls;
import lnhub.persistence.tables.TowerCounts;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;

/** Sample answers of a node, for tests of the status page and the metrics. */
public final class SampleNode {
    public static final PublicKey ID = PublicKey.fromHex("02" + "11".repeat(32));
    public static final PublicKey PEER = PublicKey.fromHex("03" + "22".repeat(32));
    public static final Bytes32 HASH = Bytes32.fromHex("aa".repeat(32));
    public static final OutPoint FUNDING = new OutPoint(Bytes32.fromHex("01" + "00".repeat(30) + "ef"), 1);
    public static final ShortChannelId SCID = ShortChannelId.of(103, 1, 1);
    public static final Instant TIME = Instant.ofEpochSecond(1_700_000_000, 5);
    public static final WalletBalance WALLET = new WalletBalance(70, 20, 10, 5, 1_875, 0);
    public static final TowerCalls.Stats TOWERS =
            new TowerCalls.Stats(new TowerCounts.Totals(40, 2, 1_000, 0, 0, 1, 0), 2_000);
    public static final List<DatabaseCheck> DATABASE = List.of(
            new DatabaseCheck("fsync", false, "It does not flush.", "Turn fsync on."),
            new DatabaseCheck("standby", true, "A standby is asynchronous.", "Wait for it."));
    public static final List<NodeMember> MEMBERS = List.of(
            new NodeMember("10.0.0.1:25520", NodeMember.State.UP, true,
                    Optional.of(new NodeMember.Hosted(40, 8, 1_200)),
                    Optional.of(new MemberLoad(300, 1.25, 300L << 20, 1_024L << 20, 3))),
            new NodeMember("10.0.0.2:25520", NodeMember.State.UNREACHABLE, false, Optional.empty(), Optional.empty()));
    /** One is timelocked, one lacks a fee, and one is unconfirmed. */
    public static final List<PendingClaim> CLAIMS = List.of(
            new PendingClaim(FUNDING, 5_000, 260, Optional.empty(), Optional.empty(), false, Optional.empty()),
            new PendingClaim(FUNDING, 6_000, 100, Optional.of(270), Optional.empty(), false, Optional.empty()),
            new PendingClaim(FUNDING, 7_000, 200, Optional.of(280), Optional.of(new PublishedClaim(FUNDING.txid(),
                    Bytes.EMPTY, List.of(FUNDING), List.of(), 900, 253, 199)), false, Optional.empty()));
    private static final List<Event> OPENING = TestStates.normalEvents(1);
    public static final List<PendingChannel> PENDING =
            Stream.of(Stage.values()).map(state -> pending(state, CLAIMS)).toList();

    private SampleNode() {
    }

    public static NodeInfo info(boolean synced) {
        NodeFacts facts = new NodeFacts(ID, "0.1.0", InvoiceNetwork.REGTEST, "regtest", HASH, List.of(), Features.EMPTY,
                ChannelPolicy.DEFAULT, Clock.systemUTC());
        return new NodeInfo(facts, new AnnouncementFields("sample", 0x3399ff, List.of()), new Tip(110, HASH), TIME,
                synced,
                true, true, List.of(), 1, List.of());
    }

    /** Number 0 is {@link #SCID}. Number 999 has a balance of eleven digits, and every fifth is offline. */
    public static ChannelView channel(int number) {
        long moreMsat = number * (number == 999 ? 88_888_888_000L : 8_888_000L);
        Live state = state(new OutPoint(FUNDING.txid(), FUNDING.index() + number), 1_000_000 + 2 * moreMsat / 1000,
                ShortChannelId.of(SCID.blockHeight() + 877 * number, 1, 1), number + 1);
        return new ChannelView(new ShownChannel(state.funded().params().ref(), state, number % 5 != 4, 1,
                9_000_000_000L, 8_000_000_000L),
                new Balances(600_000_001 + moreMsat, 399_000_000 + moreMsat, 2_810, 660, 1_124, 2_500,
                List.of(new Balances.InFlight(false, 3, 999_999, HASH, 200, true, Optional.empty())), 7, 5_000, 6_000,
                0), Map.of());
    }

    public static PendingChannel pending(Stage stage, List<PendingClaim> claims) {
        Live state = state(new OutPoint(HASH, stage.ordinal()), 50_000, ShortChannelId.of(90, 1, stage.ordinal()),
                20_000 + stage.ordinal());
        return new PendingChannel(stage, state, Balances.of(state), new OnChainBalances(30_000, 0, 0, List.of()),
                Optional.empty(), claims, Optional.empty());
    }

    private static Live state(OutPoint funding, long capacitySat, ShortChannelId id, int number) {
        ChannelParams like = ((Live) TestStates.normal(1, PEER)).funded().params();
        ChannelParams params = new ChannelParams(new ChannelRef(Bytes32.fromHex("%064x".formatted(number))),
                like.channelId(), ID, PEER, true, true, like.format(), like.local(), like.remote(), like.minimumDepth(),
                true, like.closeScript());
        return (Live) ChannelState.NEW.apply(new Event.Recorded(List.of(
                new Event.FundingCreatedSent(params, new FundingOutput(funding, capacitySat, ID, PEER),
                        new Event.Opened(capacitySat * 1000, 0, 2_500, PEER, 100), Bytes.fromHex("02")),
                OPENING.get(1), new Event.FundingConfirmed(id), OPENING.getLast())));
    }
}
