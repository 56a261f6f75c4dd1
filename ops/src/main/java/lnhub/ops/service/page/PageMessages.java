package lnhub.ops.service.page;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.PendingChannel;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageDay;
import lnhub.ops.hubrpc.PageFinding;
import lnhub.ops.hubrpc.PageLive;
import lnhub.ops.hubrpc.PageSecond;
import lnhub.ops.hubrpc.PageSums;
import lnhub.ops.hubrpc.PageWallet;
import lnhub.ops.page.Checkup;
import lnhub.ops.page.Earned;
import lnhub.ops.page.Finding;
import lnhub.ops.page.LiveForwards;
import lnhub.ops.service.node.NodeMessages;
import lnhub.persistence.tables.BookSums;
import lnhub.protocol.books.Totals;

/** What the page shows of the whole node, in its messages. However large the node is, they stay below 200 KB. */
final class PageMessages {
    private static final int MOST_CHANNELS = 200;
    private static final int MOST_ON_CHAIN = 50;

    private PageMessages() {
    }

    static OverviewResponse.Builder overview(Checkup.Facts facts, List<Finding> findings, LiveForwards.Seen seen,
            PageChannels rows) {
        List<ChannelView> all = facts.channels().orElse(List.of());
        List<ChannelView> shown = PageChannels.mostEarned(all, rows.earned(), MOST_CHANNELS);
        var message = OverviewResponse.newBuilder()
                .addAllFindings(findings.stream().map(PageMessages::finding).toList()).setLive(live(seen))
                .setAll(sums(all))
                .addAllChannels(shown.stream().map(rows::open).toList())
                .addAllMembers(facts.members().stream().map(NodeMessages::member).toList());
        facts.info().ifPresent(info -> message.setAlias(info.announced().alias())
                .setNetwork(info.facts().networkName()).setBlockHeight(info.blockHeight()));
        PageChain chain = new PageChain(facts.info(), rows.names());
        // Openings come last: peers can begin any number of them.
        Stream.concat(all.stream().flatMap(chain::of), facts.pending().stream()
                        .sorted(Comparator.comparing(PendingChannel::stage).reversed()).flatMap(chain::of))
                .limit(MOST_ON_CHAIN).forEach(message::addOnChain);
        facts.wallet().ifPresent(wallet -> message.setWallet(PageWallet.newBuilder()
                .setConfirmed(wallet.confirmedSat()).setUnconfirmed(wallet.unconfirmedSat())
                .setPromisedSatPerVbyte((int) wallet.promisedSatPerVbyte())
                .setAnchorReserve(wallet.feeReserveSat())));
        return message;
    }

    /** Of all channels: whatever was left out of the list is in it. */
    private static PageSums sums(List<ChannelView> all) {
        List<ChannelView> active = all.stream().filter(ChannelView::active).toList();
        return PageSums.newBuilder().setChannels(all.size()).setActive(active.size())
                .setActiveLocal(active.stream().mapToLong(ChannelView::netLocalMsat).sum() / 1000)
                .setActiveRemote(active.stream().mapToLong(ChannelView::netRemoteMsat).sum() / 1000)
                .setCapacity(all.stream().mapToLong(ChannelView::capacitySat).sum())
                .setLocal(all.stream().mapToLong(ChannelView::netLocalMsat).sum() / 1000)
                .setRemote(all.stream().mapToLong(ChannelView::netRemoteMsat).sum() / 1000)
                .setHtlcs(all.stream().mapToInt(channel -> channel.balances().htlcs().size()).sum()).build();
    }

    /** What forwards have earned that left by some accounts, on each of the last days. */
    static List<PageDay> days(List<BookSums.Day> sums, LocalDate today) {
        return today.minusDays(Earned.DAYS - 1).datesUntil(today.plusDays(1)).map(date -> {
            Totals.Flow out = sums.stream().filter(day -> day.date().equals(date)).map(BookSums.Day::totals)
                    .reduce(Totals.ZERO, Totals::plus).out();
            return PageDay.newBuilder().setDate(date.toString()).setForwards(out.forwards())
                    .setFeeMsat(out.feeMsat()).build();
        }).toList();
    }

    private static PageFinding finding(Finding finding) {
        return PageFinding.newBuilder().setNeeded(finding.needed()).setWhat(finding.what()).setTodo(finding.todo())
                .setHeadline(finding.headline()).build();
    }

    private static PageLive live(LiveForwards.Seen seen) {
        return PageLive.newBuilder().setHalfMs(seen.halfMs()).setSlowMs(seen.slowMs())
                .addAllSeconds(seen.seconds().stream().map(second -> PageSecond.newBuilder().setAt(second.at())
                        .setSettled(second.settled()).setFailed(second.failed()).build()).toList()).build();
    }
}
