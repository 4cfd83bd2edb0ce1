package io.drover.health;

import io.drover.config.ProbeConfig;
import io.drover.model.NodeId;
import io.drover.model.node.ProbeStatus;
import io.drover.model.settings.HealthPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's health probes. Each runs on its own schedule. A hung check counts as failed and blocks only its own
 * probe. There is one timer thread and at most one thread per probe; idle probes use none.
 *
 * <p>Thread-safe.
 */
public final class Probes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Probes.class);
    private static final long IDLE_SECONDS = 60;
    private static final long CLOSE_SECONDS = 2;

    private final ScheduledThreadPoolExecutor timer;
    private final ThreadPoolExecutor workers;
    private final List<ProbeSchedule> schedules;
    private volatile boolean emptiesOnFault;

    /**
     * Creates the probes. Checks begin with {@link #start}.
     *
     * @param configs the probes, with unique names
     * @param hypervisor used by the hypervisor probes
     * @param host used by the probes of the host's settings, switches and guests
     * @param memory used by the free memory probes
     * @param clock the node's clock, for verdict timestamps
     * @param listener notified of each verdict change
     */
    public Probes(
            List<ProbeConfig> configs,
            NodeId node,
            HypervisorAnswer hypervisor,
            HostAnswer host,
            MemorySource memory,
            InstantSource clock,
            VerdictListener listener) {
        int threads = Math.max(1, configs.size());
        // The executors reject tasks only after shutdown. Each probe has at most one check in progress, so the worker
        // queue is never full.
        timer = new ScheduledThreadPoolExecutor(1, threads("probe-timer"), new ThreadPoolExecutor.DiscardPolicy());
        workers = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(threads),
                threads("probe"),
                new ThreadPoolExecutor.DiscardPolicy());
        workers.allowCoreThreadTimeOut(true);
        schedules = configs.stream()
                .map(config -> new ProbeSchedule(
                        config,
                        check(config, node, hypervisor, host, memory),
                        timer,
                        workers,
                        clock,
                        listener,
                        () -> emptiesOnFault))
                .toList();
    }

    /** Starts each probe's first check immediately. Call once. */
    public void start() {
        schedules.forEach(schedule -> timer.execute(schedule::begin));
    }

    /** Has the host's settings checked at once, because Hyper-V must not start a newly protected VM by itself. */
    public void protectedGuestsChanged() {
        schedules.forEach(schedule -> timer.execute(() -> schedule.checkSettingsIn(Duration.ZERO)));
    }

    /** Sets the mode of the probes that follow the cluster. They only report until this is called. */
    public void follow(HealthPolicy policy) {
        emptiesOnFault = policy.emptyOnFault();
    }

    /** Returns each probe's current verdict, in configuration order. Never blocks. */
    public List<ProbeStatus> statuses() {
        return schedules.stream().map(ProbeSchedule::status).toList();
    }

    /** Stops all checks. Waits briefly for running ones, and abandons any that hang. */
    @Override
    public void close() {
        timer.shutdownNow();
        workers.shutdownNow();
        try {
            if (!workers.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("health checks: {} checks still hang and are left behind", workers.getActiveCount());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Check check(
            ProbeConfig config, NodeId node, HypervisorAnswer hypervisor, HostAnswer host, MemorySource memory) {
        ProbeConfig.Check check = config.check();
        return switch (check) {
            case ProbeConfig.Check.HypervisorAnswers _ -> new HypervisorCheck(hypervisor);
            case ProbeConfig.Check.FreeMemory limits -> new MemoryCheck(memory, limits);
            case ProbeConfig.Check.Disk limits -> new DiskCheck(config.name(), node, limits);
            case ProbeConfig.Check.Host side -> new HostCheck(host, side);
            case ProbeConfig.Check.Command command -> new CommandCheck(command.command());
        };
    }

    /** Returns a factory of daemon threads, because a check that hangs for good must not keep the process from exiting. */
    private static ThreadFactory threads(String name) {
        return Thread.ofPlatform().name(name + "-", 1).daemon().factory();
    }
}
