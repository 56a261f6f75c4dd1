package lnhub.ops.service.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.rpc.HistoryQueries.Failures;
import lnhub.actors.rpc.PendingChannel;
import lnhub.ops.api.SamplePage;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.hubrpc.PageRefusals;
import lnhub.ops.json.MessageJson;
import lnhub.ops.page.Checkup;
import lnhub.ops.page.Earned;
import lnhub.ops.page.LiveForwards.Ended;
import lnhub.ops.page.LiveForwards.Seen;
import lnhub.ops.page.SampleNode;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** What the page is told of a large node. */
class PageMessagesTest {
    private static final int CHANNELS = 10_000;
    private static final String ALIAS = "\u0007".repeat(32);

    private static OverviewResponse overview() {
        PageSources sources = new SamplePage(CHANNELS, ALIAS).sources();
        List<PendingChannel> pending = Collections.nCopies(100, SampleNode.PENDING).stream().flatMap(List::stream)
                .toList();
        Seen seen = new Seen(IntStream.range(0, 120).mapToObj(n -> new Ended(1_700_000_000L + n, 999, 999)).toList(),
                5, 50, List.of());
        Earned earned = new Earned(
                sources.books().report().apply(Optional.empty(), Optional.empty()).toCompletableFuture().join());
        return PageMessages.overview(new Checkup.Facts(Optional.empty(), List.of(),
                Optional.of(sources.node().channels().get().toCompletableFuture().join().open()), pending,
                Optional.empty(), List.of(), Optional.empty()), List.of(), seen,
                PageChannels.of(earned, sources.graph())).build();
    }

    @Test
    void whatALargeNodeTellsIsBounded() {
        OverviewResponse overview = overview();
        assertThat(overview.getChannelsList()).hasSize(200).extracting(PageChannel::getCapacity)
                .as("all have earned the same").isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(overview.getAll().getChannels()).isEqualTo(CHANNELS);
        assertThat(overview.getAll().getActive()).isEqualTo(CHANNELS * 4 / 5);
        assertThat(overview.getAll().getCapacity()).isEqualTo(IntStream.range(0, CHANNELS)
                .mapToLong(n -> SampleNode.channel(n).capacitySat()).sum());
        assertThat(overview.getOnChainList()).hasSize(50);
        StringBuilder json = new StringBuilder();
        MessageJson.gateway(overview, json::append);
        assertThat(json.length()).isLessThan(200_000);
    }

    @Test
    void whatFailsMostComesFirst() {
        List<Failures> failures = new ArrayList<>(List.of(
                new Failures(0, HtlcEvent.Cause.OTHER, SampleNode.SCID, 334)));
        IntStream.range(0, 100).forEach(n -> failures.add(
                new Failures(0x1007, HtlcEvent.Cause.NO_SLOT, new ShortChannelId(n), n)));
        PageRouting routing = new PageRouting(new SamplePage(1, "peer").sources().graph());
        PageRefusals later = PageRefusals.newBuilder().setWhy("Failed by a later node").setTimes(334)
                .setChanId(SampleNode.SCID.value()).setPeerAlias("peer").build();

        assertThat(routing.failures(failures, true)).hasSize(8).startsWith(later);
        assertThat(routing.failures(failures, false)).containsExactly(
                PageRefusals.newBuilder().setWhy("No free HTLC slot").setTimes(4_950).setChanId(99).build(), later);
    }
}
