package io.drover.node.watchdog;

import io.drover.engine.watchdog.Deadlines;
import java.time.Duration;
import java.util.Optional;

/**
 * The part of the {@link WatchdogPage} by which the watchdog process renews the lease in place of its agent. Thread-safe. Times are in
 * nanoseconds on the monotonic clock.
 */
public final class StandInPage {
    private static final int AT_UNTIL = WatchdogPage.AT_STAND_IN;
    private static final int AT_STEADY = AT_UNTIL + 8;
    private static final int AT_RENEW_EVERY = AT_UNTIL + 16;
    private static final int AT_VOTERS = AT_UNTIL + 24;
    private static final int AT_EXTENDED_WRITE = AT_UNTIL + 32;
    private static final int AT_EXTENDED_KILL = AT_UNTIL + 40;
    private static final int AT_VOTE = AT_UNTIL + 48;
    private static final int AT_PROMISED = AT_UNTIL + 56;

    private final WatchdogPage page;

    StandInPage(WatchdogPage page) {
        this.page = page;
    }

    /**
     * Lets the watchdog process renew until a time. Called by the agent.
     *
     * @param votersVersion the oldest voter set whose promises count
     */
    public void allow(long until, long votersVersion) {
        page.set(AT_VOTERS, votersVersion);
        page.set(AT_UNTIL, until);
    }

    /** Keeps the watchdog process from renewing, and from ending the agent, until the next {@link #allow}. */
    public void forbid() {
        page.set(AT_UNTIL, 0);
    }

    public boolean isForbidden() {
        return page.get(AT_UNTIL) == 0;
    }

    /** Returns for how much longer the watchdog process may renew; zero if it may not. */
    public Duration allowedFor(long now) {
        long until = page.get(AT_UNTIL);
        return Duration.ofNanos(until == 0 ? 0 : Math.max(0, until - now));
    }

    /** See {@link #allow}. */
    public long votersVersion() {
        return page.get(AT_VOTERS);
    }

    /** See {@link io.drover.engine.watchdog.AgentGrace#steadyAt}; 0 if no agent has set it. */
    public long steadyAt() {
        return page.get(AT_STEADY);
    }

    public void setSteadyAt(long at) {
        page.set(AT_STEADY, at);
    }

    /** Returns how often a working agent writes its deadlines. Zero until one has started. */
    public Duration renewEvery() {
        return Duration.ofNanos(page.get(AT_RENEW_EVERY));
    }

    public void setRenewEvery(Duration interval) {
        page.set(AT_RENEW_EVERY, interval.toNanos());
    }

    /**
     * Postpones the deadlines of one write. The agent's next write cancels this, so that it never applies to another
     * incarnation. Called by the watchdog process.
     *
     * @param write the value of {@link WatchdogPage#writes} before the watchdog process read those deadlines
     */
    public void extend(long write, long killAt) {
        page.set(AT_EXTENDED_KILL, killAt);
        page.set(AT_EXTENDED_WRITE, write);
    }

    /** Returns a number that changes with each {@link #extend}. */
    public long lastExtension() {
        return page.get(AT_EXTENDED_KILL);
    }

    /** Returns the deadlines if the watchdog process has postponed them since the agent's last write. */
    public Optional<Deadlines> extended() {
        return page.get(AT_EXTENDED_WRITE) == page.writes() ? page.read() : Optional.empty();
    }

    Deadlines applyTo(Deadlines written, long write) {
        return page.get(AT_EXTENDED_WRITE) == write ? written.endingAt(page.get(AT_EXTENDED_KILL)) : written;
    }

    /**
     * Says what this host's voter would grant its own node. Called by that voter, before it answers a revocation or an
     * announcement.
     *
     * @param votersVersion the newest set that it knows; 0 if it would refuse
     */
    public void lendVote(long votersVersion) {
        page.set(AT_VOTE, votersVersion);
    }

    /**
     * Promises in place of this host's voter, if that would do so. Each side writes before it reads, so either the watchdog process
     * sees a revocation or the voter sees the promise.
     */
    public boolean promise(long votersVersion, long until) {
        if (!isVoteLent(votersVersion)) {
            return false;
        }
        if (until - promisedUntil().orElse(until) >= 0) {
            page.set(AT_PROMISED, until);
        }
        return isVoteLent(votersVersion);
    }

    private boolean isVoteLent(long votersVersion) {
        long known = page.get(AT_VOTE);
        return known != 0 && votersVersion >= known;
    }

    /** Returns when the last such promise ends; empty if there was none in this boot. */
    public Optional<Long> promisedUntil() {
        long until = page.get(AT_PROMISED);
        return until == 0 ? Optional.empty() : Optional.of(until);
    }
}
