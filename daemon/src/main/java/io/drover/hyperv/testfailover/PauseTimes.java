package io.drover.hyperv.testfailover;

import java.time.Duration;
import java.util.Locale;
import java.util.function.IntFunction;

/**
 * How fast a host pauses VMs. These figures only inform a person; no lease depends on them.
 *
 * @param paused the number of scratch VMs that were paused at once, at least 1
 * @param pause the time until all of them were seen paused
 * @param reads the time for {@link #READS} reads at once, with the connections that they had to open
 * @param otherVms the host's VMs that are neither scratch VMs nor replicas
 */
public record PauseTimes(int paused, Duration pause, Duration reads, int otherVms) {
    /** As many as the adapter has connections. */
    static final int READS = 32;

    /** A host that loses its lease is likely to be busier than one that is being tested. */
    private static final int RESERVE = 3;

    /** Agent and watchdog process each request the pause. */
    private static final int CALLS_PER_VM = 2;

    /**
     * Compares the figures with the time that a lease allows.
     *
     * @param timeToPause by the number of VMs
     * @throws TestFailoverFailure if the scratch VMs were not paused in time
     */
    Observation judge(IntFunction<Duration> timeToPause) {
        Duration allowed = timeToPause.apply(paused);
        String figures = String.format(
                Locale.ROOT,
                "%d VMs paused in %d ms, of %d ms that the lease allows; %d reads at once took %d ms",
                paused,
                pause.toMillis(),
                allowed.toMillis(),
                READS,
                reads.toMillis());
        if (pause.compareTo(allowed) > 0) {
            throw TestFailoverFailure.hindered(figures + "; raise lease.pauseBefore with: drover config set");
        }
        boolean isTight = isTight(pause, allowed);
        if (otherVms > paused) {
            Duration estimate = pause.plus(reads.multipliedBy((long) CALLS_PER_VM * (otherVms - paused))
                    .dividedBy(READS));
            Duration allowedForAll = timeToPause.apply(otherVms);
            isTight |= isTight(estimate, allowedForAll);
            figures += String.format(
                    Locale.ROOT,
                    "; the host's %d VMs would need about %d ms, of %d ms",
                    otherVms,
                    estimate.toMillis(),
                    allowedForAll.toMillis());
        }
        return new Observation(
                figures,
                isTight
                        ? "a pause uses a third or more of its time, so a busy host may have to turn guests off; raise"
                                + " lease.pauseBefore with: drover config set"
                        : "");
    }

    private static boolean isTight(Duration needed, Duration allowed) {
        return needed.multipliedBy(RESERVE).compareTo(allowed) >= 0;
    }
}
