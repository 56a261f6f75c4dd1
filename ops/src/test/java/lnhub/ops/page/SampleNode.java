package lnhub.ops.page;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.api.Channel;
import lnhub.actors.api.Htlc;
import lnhub.actors.api.Limits;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.api.PendingChannel;
import lnhub.actors.api.PendingState;
import lnhub.actors.api.WalletBalance;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.MemberLoad;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.tower.TowerCalls;
import lnhub.persistence.tables.TowerCounts;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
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
    public static final WalletBalance WALLET = new WalletBalance(70, 20, 10, 5, 1_875);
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
            new PendingClaim(FUNDING, 5_000, 260, Optional.empty(), Optional.empty(), false),
            new PendingClaim(FUNDING, 6_000, 100, Optional.of(270), Optional.empty(), false),
            new PendingClaim(FUNDING, 7_000, 200, Optional.of(280), Optional.of(new PublishedClaim(FUNDING.txid(),
                    Bytes.EMPTY, List.of(FUNDING), List.of(), 900, 253, 199)), false));
    public static final List<PendingChannel> PENDING =
            Stream.of(PendingState.values()).map(state -> pending(state, CLAIMS)).toList();

    private SampleNode() {
    }

    public static NodeInfo info(boolean synced) {
        NodeFacts facts = new NodeFacts(ID, "0.1.0", InvoiceNetwork.REGTEST, "regtest", HASH, List.of(), Features.EMPTY,
                ChannelPolicy.DEFAULT, Clock.systemUTC());
        return new NodeInfo(facts, new NodePortrait("sample", 0x3399ff, List.of()), new Tip(110, HASH), TIME, synced,
                true, List.of(), 1, List.of());
    }

    /** Number 0 is {@link #SCID}. Number 999 has a balance of eleven digits, and every fifth is offline. */
    public static Channel channel(int number) {
        Limits limits = new Limits(144, 10_000, 354, 1_000_000_000, 1, 483);
        long moreMsat = number * (number == 999 ? 88_888_888_000L : 8_888_000L);
        return new Channel(new OutPoint(FUNDING.txid(), FUNDING.index() + number),
                Optional.of(ShortChannelId.of(SCID.blockHeight() + 877 * number, 1, 1)), PEER, number % 5 != 4, true,
                true, 1_000_000 + 2 * moreMsat / 1000, 600_000_001 + moreMsat, 399_000_000 + moreMsat, 2_810,
                CommitmentFormat.ANCHORS, 1_124, 2_500, 5_000, 6_000, 7,
                List.of(new Htlc(false, 3, 999_999, HASH, 200, true, Optional.of(SCID))), limits, limits, 0,
                Duration.ofSeconds(9), Duration.ofSeconds(8));
    }

    public static PendingChannel pending(PendingState state, List<PendingClaim> claims) {
        return new PendingChannel(state, FUNDING, PEER, 50_000, 0, 0, 0, 0, true, true, CommitmentFormat.ANCHORS, 0, 0,
                0, Optional.empty(), Optional.empty(), 2, 30_000, 0, 0, List.of(), claims, Optional.empty());
    }
}
