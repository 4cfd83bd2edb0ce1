package io.drover.node.lease;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.node.port.AgentHost;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.watchdog.WatchdogPage;
import java.time.Duration;
import java.util.Optional;

/**
 * The watchdog process's care for an agent that has crashed or hangs: it renews the lease for as long as {@link
 * io.drover.engine.watchdog.AgentGrace} allows, and ends an agent that stays hung. Runs on a loop of its own, so that it
 * never delays a pause.
 *
 * <p>Modelled by {@code io.drover.sim.model.LeaseRules}.
 */
public final class StandIn {
    /** The agent counts as absent after this many renewal intervals without a write. */
    private static final int MISSED_RENEWALS = 3;

    /** Leaves the service the other half of the minute to start the next agent. */
    private static final Duration HUNG_AFTER = PlannedAbsence.ABSENCE.dividedBy(2);

    /** A longer time between two polls was a stall of the whole host, which says nothing about the agent. */
    private static final long POLL_MOST_NANOS = 500_000_000L;

    private final NodeId self;
    private final Loop loop;
    private final WatchdogPage page;
    private final AgentHost host;
    private final Log log;

    private long writes;
    private long polledAt;
    private long silentNanos;
    private boolean hasStoodIn;
    private boolean hasEndedAgent;
    private Optional<StandInLease> lease = Optional.empty();

    /** Creates a stand-in that acts only when it is polled. */
    public StandIn(NodeId self, Loop loop, WatchdogPage page, AgentHost host, Log log) {
        this.self = self;
        this.loop = loop;
        this.page = page;
        this.host = host;
        this.log = log;
        this.polledAt = loop.nanos();
    }

    /** Checks on the agent. Call it several times a second. */
    public void poll() {
        long now = loop.nanos();
        silentNanos += Math.min(now - polledAt, POLL_MOST_NANOS);
        polledAt = now;
        if (page.writes() != writes) {
            writes = page.writes();
            silentNanos = 0;
            hasStoodIn = false;
            hasEndedAgent = false;
            stop(Severity.INFO, "the agent is back");
        }
        long interval = page.standIn().renewEvery().toNanos();
        if (writes == 0 || interval == 0 || silentNanos < interval * MISSED_RENEWALS) {
            return;
        }
        if (page.standIn().allowedFor(now).isZero()) {
            stop(Severity.WARNING, "the agent is not back in time, so the lease is no longer renewed");
        } else if (!hasStoodIn) {
            hasStoodIn = true;
            page.read().ifPresent(this::begin);
        }
        if (!hasEndedAgent && silentNanos >= HUNG_AFTER.toNanos()) {
            hasEndedAgent = true;
            endHungAgent();
        }
    }

    /** A host without such guests loses nothing when it is fenced, and its votes and assignments move on sooner. */
    private void begin(Deadlines last) {
        if (host.protectedGuests() > 0) {
            lease = host.contactVoters().map(contact -> new StandInLease(self, loop, page, writes, last, contact, log));
            lease.ifPresent(begun -> {
                tell(
                        Severity.WARNING,
                        "the agent is silent, so the watchdog process renews the lease for up to a minute");
                begun.start(host::hasAgentEnded);
            });
        }
    }

    private void stop(Severity severity, String why) {
        lease.ifPresent(ended -> {
            ended.stop();
            tell(severity, why);
        });
        lease = Optional.empty();
    }

    private void endHungAgent() {
        if (!page.isStopped() && !page.standIn().isForbidden() && !host.hasAgentEnded() && page.writes() == writes) {
            host.endAgent();
            tell(Severity.ERROR, "the agent hangs, and is ended so that its service restarts it");
        }
    }

    private void tell(Severity severity, String text) {
        log.tell(Reason.of(severity, EventKind.GUARD, "guard", text));
    }
}
