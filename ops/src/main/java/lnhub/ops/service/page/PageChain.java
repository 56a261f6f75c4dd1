package lnhub.ops.service.page;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.rpc.PendingChannel;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.PageOnChain;
import lnhub.ops.page.CloseCheckup;
import lnhub.ops.page.PeerNames;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * The lines of what channels wait for on chain. Each amount stands once, in the state that it is in.
 *
 * @param leastDepth that this node asks of a splice
 */
record PageChain(int height, int leastDepth, PeerNames names) {
    PageChain(Optional<NodeInfo> node, PeerNames names) {
        this(node.map(NodeInfo::blockHeight).orElse(0),
                node.map(info -> info.facts().channelPolicy().minimumDepth()).orElse(0), names);
    }

    Stream<PageOnChain> of(ChannelView channel) {
        Funded funded = channel.funded();
        Optional<PendingSplice.Confirmation> block = funded.splices().unlocked().flatMap(PendingSplice::confirmed);
        int depth = Math.max(leastDepth, funded.params().minimumDepth());
        return channel.spliceCandidates().reversed().stream()
                .filter(attempt -> block.map(known -> known.txid().equals(attempt.txid())).orElse(true)).limit(1)
                .map(attempt -> line(funded).setTxid(txid(attempt.txid()))
                        .setWhat("Splicing to this capacity: "
                                + (block.isEmpty() ? "unconfirmed" : "waiting for depth"))
                        .setAmount(attempt.funding().capacitySat())
                        .setFeeMsat(attempt.initiator() ? 1000 * attempt.feeSat() : 0)
                        .setUntilHeight(block.map(known -> known.height() + depth - 1)
                                .filter(deep -> deep > height).orElse(0)).build());
    }

    Stream<PageOnChain> of(PendingChannel channel) {
        Funded funded = channel.state().funded();
        PageOnChain.Builder line = line(funded);
        return switch (channel.stage()) {
            case OPENING -> Stream.of(line.setWhat("Opening: waiting for confirmations")
                    .setTxid(txid(channel.channelPoint().txid())).setAmount(funded.funding().capacitySat())
                    .setUntilHeight(channel.confirmationsNeeded() == 0 ? 0 : height + channel.confirmationsNeeded())
                    .build());
            case WAITING_CLOSE -> Stream.of(line.setWhat(closing(channel)).setAmount(channel.funds().limboSat())
                    .setTxid(channel.closingTxid().map(PageChain::txid).orElse("")).build());
            case FORCE_CLOSING -> claims(channel, line.build());
        };
    }

    private static String closing(PendingChannel channel) {
        boolean confirmed = channel.state() instanceof OnChain closed && closed.spend().isPresent();
        return (CloseCheckup.isForced(channel) ? "Force closing: " : "Closing: ") + (confirmed ? "waiting for depth"
                : channel.closingTxid().isPresent() ? "waiting for a confirmation" : "waiting for the peer");
    }

    /** Outputs that wait for the same are one line. */
    private Stream<PageOnChain> claims(PendingChannel channel, PageOnChain named) {
        String kind = CloseCheckup.isBreach(channel) ? "Breach: " : "Force closed: ";
        Map<PageOnChain, Long> amounts = new LinkedHashMap<>();
        channel.claims().stream().filter(claim -> claim.sweep().filter(sweep -> sweep.kind() == Claim.Kind.ANCHOR)
                .isEmpty()).sorted(Comparator.comparingInt(PendingClaim::fromHeight))
                .forEach(claim -> amounts.merge(state(claim, kind, named.toBuilder()), claim.amountSat(), Long::sum));
        return amounts.isEmpty() ? Stream.of(named.toBuilder().setAmount(channel.funds().recoveredSat())
                .setWhat(kind + "swept, and waiting for depth or the peer's HTLCs").build())
                : amounts.entrySet().stream().map(each -> each.getKey().toBuilder().setAmount(each.getValue()).build());
    }

    private PageOnChain state(PendingClaim claim, String kind, PageOnChain.Builder line) {
        claim.published().ifPresent(sweep -> line.setTxid(txid(sweep.txid())).setFeeMsat(1000 * sweep.feeSat()));
        return (switch (claim.waitsFor(height, 0)) {
            case MATURITY -> line.setWhat(kind + "timelocked").setUntilHeight(claim.fromHeight());
            case CONFIRMATION -> line.setWhat(kind + "in an unconfirmed sweep");
            case LOWER_FEES -> line.setWhat(kind + "waiting for lower fees")
                    .setUntilHeight(claim.deadline().orElse(0));
            case FEE -> line.setWhat(kind + "waiting for a sweep").setUntilHeight(claim.deadline().orElse(0));
        }).build();
    }

    private PageOnChain.Builder line(Funded funded) {
        PublicKey peer = funded.params().remoteNodeId();
        return PageOnChain.newBuilder().setChannelPoint(Messages.outPoint(funded.funding().outPoint()))
                .setChanId(funded.routingId().map(ShortChannelId::value).orElse(0L)).setPubKey(peer.toHex())
                .setPeerAlias(names.alias(peer));
    }

    static String txid(Bytes32 txid) {
        return txid.reversed().toHex();
    }
}
