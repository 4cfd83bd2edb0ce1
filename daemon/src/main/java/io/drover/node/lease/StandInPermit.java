package io.drover.node.lease;

import io.drover.engine.watchdog.AgentGrace;
import io.drover.model.node.VoterSet;
import io.drover.node.watchdog.StandInPage;
import io.drover.node.watchdog.WatchdogPage;

/** The agent's side of {@link StandIn}: tells the watchdog process until when it may renew. Runs on the lease's loop. */
final class StandInPermit {
    private final StandInPage page;
    private AgentGrace grace;
    private boolean isWithdrawn;

    StandInPermit(WatchdogPage shared, long now) {
        this.page = shared.standIn();
        this.grace = AgentGrace.atStart(page.steadyAt(), shared.read(), now);
    }

    /** See {@link AgentGrace#isUsedUp}. */
    boolean isUsedUp(long now) {
        return grace.isUsedUp(now);
    }

    /** Notes that the watchdog process has stood in until now. */
    void wasUsed(long now) {
        grace = grace.returned(now);
    }

    /** Notes that the agent is running, and which voters it counts by. */
    synchronized void renew(VoterSet voters, long now) {
        grace = grace.running(now);
        page.setSteadyAt(grace.steadyAt());
        if (!isWithdrawn) {
            page.allow(grace.until(now), voters.version());
        }
    }

    /** Lasts until the next agent starts. Thread-safe. */
    synchronized void withdraw() {
        isWithdrawn = true;
        page.forbid();
    }
}
