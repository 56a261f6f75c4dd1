package lnhub.ops.api;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.api.EarningsApi.Flow;
import lnhub.actors.api.HtlcEvent.Htlc;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.PendingChannel;
import lnhub.actors.api.NodeApi.PendingState;
import lnhub.actors.api.SpliceApi;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.hubrpc.PageDay;
import lnhub.ops.hubrpc.PageFinding;
import lnhub.ops.hubrpc.PageLive;
import lnhub.ops.hubrpc.PageOnChain;
import lnhub.ops.hubrpc.PageRefusals;
import lnhub.ops.hubrpc.PageSecond;
import lnhub.ops.hubrpc.PageSums;
import lnhub.ops.hubrpc.PageWallet;
import lnhub.ops.page.Checkup;
import lnhub.ops.page.Finding;
import lnhub.ops.page.LatelyEarned.Earned;
import lnhub.ops.page.LatelyEarned.Sum;
import lnhub.ops.page.LiveForwards;
import lnhub.ops.page.RefusalWords;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.units.ShortChannelId;

/** What the page shows of the whole node, in its messages. However large the node is, they stay below 150 KB. */
final class PageMessages {
    private static final int MOST_CHANNELS = 200;
    private static final int MOST_ON_CHAIN = 50;
    private static final int MOST_REASONS = 8;
    private static final ShortChannelId UNKNOWN = new ShortChannelId(0);

    private final Earned earned;
    private final Function<Set<ShortChannelId>, Map<ShortChannelId, String>> aliases;

    /** Refused payments that have these in common. */
    private record Reason(String why, ShortChannelId channel) {
    }

    /** @param aliases what the peers of channels call themselves */
    PageMessages(Earned earned, Function<Set<ShortChannelId>, Map<ShortChannelId, String>> aliases) {
        this.earned = earned;
        this.aliases = aliases;
    }

    OverviewResponse overview(Checkup.Facts facts, List<Finding> findings, LiveForwards.Seen seen, long nowMs) {
        List<Channel> all = facts.channels().orElse(List.of());
        List<Channel> shown = mostEarned(all, earned, MOST_CHANNELS);
        List<Map.Entry<Reason, Long>> reasons = reasons(seen.refusals());
        Map<ShortChannelId, String> names = aliases.apply(Stream.concat(shown.stream().map(PageMessages::id),
                reasons.stream().map(reason -> reason.getKey().channel())).collect(Collectors.toSet()));
        var message = OverviewResponse.newBuilder().setAtMs(nowMs)
                .addAllFindings(findings.stream().map(PageMessages::finding).toList()).setLive(live(seen))
                .addAllDays(days(earned, flow -> true)).setAll(sums(all))
                .addAllChannels(shown.stream().map(channel -> channel(channel, earned, names)).toList())
                .addAllRefusals(reasons.stream().map(reason -> refusals(reason, names)).toList())
                .addAllMembers(facts.members().stream().map(MemberMessages::one).toList());
        int height = facts.info().map(info -> {
            message.setAlias(info.alias()).setNetwork(info.network()).setBlockHeight(info.blockHeight());
            return info.blockHeight();
        }).orElse(0);
        facts.pending().stream().sorted(Comparator.comparing(PendingChannel::state).reversed()).limit(MOST_ON_CHAIN)
                .map(channel -> onChain(channel, height)).forEach(message::addOnChain);
        facts.wallet().ifPresent(wallet -> message.setWallet(PageWallet.newBuilder()
                .setConfirmed(wallet.confirmedSat()).setUnconfirmed(wallet.unconfirmedSat())
                .setPromisedSatPerVbyte((int) wallet.promisedSatPerVbyte())));
        return message.build();
    }

    private static ShortChannelId id(Channel channel) {
        return channel.shortChannelId().orElse(UNKNOWN);
    }

    static List<Channel> mostEarned(List<Channel> all, Earned earned, int most) {
        return all.stream().sorted(Comparator.comparingLong((Channel channel) -> earned.of(channel).feeMsat())
                .thenComparingLong(Channel::capacitySat).reversed().thenComparing(PageMessages::id)).limit(most)
                .toList();
    }

