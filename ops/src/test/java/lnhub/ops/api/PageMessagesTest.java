package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.PendingChannel;
import lnhub.ops.FakeNode;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.hubrpc.PageRefusals;
import lnhub.ops.json.MessageJson;
import lnhub.ops.page.Checkup;
import lnhub.ops.page.LatelyEarned.Earned;
import lnhub.ops.page.LatelyEarned.Sum;
import lnhub.ops.page.LiveForwards.Ended;
import lnhub.ops.page.LiveForwards.Refusal;
import lnhub.ops.page.LiveForwards.Seen;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** What the page is told of a large node. */
class PageMessagesTest {
    private static final int CHANNELS = 10_000;
    private static final String ALIAS = "\u0007".repeat(32);

    private static Channel channel(int n) {
        Channel one = new FakeNode().channels().toCompletableFuture().join().getFirst();
        return new Channel(one.channelPoint(), Optional.of(new ShortChannelId(n)), one.remoteNodeId(), n % 2 == 0,
                true, true, one.capacitySat(), one.localMsat(), one.remoteMsat(), one.commitFeeSat(), one.format(),
                one.commitWeight(), one.feeratePerKw(), 0, 0, 1, one.htlcs(), one.local(), one.remote(), 0,
                one.lifetime(), one.uptime());
    }

    private static Refusal refusal(int code, int channel) {
        return new Refusal(code, HtlcEvent.Cause.OTHER, Optional.empty(),
                Optional.of(new HtlcEvent.Htlc(new ShortChannelId(channel), 0, 1, 1)), 0);
    }

    private static OverviewResponse overview() {
        List<Channel> channels = IntStream.rangeClosed(1, CHANNELS).mapToObj(PageMessagesTest::channel).toList();
        List<PendingChannel> pending = IntStream.range(0, 100).boxed().flatMap(n ->
                new FakeNode().pendingChannels().toCompletableFuture().join().stream()).toList();
        Earned earned = new Earned(List.of(), Map.of(new ShortChannelId(7_000), new Sum(2, 50),
                new ShortChannelId(9_000), new Sum(1, 60)));
        List<Refusal> refusals = new ArrayList<>();
        for (int n = 0; n < 1_000; n++) {
            refusals.add(n % 3 == 0 ? refusal(0, 5) : refusal(0x1007, n));
        }
        Seen seen = new Seen(IntStream.range(0, 120).mapToObj(n -> new Ended(1_700_000_000L + n, 999, 999)).toList(),
                5, 50, refusals);
        return new PageMessages(earned, ids -> ids.stream().collect(Collectors.toMap(id -> id, id -> ALIAS)))
                .overview(new Checkup.Facts(Optional.empty(), List.of(), Optional.of(channels), pending,
                        Optional.empty(), List.of()), List.of(), seen, 1_700_000_000_000L);
    }

    @Test
    void whatALargeNodeTellsIsBounded() {
        OverviewResponse overview = overview();
        assertThat(overview.getChannelsList()).hasSize(200).extracting(PageChannel::getChanId)
                .startsWith(9_000L, 7_000L, 1L, 2L);
        assertThat(overview.getAll().getChannels()).isEqualTo(CHANNELS);
        assertThat(overview.getAll().getActive()).isEqualTo(CHANNELS / 2);
        assertThat(overview.getAll().getCapacity()).isEqualTo(1_000_000L * CHANNELS);
        assertThat(overview.getOnChainList()).hasSize(50);
        StringBuilder json = new StringBuilder();
        MessageJson.gateway(overview, json::append);
        assertThat(json.length()).isLessThan(150_000);
    }

    @Test
    void whatFailsMostComesFirst() {
        assertThat(overview().getRefusalsList()).hasSize(8).first().isEqualTo(PageRefusals.newBuilder()
                .setWhy("Refused by a node further on").setTimes(334).setChanId(5)
                .setPeerAlias(ALIAS).build());
    }
}
