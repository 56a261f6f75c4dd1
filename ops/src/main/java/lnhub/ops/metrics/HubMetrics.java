package lnhub.ops.metrics;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.ArrayList;
import java.util.List;

/**
 * What one process tells Prometheus. Micrometer tells of the JVM, by the names that everybody's dashboards know. A node
 * that nobody watches loads none of this.
 */
public final class HubMetrics implements AutoCloseable {
    private final MetricSources sources;
    private final List<Runnable> ends = new ArrayList<>();
    private PrometheusMeterRegistry registry;

    public HubMetrics(MetricSources sources) {
        this.sources = sources;
    }

    /** In Prometheus' text format. */
    public synchronized String scrape() {
        if (registry == null) {
            registry = open();
        }
        return registry.scrape();
    }

    private PrometheusMeterRegistry open() {
        PrometheusMeterRegistry opened = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        opened.getPrometheusRegistry().register(new NodeCollector(sources));
        JvmGcMetrics collections = new JvmGcMetrics();
        List.<MeterBinder>of(collections, new JvmMemoryMetrics(), new JvmThreadMetrics(), new ProcessorMetrics(),
                new UptimeMetrics(), new FileDescriptorMetrics()).forEach(binder -> binder.bindTo(opened));
        ends.add(collections::close);
        ends.add(opened::close);
        return opened;
    }

    @Override
    public synchronized void close() {
        ends.forEach(Runnable::run);
    }
}
