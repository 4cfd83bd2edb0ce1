package io.drover.node.guard;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The agent's look at its guard: whether there is one that looks at the deadlines, and it is of the agent's own version.
 * Safe for any thread.
 */
public final class GuardCheck {
    /** A guard looks forty times a second, and may wait for a busy processor. */
    static final Duration SILENCE = Duration.ofSeconds(2);

    /** One that says nothing gets so long to begin, or to wake up, before it is replaced. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final GuardPage page;
    private final String version;
    private final LongSupplier nanos;
    private long patientSince;
    private long askedAt;

    /**
     * A look at the guard of a page. What guards have said of themselves before does not count.
     *
     * @param version of the agent
     * @param nanos the monotonic clock that all processes of the host share
     */
    public GuardCheck(GuardPage page, String version, LongSupplier nanos) {
        this.page = page;
        this.version = version;
        this.nanos = nanos;
        this.askedAt = nanos.getAsLong();
        begin();
    }

    private void begin() {
        page.forgetGuard();
        patientSince = nanos.getAsLong();
    }

    /** Why the node should be given no VMs; goes after its name. Empty if its guard is well. */
    public Optional<String> trouble() {
        if (isSilentFor(SILENCE, page.beat())) {
            return Optional.of("has no guard to pause its VMs if its agent hangs");
        }
        return page.isGuardOf(version)
                ? Optional.empty()
                : Optional.of("has a guard of another version than its agent");
    }

    /**
     * Why the guard's process has to be ended and started anew; empty if it has not. To be asked about once a second by
     * whoever does that: the next guard is given its time from then on.
     */
    public synchronized Optional<String> reasonToReplace() {
        long now = nanos.getAsLong();
        if (now - askedAt > PATIENCE.toNanos()) {
            // The host was suspended: its guard wakes up in this moment, too, and is needed as never before.
            patientSince = now;
        }
        askedAt = now;
        long beat = page.beat();
        Optional<String> reason = Optional.empty();
        if (!isSilentFor(SILENCE, beat) && !page.isGuardOf(version)) {
            reason = Optional.of("its version differs from that of the agent");
        } else if (isSilentFor(PATIENCE, beat) && nanos.getAsLong() - patientSince > PATIENCE.toNanos()) {
            reason = Optional.of("it has not looked at the deadlines for " + PATIENCE.toSeconds() + " s");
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