    static PageChannel channel(Channel channel, Earned earned, Map<ShortChannelId, String> names) {
        Sum sum = earned.of(channel);
        List<SpliceApi.Candidate> candidates = channel.splices().candidates();
        return PageChannel.newBuilder().setChanId(id(channel).value()).setPubKey(channel.remoteNodeId().toHex())
                .setPeerAlias(names.getOrDefault(id(channel), "")).setActive(channel.active())
                .setCapacity(channel.capacitySat()).setLocal(ChannelMessages.netLocalMsat(channel) / 1000)
                .setRemote(ChannelMessages.netRemoteMsat(channel) / 1000).setHtlcs(channel.htlcs().size())
                .setForwards(sum.forwards()).setFeeMsat(sum.feeMsat())
                .setSpliceCapacity(candidates.isEmpty() ? 0 : candidates.getLast().capacitySat()).build();
    }

    /** Of all channels: whatever was left out of the list is in it. */
    private static PageSums sums(List<Channel> all) {
        return PageSums.newBuilder().setChannels(all.size())
                .setActive((int) all.stream().filter(Channel::active).count())
                .setCapacity(all.stream().mapToLong(Channel::capacitySat).sum())
                .setLocal(all.stream().mapToLong(ChannelMessages::netLocalMsat).sum() / 1000)
                .setRemote(all.stream().mapToLong(ChannelMessages::netRemoteMsat).sum() / 1000)
                .setHtlcs(all.stream().mapToInt(channel -> channel.htlcs().size()).sum()).build();
    }

    /** What forwards have earned that went out by some channels. */
    static List<PageDay> days(Earned earned, Predicate<Flow> wanted) {
        return earned.days().stream().map(day -> {
            List<Flow> out = day.flows().stream().filter(flow -> !flow.incoming() && wanted.test(flow)).toList();
            return PageDay.newBuilder().setDate(day.date().toString())
                    .setForwards(out.stream().mapToLong(Flow::forwards).sum())
                    .setFeeMsat(out.stream().mapToLong(Flow::feeMsat).sum()).build();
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

    // --- what failed ---

    private static List<Map.Entry<Reason, Long>> reasons(List<LiveForwards.Refusal> refusals) {
        Map<Reason, Long> times = refusals.stream().map(refusal -> new Reason(
                RefusalWords.of(refusal.code(), refusal.cause()),
                refusal.outgoing().map(Htlc::channel).orElse(UNKNOWN)))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return times.entrySet().stream().sorted(Comparator
                .comparingLong((Map.Entry<Reason, Long> reason) -> reason.getValue()).reversed()
                .thenComparing(reason -> reason.getKey().channel())).limit(MOST_REASONS).toList();
    }

    private static PageRefusals refusals(Map.Entry<Reason, Long> reason, Map<ShortChannelId, String> names) {
        return PageRefusals.newBuilder().setWhy(reason.getKey().why()).setTimes(reason.getValue().intValue())
                .setChanId(reason.getKey().channel().value())
                .setPeerAlias(names.getOrDefault(reason.getKey().channel(), "")).build();
    }

    // --- on chain ---

    private static PageOnChain onChain(PendingChannel channel, int height) {
        boolean opening = channel.state() == PendingState.OPENING;
        var message = PageOnChain.newBuilder().setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setPubKey(channel.remoteNodeId().toHex())
                .setAmount(opening ? channel.capacitySat() : channel.limboSat());
        return switch (channel.state()) {
            case OPENING -> message.setWhat("Opens when its funding is deep enough").setUntilHeight(
                    channel.confirmationsNeeded() == 0 ? 0 : height + channel.confirmationsNeeded()).build();
            case WAITING_CLOSE -> message.setWhat("Closes when a block has its last transaction").build();
            case FORCE_CLOSING -> forceClosing(message, channel.claims(), height);
        };
    }

    private static PageOnChain forceClosing(PageOnChain.Builder message, List<PendingClaim> claims, int height) {
        List<PendingClaim> waiting = claims.stream().filter(claim -> claim.published().isEmpty()).toList();
        OptionalInt matures = waiting.stream().mapToInt(PendingClaim::fromHeight).filter(from -> from > height + 1)
                .max();
        if (matures.isPresent()) {
            return message.setWhat("Closed by force, and locked for a while").setUntilHeight(matures.getAsInt())
                    .build();
        }
        String why = claims.isEmpty() ? "all of it is taken" : waiting.isEmpty()
                ? "our transactions wait for a block" : waiting.stream().allMatch(PendingClaim::overBudget)
                ? "waits for lower fees" : "waits for a coin that pays the fee";
        return message.setWhat("Closed by force; " + why).setUntilHeight(claims.stream().map(PendingClaim::deadline)
                .flatMap(Optional::stream).mapToInt(Integer::intValue).min().orElse(0)).build();
    }
}
