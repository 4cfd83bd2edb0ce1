package io.drover.model.settings;

import io.drover.model.TimeOrder;
import io.drover.model.text.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * How long a node may run without its voters, and how it self-fences. The same on all nodes.
 *
 * <p>Times count from the last renewal that a majority answered. At {@code duration - pauseBefore} the node pauses its
 * VMs, and at {@code duration} it turns off those that still run. The rest of the cluster may take them over once {@code
 * killTime} and the margins have also passed. At {@code duration + keepPaused} a node that is still isolated saves its
 * paused VMs, freeing their storage for the new owners. A node with several VMs has a longer lease; see {@link
 * #timeToPause}.
 */
public record LeaseTerms(
        @Setting(
                label = "Lease duration",
                byDefault = "12250ms",
                least = "1ms",
                most = "1h",
                help = "length of the lease that a voter grants with each renewal; follows from"
                        + " lease.toleratedInterruption, and is at"
                        + " least four times lease.renewEvery")
        Duration duration,

        @Setting(
                label = "Renew every",
                byDefault = "500ms",
                least = "10ms",
                most = "1m",
                help = "time between two renewals")
        Duration renewEvery,

        @Setting(
                label = "Pause VMs before lease expiry",
                byDefault = "1s",
                least = "1ms",
                most = "1h",
                help = "how long a node has to pause its VMs before its lease expires, plus 50ms for each VM after"
                        + " the first; a new Hyper-V cluster starts with 6s")
        Duration pauseBefore,

        @Setting(
                label = "Keep VMs paused for",
                byDefault = "6s",
                most = "7d",
                help = "how long after lease expiry a VM stays paused, so that it can resume without a restart")
        Duration keepPaused,

        @Setting(
                label = "Time to turn VMs off",
                byDefault = "1s",
                least = "1ms",
                most = "1h",
                help = "the longest that turning a VM off by force may take")
        Duration killTime,

        @Setting(
                label = "Margin for timers",
                byDefault = "100ms",
                most = "1m",
                help = "added to every wait, for timers that fire late")
        Duration granularity,

        @Setting(
                label = "Clock drift",
                byDefault = "500",
                most = "100000",
                help = "maximum drift of a host's monotonic clock, in parts per million")
        int driftPpm) {

    /** Two calls to a host that serves one at a time: agent and watchdog process may both ask for the pause. */
    private static final Duration PAUSE_PER_GUEST = Duration.ofMillis(50);

    private static final Duration WATCHDOG_DELAY = Duration.ofMillis(500);

    /** The time that the first renewal after an outage may take, with a new connection. */
    private static final Duration RECONNECTING = Duration.ofMillis(250);

    public static final SettingTable<LeaseTerms> SETTINGS = new SettingTable<>(LeaseTerms.class, "lease.");

    /** The terms of a new cluster, unless its hosts run Hyper-V. */
    public static final LeaseTerms DEFAULTS = SETTINGS.defaults();

    /** The terms of a new Hyper-V cluster. No time is published for a pause, and a guest's memory is worth the wait. */
    public static final LeaseTerms HYPERV = DEFAULTS.withPauseBefore(Duration.ofSeconds(6));

    /** The settings in which {@link #HYPERV} differs from the defaults, as text. */
    public static final Map<String, String> SET_FOR_HYPERV = Map.copyOf(SETTINGS.differences(HYPERV, DEFAULTS));

    /** The terms where none are stored: the defaults of releases 0.1 and 0.2. */
    public static final LeaseTerms UNSTORED = DEFAULTS.withDuration(Duration.ofMillis(3500));

    /**
     * Checks that the values fit each other.
     *
     * @throws IllegalArgumentException if they do not
     */
    public LeaseTerms {
        if (duration.compareTo(shortest(renewEvery)) < 0) {
            throw new IllegalArgumentException("lease.duration: " + DurationText.format(duration)
                    + " (expected: at least four times lease.renewEvery, so "
                    + DurationText.format(shortest(renewEvery)) + ")");
        }
        if (pauseBefore.compareTo(earliestPause(duration, renewEvery)) > 0) {
            throw new IllegalArgumentException("lease.pauseBefore: " + DurationText.format(pauseBefore)
                    + " (expected: to leave at least two renewals, so at most "
                    + DurationText.format(earliestPause(duration, renewEvery)) + ")");
        }
    }

    private static Duration shortest(Duration renewEvery) {
        return renewEvery.multipliedBy(4);
    }

    private static Duration earliestPause(Duration duration, Duration renewEvery) {
        return duration.minus(renewEvery.multipliedBy(2));
    }

    /** Returns how long after its last renewal a node begins to pause its VMs. */
    public Duration pausesAfter() {
        return duration.minus(pauseBefore);
    }

    /**
     * Returns how long a host has to pause its highly available VMs. It asks its voters for a lease that is longer by
     * what this exceeds {@code pauseBefore}.
     */
    public Duration timeToPause(int guests) {
        return pauseBefore.plus(PAUSE_PER_GUEST.multipliedBy(Math.max(0, guests - 1)));
    }

    /** Returns how long after the agent the watchdog process begins to pause VMs. */
    public Duration watchdogDelay() {
        return TimeOrder.shorter(WATCHDOG_DELAY, TimeOrder.half(pauseBefore));
    }

    /** Returns terms with this time to pause and the same {@link #toleratedInterruption}. */
    public LeaseTerms withPauseBefore(Duration time) {
        Duration length = TimeOrder.longer(pausesAfter().plus(time), shortest(renewEvery));
        return new LeaseTerms(length, renewEvery, time, keepPaused, killTime, granularity, driftPpm);
    }

    /** Returns the longest outage that pauses no VM; zero if any may. */
    @Setting(
            label = "Tolerated network interruption",
            term = "toleratedInterruption",
            stored = "blip",
            byDefault = "10s",
            most = "50m",
            help = "the longest interruption of a network that pauses no VM; sets"
                    + " lease.duration, and fencing takes lease.pauseBefore and about 2 s longer")
    public Duration toleratedInterruption() {
        return TimeOrder.longer(Duration.ZERO, pausesAfter().minus(aroundInterruption()));
    }

    /** Returns terms with the lease that this {@link #toleratedInterruption} needs. */
    public LeaseTerms withToleratedInterruption(Duration toleratedInterruption) {
        return withDuration(TimeOrder.longer(
                toleratedInterruption.plus(aroundInterruption()).plus(pauseBefore), shortest(renewEvery)));
    }

    /** An outage may begin just before a renewal, and end just after another. */
    private Duration aroundInterruption() {
        return renewEvery.plus(renewEvery).plus(RECONNECTING);
    }

    private LeaseTerms withDuration(Duration length) {
        return new LeaseTerms(length, renewEvery, pauseBefore, keepPaused, killTime, granularity, driftPpm);
    }

    /** Returns how long a silent host or its fencing device has to answer a probe. It fits into the lease. */
    public Duration probeTime() {
        return TimeOrder.shorter(Duration.ofSeconds(3), duration.dividedBy(2));
    }

    /** Returns how long such an answer counts as a sign of life. */
    public Duration signOfLifeLasts() {
        return TimeOrder.longer(Duration.ofSeconds(30), duration);
    }

    /** Returns the time after which a renewal counts as missed rather than late. */
    public Duration missedAfter() {
        return Duration.ofNanos(renewEvery.toNanos() * 3 / 2);
    }

    /** Returns these terms, taking the larger of the two for each value that other nodes must wait out. */
    public LeaseTerms orLonger(LeaseTerms other) {
        return new LeaseTerms(
                TimeOrder.longer(duration, other.duration),
                renewEvery,
                pauseBefore,
                keepPaused,
                TimeOrder.longer(killTime, other.killTime),
                TimeOrder.longer(granularity, other.granularity),
                Math.max(driftPpm, other.driftPpm));
    }

    /**
     * Returns the valid terms nearest to stored values, which may predate the limits. They may be shorter than what
     * voters still promise; a node uses the shorter of the two.
     *
     * @param stored by name; an absent value is that of {@link #UNSTORED}
     */
    public static LeaseTerms stored(Map<String, Object> stored) {
        Map<String, Object> values = SETTINGS.values(UNSTORED);
        values.remove("lease.blip");
        values.putAll(SETTINGS.nearest(stored));
        Duration renewEvery = time(values, "lease.renewEvery");
        Duration duration = TimeOrder.longer(time(values, "lease.duration"), shortest(renewEvery));
        values.put("lease.duration", duration);
        values.put(
                "lease.pauseBefore",
                TimeOrder.shorter(time(values, "lease.pauseBefore"), earliestPause(duration, renewEvery)));
        return SETTINGS.with(UNSTORED, values);
    }

    private static Duration time(Map<String, Object> values, String name) {
        return (Duration) Objects.requireNonNull(values.get(name));
    }
}
