package lnhub.ops.service.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.books.BookCalls;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.rpc.PolicyCalls.FeeRates;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.page.CloseCheckup;
import lnhub.ops.page.Earned;
import lnhub.ops.page.PeerNames;
import lnhub.persistence.tables.BookSums;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Totals;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Channels as the page's rows. */
record PageChannels(Earned earned, PeerNames names, Map<ShortChannelId, FeeRates> rates) {
    static final String OPENING = "opening";
    private static final ShortChannelId UNKNOWN = new ShortChannelId(0);

    /** A channel in any state. At most one of {@code open} and {@code pending} is there. */
    record Row(PageChannel message, ChannelRef ref, Optional<ChannelView> open, Optional<PendingChannel> pending) {
    }

    static PageChannels of(Earned earned, PageSources.Graph graph) {
        return new PageChannels(earned, new PeerNames(graph.alias(), earned), graph.feeRates().get());
    }

    private static ShortChannelId id(ChannelView channel) {
        return channel.funded().routingId().orElse(UNKNOWN);
    }

    static List<ChannelView> mostEarned(List<ChannelView> all, Earned earned, int most) {
        return all.stream().sorted(Comparator
                .comparingLong((ChannelView channel) -> earned.of(channel.funded()).totals().out()
                        .feeMsat())
                .thenComparingLong(ChannelView::capacitySat).reversed().thenComparing(PageChannels::id)).limit(most)
                .toList();
    }

    PageChannel open(ChannelView channel) {
        PageChannel.Builder row = live(channel.funded()).setActive(channel.active())
                .setLocal(channel.netLocalMsat() / 1000).setRemote(channel.netRemoteMsat() / 1000)
                .setHtlcs(channel.balances().htlcs().size());
        List<SpliceAttempt> candidates = channel.spliceCandidates();
        if (!candidates.isEmpty()) {
            row.setPhase("splicing").setSpliceCapacity(candidates.getLast().funding().capacitySat());
        }
        Optional.ofNullable(rates.get(id(channel))).ifPresent(known -> {
            row.setOurRatePpm(known.oursPpm()).setPinned(known.pinned()).setInboundBaseMsat(known.inbound().baseMsat())
                    .setInboundRatePpm(known.inbound().proportionalMillionths());
            known.theirsPpm().ifPresent(row::setTheirRatePpm);
        });
        return row.build();
    }

    private PageChannel pending(PendingChannel channel) {
        return live(channel.state().funded()).setState(PageChannel.State.PENDING)
                .setPhase(channel.stage() == PendingChannel.Stage.OPENING ? OPENING
                        : CloseCheckup.isForced(channel) ? "force closing" : "closing").build();
    }

    private PageChannel.Builder live(Funded funded) {
        PublicKey peer = funded.params().remoteNodeId();
        PageChannel.Builder row = figures(earned.of(funded))
                .setChanId(funded.routingId().orElse(UNKNOWN).value())
                .setChannelPoint(Messages.outPoint(funded.funding().outPoint())).setPubKey(peer.toHex())
                .setPeerAlias(names.alias(peer)).setCapacity(funded.funding().capacitySat());
        funded.splices().former().forEach(former -> row.addFormerChanIds(former.shortChannelId().value()));
        return row;
    }

    /** These channels, and all others that the books know. */
    List<Row> all(ChannelQueries.LiveChannels live, Map<ChannelRef, List<ShortChannelId>> formerIds) {
        List<Row> rows = new ArrayList<>();
        live.open().forEach(channel ->
                rows.add(new Row(open(channel), channel.params().ref(), Optional.of(channel), Optional.empty())));
        live.pending().forEach(channel -> rows.add(new Row(pending(channel), channel.state().funded().params().ref(),
                Optional.empty(), Optional.of(channel))));
        Set<ChannelRef> shown = rows.stream().map(Row::ref).collect(Collectors.toSet());
        earned.report().names().forEach((account, name) -> account.channel().filter(ref -> !shown.contains(ref))
                .ifPresent(ref -> rows.add(new Row(other(account, name), ref, Optional.empty(), Optional.empty()))));
        return rows.stream().map(row -> with(row, formerIds.getOrDefault(row.ref(), List.of()))).toList();
    }

    private static Row with(Row row, List<ShortChannelId> formerIds) {
        return formerIds.isEmpty() ? row : new Row(row.message().toBuilder().clearFormerChanIds()
                .addAllFormerChanIds(Stream.concat(row.message().getFormerChanIdsList().stream(),
                        formerIds.stream().map(ShortChannelId::value)).distinct()
                        .filter(id -> id != row.message().getChanId()).toList()).build(), row.ref(), row.open(),
                row.pending());
    }

    /** The books and the channels are not read at one moment: one may have just begun or ended. */
    private PageChannel other(Account account, BookCalls.Name name) {
        ChannelLabel label = name.label();
        return figures(earned.report().of(account)).setChanId(label.id().orElse(UNKNOWN).value())
                .setChannelPoint(Messages.outPoint(label.funding())).setPubKey(label.peer().toHex())
                .setPeerAlias(name.peerAlias()).setCapacity(label.capacitySat())
                .setState(name.closed() ? PageChannel.State.CLOSED : PageChannel.State.PENDING)
                .setPhase(name.closed() ? "closed" : "changing").build();
    }

    private static PageChannel.Builder figures(BookSums.Figures figures) {
        Totals totals = figures.totals();
        PageChannel.Builder row = PageChannel.newBuilder().setForwards(totals.out().forwards())
                .setFeeMsat(totals.out().feeMsat()).setOut(totals.out().amountMsat() / 1000)
                .setIn(totals.in().amountMsat() / 1000).setForwardsIn(totals.in().forwards())
                .setProfitMsat(totals.profitMsat());
        figures.yearlyReturn().ifPresent(share -> row.setYearlyReturnPercent(100 * share));
        return row;
    }
}
