package lnhub.ops.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import lnhub.persistence.journal.Durations.Histogram;

/** The values of one scrape, gathered by metric. */
final class Samples {
    private final Map<Metric, CounterSnapshot.Builder> counters = new EnumMap<>(Metric.class);
    private final Map<Metric, GaugeSnapshot.Builder> gauges = new EnumMap<>(Metric.class);
    private final List<MetricSnapshot> histograms = new ArrayList<>();

    /** What only grows. */
    void count(Metric metric, double value, String... labels) {
        counters.computeIfAbsent(metric, first -> CounterSnapshot.builder().name(metric.title()).help(metric.help()))
                .dataPoint(CounterDataPointSnapshot.builder().value(value).labels(metric.with(labels)).build());
    }

    /** What is as it is now. */
    void gauge(Metric metric, double value, String... labels) {
        gauges.computeIfAbsent(metric, first -> GaugeSnapshot.builder().name(metric.title()).help(metric.help()))
                .dataPoint(GaugeDataPointSnapshot.builder().value(value).labels(metric.with(labels)).build());
    }

    void durations(Metric metric, Histogram took) {
        histograms.add(HistogramSnapshot.builder().name(metric.title()).help(metric.help())
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(took.ends(), took.counts()))
                        .sum(took.sumSeconds()).build())
                .build());
    }

    MetricSnapshots all() {
        List<MetricSnapshot> all = new ArrayList<>(histograms);
        counters.values().forEach(counter -> all.add(counter.build()));
        gauges.values().forEach(gauge -> all.add(gauge.build()));
        return new MetricSnapshots(all);
    }
}
