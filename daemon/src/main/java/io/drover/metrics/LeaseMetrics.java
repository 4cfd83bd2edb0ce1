package io.drover.metrics;

import io.drover.model.node.LeaseAction;
import io.drover.model.node.RenewalOutcome;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Metrics for this node's lease, its effects on guests, and the node's voting. Thread-safe and non-blocking. */
public final class LeaseMetrics {

    /** The buckets are finer at the low end, where the margin matters. */
    private static final double[] MARGINS = {0, 0.25, 0.5, 1, 1.5, 2, 2.5, 3, 3.5, 4, 6, 8, 10, 15, 20, 30, 60};

    private final Counter renewals;
    private final Histogram margin;
    private final Counter guests;

    private volatile Supplier<Optional<Duration>> left = Optional::empty;
    private volatile LongSupplier granted = () -> 0;
    private volatile LongSupplier refused = () -> 0;

    LeaseMetrics(PrometheusRegistry registry) {
        renewals = Counter.builder()
                .name("drover_lease_renewals")
                .help("Lease renewals, by voter and answer: granted, revoked, refused or silent.")
                .labelNames("voter", "answer")
                .register(registry);
        margin = Histogram.builder()
                .name("drover_lease_margin_seconds")
                .help("Time remaining on the lease when it was renewed.")
                .classicOnly()
                .classicUpperBounds(MARGINS)
                .register(registry);
        guests = Counter.builder()
                .name("drover_lease_guests")
                .help("Guests that this agent paused, resumed or turned off because of its lease.")
                .labelNames("deed")
                .register(registry);
        for (LeaseAction deed : LeaseAction.values()) {
            guests.initLabelValues(Labels.of(deed));
        }
        GaugeWithCallback.builder()
                .name("drover_lease_left_seconds")
                .help("Time until the lease expires; negative after expiry, and absent before the first lease.")
                .callback(callback -> left.get().ifPresent(time -> callback.call(time.toNanos() / 1e9)))
                .register(registry);
        CounterWithCallback.builder()
                .name("drover_voter_requests")
                .help("Lease renewals that this node answered as a voter.")
                .labelNames("answer")
                .callback(callback -> {
                    callback.call((double) granted.getAsLong(), Labels.of(RenewalOutcome.GRANTED));
                    callback.call((double) refused.getAsLong(), Labels.of(RenewalOutcome.REFUSED));
                })
                .register(registry);
    }

    /** Counts a renewal request to a voter. */
    public void asked(String voter, RenewalOutcome answer) {
        renewals.labelValues(voter, Labels.of(answer)).inc();
    }

    /**
     * Records a renewal by a majority.
     *
     * @param before the time left on the old lease; negative if it had expired
     */
    public void renewed(Duration before) {
        margin.observe(before.toNanos() / 1e9);
    }

    /** Counts a guest being paused, resumed or turned off. */
    public void did(LeaseAction deed) {
        guests.labelValues(Labels.of(deed)).inc();
    }

    /** Sets the source of the remaining lease time. */
    public void leftFrom(Supplier<Optional<Duration>> time) {
        left = time;
    }

    /** Sets the sources of this voter's counts of granted and refused requests. */
    public void voterFrom(LongSupplier grants, LongSupplier refusals) {
        granted = grants;
        refused = refusals;
    }
}
