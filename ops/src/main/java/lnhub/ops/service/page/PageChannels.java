package lnhub.ops.service.page;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.books.BookCalls;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.PolicyCalls.FeeRates;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.page.Earned;
import lnhub.persistence.tables.BookSums;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Totals;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.units.ShortChannelId;

/**
 * Channels as the page's rows.
 *
 * @param aliases what the peers of these channels call themselves
 */
record PageChannels(Earned earned, Map<ShortChannelId, String> aliases,
        Map<ShortChannelId, FeeRates> rates) {
    private static final ShortChannelId UNKNOWN = new ShortChannelId(0);

    static PageChannels of(List<ChannelView> channels, Earned earned, PageSources.Graph graph) {
        return new PageChannels(earned,
                graph.peerAliases().apply(channels.stream().map(PageChannels::id).collect(Collectors.toSet())),
                graph.feeRates().get());
    }

    private static ShortChannelId id(ChannelView channel) {
        return channel.funded().routingId().orElse(UNKNOWN);
    }

    static List<ChannelView> mostEarned(List<ChannelView> all, Earned earned, int most) {
        return all.stream().sorted(Comparator
                .comparingLong((ChannelView channel) -> earned.of(channel).totals().out().feeMsat())
                .thenComparingLong(ChannelView::capacitySat).reversed().thenComparing(PageChannels::id)).limit(most)
                .toList();
    }

    PageChannel open(ChannelView channel) {
        List<SpliceAttempt> candidates = channel.spliceCandidates();
        PageChannel.Builder row = figures(earned.of(channel)).setChanId(id(channel).value())
                .setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setPubKey(channel.params().remoteNodeId().toHex())
                .setPeerAlias(aliases.getOrDefault(id(channel), "")).setActive(channel.active())
                .setCapacity(channel.capacitySat()).setLocal(channel.netLocalMsat() / 1000)
                .setRemote(channel.netRemoteMsat() / 1000).setHtlcs(channel.balances().htlcs().size())
                .setSpliceCapacity(candidates.isEmpty() ? 0 : candidates.getLast().funding().capacitySat());
        Optional.ofNullable(rates.get(id(channel))).ifPresent(known -> {
            row.setOurRatePpm(known.oursPpm()).setPinned(known.pinned());
            known.theirsPpm().ifPresent(row::setTheirRatePpm);
        });
        return row.build();
    }

    /** These open channels, and all others that the books know. */
    List<PageChannel> all(List<ChannelView> open) {
        Set<Account> shown = open.stream().flatMap(channel -> earned.account(channel).stream())
                .collect(Collectors.toSet());
        return Stream.concat(open.stream().map(this::open), earned.report().names().entrySet().stream()
                .filter(each -> !shown.contains(each.getKey())).map(each -> other(each.getKey(), each.getValue())))
                .toList();
    }

    private PageChannel other(Account account, BookCalls.Name name) {
        ChannelLabel label = name.label();
        return figures(earned.report().of(account)).setChanId(label.id().orElse(UNKNOWN).value())
                .setChannelPoint(Messages.outPoint(label.funding())).setPubKey(label.peer().toHex())
                .setPeerAlias(name.peerAlias()).setCapacity(label.capacitySat())
                .setState(name.closed() ? PageChannel.State.CLOSED : PageChannel.State.PENDING).build();
    }

    private static PageChannel.Builder figures(BookSums.Figures figures) {
        Totals totals = figures.totals();
        PageChannel.Builder row = PageChannel.newBuilder().setForwards(totals.out().forwards())
                .setFeeMsat(totals.out().feeMsat()).setOut(totals.out().amountMsat() / 1000)
                .setIn(totals.in().amountMsat() / 1000).setProfitMsat(totals.profitMsat());
        figures.yearlyReturn().ifPresent(share -> row.setYearlyReturnPercent(100 * share));
        return row;
    }
}
