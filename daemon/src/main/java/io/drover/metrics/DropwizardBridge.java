package io.drover.metrics;

import com.codahale.metrics.Counter;
import com.codahale.metrics.Snapshot;
import com.codahale.metrics.Timer;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Exports Dropwizard counters and timers to Prometheus. Prometheus's own bridge lacks help texts, and the timer sums
 * needed for averages.
 */
final class DropwizardBridge implements MultiCollector {
    private static final double[] QUANTILES = {0.5, 0.75, 0.95, 0.98, 0.99, 0.999};
    private static final double NANOS_PER_SECOND = 1e9;

    private final List<Supplier<MetricSnapshot>> metrics = new CopyOnWriteArrayList<>();

    /** Creates a counter. The name omits {@code _total}. */
    Counter counter(String name, String help) {
        Counter counter = new Counter();
        metrics.add(() -> CounterSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(CounterDataPointSnapshot.builder()
                        .value((double) counter.getCount())
                        .build())
                .build());
        return counter;
    }

    /** Creates a timer. The name ends with {@code _seconds}. */
    Stopwatch stopwatch(String name, String help) {
        Stopwatch stopwatch = new Stopwatch(new Timer(), new LongAdder());
        metrics.add(() -> SummarySnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(summary(stopwatch))
                .build());
        return stopwatch;
    }

    /** Records durations. */
    record Stopwatch(Timer timer, LongAdder sumNanos) {
        void took(Duration duration) {
            timer.update(duration);
            sumNanos.add(Math.max(0, duration.toNanos()));
        }
    }

    @Override
    public MetricSnapshots collect() {
        return new MetricSnapshots(metrics.stream().map(Supplier::get).toList());
    }

    private static SummaryDataPointSnapshot summary(Stopwatch stopwatch) {
        Snapshot recent = stopwatch.timer().getSnapshot();
        Quantiles.Builder quantiles = Quantiles.builder();
        for (double quantile : QUANTILES) {
            quantiles.quantile(quantile, recent.getValue(quantile) / NANOS_PER_SECOND);
        }
        return SummaryDataPointSnapshot.builder()
                .count(stopwatch.timer().getCount())
                .sum(stopwatch.sumNanos().sum() / NANOS_PER_SECOND)
                .quantiles(quantiles.build())
                .build();
    }
}
