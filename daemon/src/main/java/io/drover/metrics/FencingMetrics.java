package io.drover.metrics;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;

/** The coordinator's metrics for fencing devices and failovers. Thread-safe. */
public final class FencingMetrics {
    /** A request to a device. */
    public enum Request {
        /** Read the power state. */
        READ,
        /** Power off. */
        OFF,
        /** Power on. */
        ON
    }

    /** A phase of a failover. */
    public enum Part {
        /** From the last sign of life until the node is recorded as being fenced. */
        DETECTION,
        /** From then until the node is recorded as fenced. */
        PROOF,
        /** From then until one of its VMs runs elsewhere; measured per VM. */
        START
    }

    private static final double[] REQUESTS = {0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 30, 60, 300};
    private static final double[] TAKEOVERS = {0.5, 1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 15, 20, 30, 60, 120, 300};

    private final Histogram requests;
    private final Histogram failovers;

    FencingMetrics(PrometheusRegistry registry) {
        requests = Histogram.builder()
                .name("drover_fencing_request_seconds")
                .help("Requests to fencing devices. The result of a read is on, off or unknown; that of a"
                        + " power command is taken or failed.")
                .labelNames("device", "request", "result")
                .classicOnly()
                .classicUpperBounds(REQUESTS)
                .register(registry);
        failovers = Histogram.builder()
                .name("drover_takeover_seconds")
                .help("Duration of the phases of a failover: detection, fencing (labelled proof), and the"
                        + " start of each VM.")
                .labelNames("part")
                .classicOnly()
                .classicUpperBounds(TAKEOVERS)
                .register(registry);
        for (Part part : Part.values()) {
            failovers.initLabelValues(Labels.of(part));
        }
    }

    /**
     * Records a fencing device's response or timeout.
     *
     * @param result a constant's name giving the power state or whether the command was accepted
     */
    public void requested(String device, Request request, String result, Duration took) {
        requests.labelValues(device, Labels.of(request), result).observe(took.toNanos() / 1e9);
    }

    /** Records the duration of a failover phase. */
    public void took(Part part, Duration duration) {
        failovers.labelValues(Labels.of(part)).observe(Math.max(0, duration.toNanos()) / 1e9);
    }
}
