package lnhub.ops.service.page;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.rpc.PendingChannel.Stage;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageDay;
import lnhub.ops.hubrpc.PageFinding;
import lnhub.ops.hubrpc.PageLive;
import lnhub.ops.hubrpc.PageOnChain;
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
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.enforcement.PendingClaim;

/** What the page shows of the whole node, in its messages. However large the node is, they stay below 150 KB. */
final class PageMessages {
    private static final int MOST_CHANNELS = 200;
    private static final int MOST_ON_CHAIN = 50;

    private PageMessages() {
    }

    static OverviewResponse.Builder overview(Checkup.Facts facts, List<Finding> findings, LiveForwards.Seen seen,
            Earned earned, PageSources.Graph graph) {
        List<ChannelView> all = facts.channels().orElse(List.of());
        List<ChannelView> shown = PageChannels.mostEarned(all, earned, MOST_CHANNELS);
        var message = OverviewResponse.newBuilder()
                .addAllFindings(findings.stream().map(PageMessages::finding).toList()).setLive(live(seen))
                .setAll(sums(all))
                .addAllChannels(shown.stream().map(PageChannels.of(shown, earned, graph)::open).toList())
                .addAllMembers(facts.members().stream().map(NodeMessages::member).toList());
        int height = facts.info().map(info -> {
            message.setAlias(info.announced().alias()).setNetwork(info.facts().networkName())
                    .setBlockHeight(info.blockHeight());
            return info.blockHeight();
        }).orElse(0);
        facts.pending().stream().sorted(Comparator.comparing(PendingChannel::stage).reversed()).limit(MOST_ON_CHAIN)
                .map(channel -> onChain(channel, height)).forEach(message::addOnChain);
        facts.wallet().ifPresent(wallet -> message.setWallet(PageWallet.newBuilder()
                .setConfirmed(wallet.confirmedSat()).setUnconfirmed(wallet.unconfirmedSat())
                .setPromisedSatPerVbyte((int) wallet.promisedSatPerVbyte())));
        return message;
    }

    /** Of all channels: whatever was left out of the list is in it. */
    private static PageSums sums(List<ChannelView> all) {
        return PageSums.newBuilder().setChannels(all.size())
                .setActive((int) all.stream().filter(ChannelView::active).count())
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
                .build();
    }

    private static PageLive live(LiveForwards.Seen seen) {
        return PageLive.newBuilder().setHalfMs(seen.halfMs()).setSlowMs(seen.slowMs())
                .addAllSeconds(seen.seconds().stream().map(second -> PageSecond.newBuilder().setAt(second.at())
                        .setSettled(second.settled()).setFailed(second.failed()).build()).toList()).build();
    }

    // --- on chain ---

    private static PageOnChain onChain(PendingChannel channel, int height) {
        Funded funded = channel.state().funded();
        boolean opening = channel.stage() == Stage.OPENING;
        var message = PageOnChain.newBuilder().setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setPubKey(funded.params().remoteNodeId().toHex())
                .setAmount(opening ? funded.funding().capacitySat() : channel.funds().limboSat());
        return switch (channel.stage()) {
            case OPENING -> message.setWhat("Opening: waiting for confirmations").setUntilHeight(
                    channel.confirmationsNeeded() == 0 ? 0 : height + channel.confirmationsNeeded()).build();
            case WAITING_CLOSE -> message.setWhat("Closing: waiting for a confirmation").build();
            case FORCE_CLOSING -> forceClosing(message, channel.claims(), height);
        };
    }

    private static PageOnChain forceClosing(PageOnChain.Builder message, List<PendingClaim> claims, int height) {
        List<PendingClaim> waiting = claims.stream().filter(claim -> claim.published().isEmpty()).toList();
        OptionalInt matures = waiting.stream().mapToInt(PendingClaim::fromHeight).filter(from -> from > height + 1)
                .max();
        if (matures.isPresent()) {
            return message.setWhat("Force closed: our funds are timelocked").setUntilHeight(matures.getAsInt())
                    .build();
        }
        String why = claims.isEmpty() ? "everything is swept" : waiting.isEmpty()
                ? "our sweeps are unconfirmed" : waiting.stream().allMatch(PendingClaim::overBudget)
                ? "waiting for lower fees" : "waiting for a UTXO to pay the fee";
        return message.setWhat("Force closed: " + why).setUntilHeight(claims.stream().map(PendingClaim::deadline)
                .flatMap(Optional::stream).mapToInt(Integer::intValue).min().orElse(0)).build();
    }
}
