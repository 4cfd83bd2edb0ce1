package io.drover.health;

import io.drover.config.ProbeConfig;
import io.drover.engine.agent.ProbeVerdict;
import io.drover.health.Check.Observation;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.ProbeStatus;
import io.drover.model.text.DurationText;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one probe: starts its checks on schedule, times out slow ones and tracks the verdict. Everything except the
 * check itself runs on the single timer thread.
 */
final class ProbeSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeSchedule.class);

    /** Settings are checked seldom, and a warning should not outlast its cause by as much. */
    private static final Duration AFTER_A_WARNING = Duration.ofSeconds(15);

    private final ProbeConfig config;
    private final Check check;
    private final ScheduledExecutorService timer;
    private final Executor workers;
    private final InstantSource clock;
    private final VerdictListener listener;
    private final BooleanSupplier emptiesOnFault;

    private volatile ProbeVerdict verdict;

    /** The check that has not returned yet. */
    private Optional<Run> running = Optional.empty();

    /** When a check between the regular ones is due, on the monotonic clock. */
    private Optional<Deadline> addedAt = Optional.empty();

    ProbeSchedule(
            ProbeConfig config,
            Check check,
            ScheduledExecutorService timer,
            Executor workers,
            InstantSource clock,
            VerdictListener listener,
            BooleanSupplier emptiesOnFault) {
        this.emptiesOnFault = emptiesOnFault;
        this.config = config;
        this.check = check;
        this.timer = timer;
        this.workers = workers;
        this.clock = clock;
        this.listener = listener;
        ProbeVerdict.Rule rule = new ProbeVerdict.Rule(config.failures(), config.window(), config.holdOff());
        this.verdict = ProbeVerdict.unchecked(config.name(), rule, clock.instant());
    }

    /** Returns the verdict as its mode lets it count. */
    ProbeStatus status() {
        boolean acts = config.mode() == ProbeConfig.Mode.ACT
                || (config.mode() == ProbeConfig.Mode.AS_CLUSTER && emptiesOnFault.getAsBoolean());
        return acts ? found() : found().atMostWarning();
    }

    private ProbeStatus found() {
        ProbeStatus found = verdict.status();
        boolean isLasting = found.level().compareTo(HealthLevel.CRITICAL) >= 0
                && config.check() instanceof ProbeConfig.Check.Host host
                && host.aspect().isOfHardware();
        return isLasting ? new ProbeStatus(found.name(), found.level(), found.evidence(), found.since(), true) : found;
    }

    /** Starts a check, unless the previous one is still hung, which counts as another failed check. */
    void begin() {
        // Schedule each run from the previous one. After a process pause this runs one check, rather than a burst of
        // missed ones that would instantly fill the verdict's window.
        schedule(this::begin, config.interval());
        check();
    }

    /** Adds a check of the host's settings after this delay, unless one is planned for sooner. Others ignore it. */
    void checkSettingsIn(Duration delay) {
        Deadline dueAt = MonotonicClock.SYSTEM.in(delay);
        if (config.check().equals(new ProbeConfig.Check.Host(HostAspect.SETTINGS))
                && addedAt.filter(at -> at.remaining().compareTo(delay) <= 0).isEmpty()) {
            addedAt = Optional.of(dueAt);
            schedule(() -> checkIfAdded(dueAt), delay);
        }
    }

    private void checkIfAdded(Deadline dueAt) {
        if (addedAt.equals(Optional.of(dueAt))) {
            addedAt = Optional.empty();
            if (running.isEmpty()) {
                check();
            } else {
                checkSettingsIn(Duration.ofSeconds(1));
            }
        }
    }

    private void check() {
        if (running.isPresent()) {
            if (running.get().isGivenUp()) {
                observe(check.noAnswer("still no answer after " + running.get().age()));
            }
            return;
        }
        Run run = new Run();
        running = Optional.of(run);
        schedule(() -> giveUp(run), config.timeout());
        workers.execute(run);
    }

    private void schedule(Runnable task, Duration delay) {
        // The timer discards tasks after shutdown, so nothing waits on the future.
        var _ = timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void giveUp(Run run) {
        if (running.filter(run::equals).isPresent()) {
            run.giveUp();
            String limit = DurationText.format(config.timeout());
            observe(check.noAnswer("no answer within " + limit));
        }
    }

    private void ended(Run run, Observation observation) {
        running = Optional.empty();
        if (!run.isGivenUp()) {
            observe(observation);
        }
        if (observation.level() != HealthLevel.HEALTHY) {
            checkSettingsIn(AFTER_A_WARNING);
        }
    }

    private void observe(Observation observation) {
        ProbeStatus before = status();
        verdict = verdict.observe(observation.level(), observation.evidence(), observation.answered(), clock.instant());
        ProbeStatus after = status();
        if (after.level() != before.level()) {
            try {
                listener.changed(before, after);
            } catch (RuntimeException e) {
                LOG.error(
                        "health check {}: {} -> {} could not be reported",
                        before.name(),
                        before.level(),
                        after.level(),
                        e);
            }
        }
    }

    /** A check in progress. */
    private final class Run implements Runnable {
        private final long startedNanos = MonotonicClock.SYSTEM.nanos();

        /** The thread running the check, if any; guarded by this. */
        private Optional<Thread> worker = Optional.empty();

        /** Whether the check timed out; guarded by this. */
        private boolean givenUp;

        @Override
        public void run() {
            Observation observation = check.noAnswer("the check was interrupted");
            try {
                enter();
                observation = check.run();
            } catch (InterruptedException e) {
                // Timed out, or the probes are closing. leave() clears the flag for this thread's next check.
                LOG.debug("health check {}: check interrupted", config.name());
            } catch (RuntimeException e) {
                LOG.debug("health check {}: check failed", config.name(), e);
                observation = check.noAnswer("the check failed: " + Evidence.of(e));
            } finally {
                leave();
            }
            Observation result = observation;
            timer.execute(() -> ended(this, result));
        }

        private synchronized void enter() throws InterruptedException {
            if (givenUp) {
                throw new InterruptedException("given up before it began");
            }
            worker = Optional.of(Thread.currentThread());
        }

        private synchronized void leave() {
            worker = Optional.empty();
            var _ = Thread.interrupted();
        }

        synchronized void giveUp() {
            givenUp = true;
            worker.ifPresent(Thread::interrupt);
        }

        synchronized boolean isGivenUp() {
            return givenUp;
        }

        String age() {
            Duration age = MonotonicClock.SYSTEM.since(startedNanos);
            return DurationText.format(age.truncatedTo(ChronoUnit.SECONDS));
        }
    }
}
