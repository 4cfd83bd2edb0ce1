package io.drover.node.watchdog;

import io.drover.model.TimeOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The agent's check that a watchdog process is polling the deadlines and has the agent's version. Thread-safe. */
public final class WatchdogCheck {
    /** A watchdog process polls forty times a second, but may have to wait for a busy processor. */
    static final Duration SILENCE = Duration.ofSeconds(2);

    /** How long a silent watchdog process has to start or wake up before it is replaced. */
    static final Duration SILENCE_LIMIT = Duration.ofSeconds(30);

    /** The longest time that a watchdog process gets to start. */
    private static final Duration START_LIMIT_MAX = Duration.ofMinutes(4);

    private final WatchdogPage page;
    private final String version;
    private final LongSupplier nanos;
    private long patientSince;
    private long askedAt;

    /** Doubles with each watchdog process that is replaced before its first poll, because an overloaded host would never get one. */
    private Duration grace = SILENCE_LIMIT;

    /**
     * Creates a check for a page's watchdog process, discarding any earlier watchdog process's heartbeat and version.
     *
     * @param version the agent's version
     * @param nanos the monotonic clock shared by all processes on the host
     */
    public WatchdogCheck(WatchdogPage page, String version, LongSupplier nanos) {
        this.page = page;
        this.version = version;
        this.nanos = nanos;
        this.askedAt = nanos.getAsLong();
        begin();
    }

    private void begin() {
        page.forgetWatchdog();
        patientSince = nanos.getAsLong();
    }

    /** Returns why the node should get no VMs, worded to follow its name. Empty if the watchdog process is healthy. */
    public Optional<String> trouble() {
        if (isSilentFor(SILENCE, page.beat())) {
            return Optional.of("has no watchdog process to pause its VMs if its agent hangs");
        }
        return page.isWatchdogOf(version)
                ? Optional.empty()
                : Optional.of("has a watchdog process whose version differs from the agent's");
    }

    /**
     * Returns why the watchdog process must be restarted, or empty. The caller that restarts it should ask about once a
     * second. The next watchdog process's grace period starts when a reason is returned.
     */
    public synchronized Optional<String> reasonToReplace() {
        long now = nanos.getAsLong();
        if (now - askedAt > SILENCE_LIMIT.toNanos()) {
            // The host was suspended. Its watchdog process is also just waking up, and is needed most right now.
            patientSince = now;
        }
        askedAt = now;
        long beat = page.beat();
        if (beat != 0) {
            grace = SILENCE_LIMIT;
        }
        Optional<String> reason = Optional.empty();
        if (!isSilentFor(SILENCE, beat) && !page.isWatchdogOf(version)) {
            reason = Optional.of("its version differs from that of the agent");
        } else if (isSilentFor(SILENCE_LIMIT, beat) && nanos.getAsLong() - patientSince > grace.toNanos()) {
            reason = Optional.of("it has not checked the lease for " + grace.toSeconds() + " s");
            if (beat == 0) {
                grace = TimeOrder.shorter(grace.multipliedBy(2), START_LIMIT_MAX);
            }
        }
        if (reason.isPresent()) {
            begin();
        }
        return reason;
    }

    private boolean isSilentFor(Duration time, long beat) {
        return beat == 0 || nanos.getAsLong() - beat > time.toNanos();
    }
}
