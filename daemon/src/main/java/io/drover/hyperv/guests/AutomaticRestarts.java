package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.guests.Endings.Ending;
import io.drover.model.vm.GuestState;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the crashes after which Hyper-V has restarted a VM between two polls. The VM's uptime then begins anew. So does it
 * after a reset, and only the host's log tells them apart. That log is read in the background, for one VM at a time.
 * Thread-safe.
 */
public final class AutomaticRestarts {
    private static final int READS_MAX = 5;
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticRestarts.class);

    private final Endings endings;
    private final MonotonicClock timer;
    private final Map<String, Run> runs = new HashMap<>();
    private boolean isReading;

    /** What is known of one VM. */
    private static final class Run {
        private long uptime;
        private long seenAtNanos;

        /** The time between the two polls around its last restart. */
        private Duration unseen = Duration.ZERO;

        private int readsLeft;
        private long explainedCrash;
        private long lastCrash;
    }

    public AutomaticRestarts(Endings endings, MonotonicClock timer) {
        this.timer = timer;
        this.endings = endings;
    }

    /** Applies a poll's facts, and returns the record number of the VM's last known crash, or 0. Does not block. */
    public synchronized long lastCrash(SystemFacts system, Ending ending) {
        Run run = runs.computeIfAbsent(system.guid(), guid -> new Run());
        long explained = endings.explainedCrash(system.guid());
        if (explained != run.explainedCrash) {
            run.explainedCrash = explained;
            run.lastCrash = explained;
        }
        if (system.state() == GuestState.RUNNING) {
            system.uptime().ifPresent(uptime -> observe(run, uptime));
        } else if (!system.hasMemory() && ending != Ending.UNDECIDED) {
            // Its next start needs no explanation.
            run.uptime = 0;
        }
        if (run.readsLeft > 0 && !isReading) {
            beginRead(system, run);
        }
        return run.lastCrash;
    }

    private void observe(Run run, long uptime) {
        long now = timer.nanos();
        if (uptime < run.uptime) {
            run.unseen = Duration.ofNanos(now - run.seenAtNanos);
            run.readsLeft = READS_MAX;
        }
        run.uptime = uptime;
        run.seenAtNanos = now;
    }

    private void beginRead(SystemFacts system, Run run) {
        Duration unseen = run.unseen;
        long known = run.lastCrash;
        int retries = run.readsLeft - 1;
        run.readsLeft = 0;
        isReading = true;
        var _ = ReadAhead.of(() -> {
            try {
                endRead(run, known, endings.findCrash(system.guid(), unseen), 0);
            } catch (RuntimeException e) {
                LOG.debug("vm {}: the host does not say why it has restarted: {}", system.vm(), e.toString());
                endRead(run, known, OptionalLong.empty(), retries);
            }
            return run;
        });
    }

    private synchronized void endRead(Run run, long known, OptionalLong crash, int retries) {
        isReading = false;
        run.readsLeft = Math.max(run.readsLeft, retries);
        // A poll may have found a later crash meanwhile.
        if (run.lastCrash == known) {
            run.lastCrash = crash.orElse(known);
        }
    }
}
