package io.drover.metrics;

import com.codahale.metrics.Counter;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Coordination.Connection;
import io.drover.metrics.DropwizardBridge.Stopwatch;
import io.drover.model.node.ProbeStatus;
import io.drover.model.vm.MigrationResult;
import io.drover.proto.v1.GetStatusResponse;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's metrics, named {@code drover_<thing>_<unit>[_total]} and measured in seconds and bytes. Thread-safe; only
 * {@link #prometheusText} blocks.
 */
public final class DroverMetrics {
    /** Content type of {@link #prometheusText}. */
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final Logger LOG = LoggerFactory.getLogger(DroverMetrics.class);

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final DropwizardBridge dropwizard = new DropwizardBridge();
    private final Counter electionsWon =
            dropwizard.counter("drover_elections_won", "Times that this node became the coordinator.");
    private final Counter electionsLost =
            dropwizard.counter("drover_elections_lost", "Times that this node ceased to be the coordinator.");
    private final Counter sessionsSuspended =
            dropwizard.counter("drover_sessions_suspended", "Times that ZooKeeper ceased to answer.");
    private final Counter sessionsLost =
            dropwizard.counter("drover_sessions_lost", "Times that a session with ZooKeeper ended.");
    private final Counter migrationBytes =
            dropwizard.counter("drover_migration_bytes", "Bytes sent by migrations that this node was the source of.");
    private final Stopwatch migrationTime =
            dropwizard.stopwatch("drover_migration_seconds", "Duration of a migration, from the offer to its end.");
    private final Stopwatch blackoutTime =
            dropwizard.stopwatch("drover_migration_blackout_seconds", "Time in which a migrated guest did not run.");
    private final Stopwatch decisionTime =
            dropwizard.stopwatch("drover_decision_seconds", "Time that one decision of the engine took.");
    private final Stopwatch commitTime =
            dropwizard.stopwatch("drover_commit_seconds", "Latency of writes to ZooKeeper.");
    private final LeaseMetrics lease = new LeaseMetrics(registry);
    private final FencingMetrics fencing = new FencingMetrics(registry);
    private final LabelledCounter migrations;
    private final LabelledCounter refusals;
    private final LabelledCounter commits;
    private final LabelledCounter notifications;

    private volatile boolean coordinator;
    private volatile long epoch;
    private volatile Connection connection = Connection.SUSPENDED;
    private volatile IntSupplier queueLength = () -> 0;
    private volatile Supplier<GetStatusResponse> status = GetStatusResponse::getDefaultInstance;
    private volatile Supplier<List<ProbeStatus>> probes = List::of;

    /** The current scrape's cluster snapshot; guarded by this. */
    private GetStatusResponse scraped = GetStatusResponse.getDefaultInstance();

    /**
     * Creates all metrics at zero.
     *
     * @param version the agent's version
     */
    public DroverMetrics(String version) {
        registry.register(dropwizard);
        migrations = new LabelledCounter(
                registry,
                "drover_migrations",
                "Migrations that this node was the source of, by how they ended.",
                "result",
                Arrays.stream(MigrationResult.Outcome.values()).map(Labels::of).toList());
        refusals = new LabelledCounter(
                registry, "drover_migration_refusals", "Offers that targets refused.", "reason", List.of());
        commits = new LabelledCounter(
                registry,
                "drover_commits",
                "Writes to ZooKeeper, by outcome.",
                "outcome",
                List.of("committed", "conflict", "stale_epoch", "too_large", "unknown"));
        notifications = new LabelledCounter(
                registry,
                "drover_notifications",
                "Attempts of this node to send a notification: sent or failed.",
                "result",
                List.of("sent", "failed"));
        registerOwnGauges();
        ProblemGauges.register(registry, () -> scraped);
        WindowsGauges.register(registry, () -> scraped);
        Info build = Info.builder()
                .name("drover_build_info")
                .help("The agent's version.")
                .labelNames("version", "java")
                .register(registry);
        build.setLabelValues(version, Runtime.version().toString());
        var _ = new ClusterGauges(registry, () -> scraped, () -> probes.get());
    }

    public LeaseMetrics lease() {
        return lease;
    }

    public FencingMetrics fencing() {
        return fencing;
    }

    /** Sets the source of the event loop's queue length. */
    public void queueLengthFrom(IntSupplier length) {
        queueLength = length;
    }

    /** Sets the source of the cluster status. The scraping thread calls it once per scrape. */
    public void statusFrom(Supplier<GetStatusResponse> supplier) {
        status = supplier;
    }

    /** Sets the source of this node's probe results. */
    public void probesFrom(Supplier<List<ProbeStatus>> supplier) {
        probes = supplier;
    }

    /** Records that this node became the coordinator. */
    public void electionWon(long newEpoch) {
        electionsWon.inc();
        epoch = newEpoch;
        coordinator = true;
    }

    /** Records that this node is no longer the coordinator. */
    public void electionLost() {
        electionsLost.inc();
        coordinator = false;
    }

    /** Records a change in the coordination service connection. */
    public void connection(Connection now) {
        switch (now) {
            case CONNECTED -> {}
            case SUSPENDED -> sessionsSuspended.inc();
            case LOST -> sessionsLost.inc();
        }
        connection = now;
    }

    /**
     * Records the end of a migration from this node.
     *
     * @param blackout the guest's downtime; counted only on success
     * @param duration from the offer to the end
     * @param bytes bytes sent
     */
    public void migrationEnded(MigrationResult.Outcome outcome, Duration blackout, Duration duration, long bytes) {
        migrations.increment(Labels.of(outcome));
        migrationTime.took(duration);
        migrationBytes.inc(bytes);
        if (outcome == MigrationResult.Outcome.SUCCEEDED) {
            blackoutTime.took(blackout);
        }
    }

    /**
     * Counts an offer that a target refused.
     *
     * @param reason a protocol or engine constant
     */
    public void refused(Enum<?> reason) {
        refusals.increment(Labels.of(reason, "reject_reason_"));
    }

    /** Counts an attempt to send a notification. */
    public void notified(boolean isDelivered) {
        notifications.increment(isDelivered ? "sent" : "failed");
    }

    /** Records the duration of an engine decision. */
    public void decisionTook(Duration duration) {
        decisionTime.took(duration);
    }

    /**
     * Records a write's outcome.
     *
     * @param latency from the write to the response
     */
    public void committed(CommitOutcome outcome, Duration latency) {
        commits.increment(outcomeLabel(outcome));
        commitTime.took(latency);
    }

    /** Returns all metrics in Prometheus text format. Blocks while fetching the cluster status. */
    public synchronized String prometheusText() {
        scraped = statusOrNone();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(text, registry.scrape());
        } catch (IOException e) {
            throw new UncheckedIOException("writing metrics to memory", e);
        } finally {
            scraped = GetStatusResponse.getDefaultInstance();
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private void registerOwnGauges() {
        gauge("drover_coordinator", "Whether this node is the coordinator.", () -> coordinator ? 1 : 0);
        gauge("drover_epoch", "The newest epoch that this node knows.", () -> Math.max(epoch, scraped.getEpoch()));
        gauge("drover_event_queue_length", "Events that wait for the event loop.", () -> queueLength.getAsInt());
        gauge("drover_heap_used_bytes", "Memory in use on the heap.", DroverMetrics::heapUsed);
        GaugeWithCallback.builder()
                .name("drover_connection_state")
                .help("Connection to ZooKeeper.")
                .labelNames("state")
                .callback(callback -> {
                    for (Connection state : Connection.values()) {
                        callback.call(connection == state ? 1 : 0, Labels.of(state));
                    }
                })
                .register(registry);
    }

    private void gauge(String name, String help, Supplier<Number> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(callback -> callback.call(value.get().doubleValue()))
                .register(registry);
    }

    /** Lets a scrape continue without the status, when the agent's own metrics matter most. */
    private GetStatusResponse statusOrNone() {
        try {
            return status.get();
        } catch (RuntimeException e) {
            LOG.debug("no cluster status for the metrics", e);
            return GetStatusResponse.getDefaultInstance();
        }
    }

    private static long heapUsed() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    private static String outcomeLabel(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Committed) {
            return "committed";
        }
        if (outcome instanceof CommitOutcome.Conflict) {
            return "conflict";
        }
        if (outcome instanceof CommitOutcome.TooLarge) {
            return "too_large";
        }
        return outcome instanceof CommitOutcome.StaleEpoch ? "stale_epoch" : "unknown";
    }
}
