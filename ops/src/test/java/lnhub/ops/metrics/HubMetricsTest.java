package lnhub.ops.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import lnhub.ops.page.SampleNode;
import lnhub.ops.page.SampleSigner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Prometheus is told. */
class HubMetricsTest {
    /** Half of what a scrape may take; ProcessFiguresTest holds the node to the other half. */
    private static final Duration TEXT_WITHIN = Duration.ofMillis(25);
    private static final String PEER = SampleNode.PEER.toHex();

    private final SampleMetrics node = new SampleMetrics();
    private final HubMetrics metrics = node.metrics();

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void amountsAreInSatoshisAndTimesInSeconds() {
        assertThat(metrics.scrape().lines()).contains(
                "hub_channels{state=\"on_chain\"} 2.0",
                "hub_channel_local_satoshis{channel=\"103x1x1\",peer=\"" + PEER + "\"} 40000.5",
                "hub_channel_forwards_total{channel=\"other\",direction=\"out\",peer=\"other\"} 3.0",
                "hub_channel_forwarded_satoshis_total{channel=\"other\",direction=\"out\",peer=\"other\"} 4.5",
                "hub_channel_fees_satoshis_total{channel=\"other\",peer=\"other\"} 1.5",
                "hub_channel_failures_total{channel=\"other\",fault=\"hub\",peer=\"other\"} 16.0",
                "hub_channel_common_part_full{channel=\"other\",peer=\"other\"} 1.0",
                "hub_peer_reputation_satoshis{peer=\"" + PEER + "\"} 17.5",
                "hub_peer_refused_forwards{peer=\"" + PEER + "\"} 18.0",
                "hub_failures_total{code=\"unread\",fault=\"beyond\"} 8.0",
                "hub_forward_duration_seconds_bucket{le=\"0.002\"} 11",
                "hub_forward_duration_seconds_bucket{le=\"+Inf\"} 18",
                "hub_forward_duration_seconds_sum 1.5",
                "hub_journal_lag_seconds 0.013",
                "hub_database_unsafe{reason=\"fsync\"} 0.0", "hub_database_unsafe{reason=\"standby\"} 1.0",
                "hub_chain_block_timestamp_seconds 1.7E9", "hub_channels_awake 2.0",
                "hub_claims_satoshis{waits_for=\"maturity\"} 5000.0",
                "hub_claims_satoshis{waits_for=\"fee\"} 6000.0",
                "hub_claims_satoshis{waits_for=\"confirmation\"} 7000.0",
                "hub_claims_deadline_height 270.0",
                "hub_wallet_satoshis{state=\"confirmed\"} 70.0",
                "hub_wallet_promised_feerate_sat_per_vbyte 7.5",
                "hub_signer_up 1.0",
                "hub_signer_stopped 1.0",
                "hub_signer_refusals_total{rule=\"daily-budget\"} 1.0",
                "hub_signer_refusals_total{rule=\"cover\"} 0.0",
                "hub_signer_used_satoshis{limit=\"daily-budget\"} 900.0",
                "hub_signer_used_satoshis{limit=\"daily-fee-budget\"} 20.0",
                "hub_signer_limit_satoshis{limit=\"max-in-flight\"} 10000.0",
                "hub_members{state=\"unreachable\"} 1.0",
                "hub_shards_moving 8.0");
    }

    /** Its transaction is in no mempool any more. */
    @Test
    void aClaimThatPaysTooLittleWaitsForItsFee() {
        node.mempoolMinimum = 254;
        assertThat(metrics.scrape().lines()).contains("hub_claims_satoshis{waits_for=\"fee\"} 13000.0",
                "hub_claims_satoshis{waits_for=\"confirmation\"} 0.0");
    }

    @Test
    void everyMetricIsToldWithItsLabels() {
        Map<String, Set<String>> told = Told.of(metrics.scrape());
        assertThat(Metric.values()).allSatisfy(metric -> assertThat(told.getOrDefault(metric.title(),
                told.get(metric.title() + "_count"))).as(metric.title())
                .containsExactlyInAnyOrderElementsOf(metric.labels()));
        assertThat(told).containsKeys("jvm_memory_used_bytes", "process_cpu_usage");
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, hub_signer_up 0.0"})
    void aSignerThatIsAwayHasOneMetricAndNoSignerHasNone(boolean configured, String lines) {
        node.signer = configured ? Optional.of(SampleSigner.AWAY) : Optional.empty();
        try (HubMetrics other = node.metrics()) {
            assertThat(other.scrape().lines().filter(line -> line.startsWith("hub_signer"))
                    .collect(Collectors.joining("\n"))).isEqualTo(lines);
        }
    }

    /** A question that the node cannot answer now says nothing about the others. */
    @Test
    void whatIsNotKnownIsNotTold() {
        node.failing = true;
        assertThat(Told.of(metrics.scrape())).containsKey("hub_chain_height")
                .doesNotContainKeys("hub_wallet_satoshis", "hub_members");
        node.failing = false;
        assertThat(Told.of(metrics.scrape())).containsKeys("hub_wallet_satoshis", "hub_members");
    }

    @Test
    void nobodyWaitsForAnAnswerThatTakesItsTime() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        Latest<String> latest = new Latest<>(() -> slow);
        assertThat(latest.get()).isEmpty();
        assertThat(latest.get()).isEmpty();
        slow.complete("late");
        assertThat(latest.get()).contains("late");
    }

    /** As many channels as are ever named; in the thread's own time, since others use this machine too. */
    @Test
    @Tag("benchmark")
    void writingItDownIsCheap() {
        node.namedChannels = 100;
        ThreadMXBean thread = ManagementFactory.getThreadMXBean();
        long[] nanos = LongStream.range(0, 40).map(run -> {
            long began = thread.getCurrentThreadCpuTime();
            assertThat(metrics.scrape()).contains("103x100x1");
            return thread.getCurrentThreadCpuTime() - began;
        }).toArray();
        assertThat(Duration.ofNanos(Arrays.stream(nanos).min().orElseThrow())).isLessThan(TEXT_WITHIN);
    }
}
