package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.lease.LongPromise;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.VoterSet;
import io.drover.node.port.AgentHost;
import io.drover.node.port.Disk;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.VoterCalls;
import io.drover.node.watchdog.WatchdogPage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The watchdog process's renewals during one absence of its agent. For an agent that has ended, they ask for the long promise of a
 * {@link PlannedAbsence}, which the next agent inherits and gives back when it has joined. A hung agent may continue
 * without joining, so it gets the usual promises: a long one would delay the failover after a later power cut. Runs on
 * the loop of {@link StandIn}.
 */
final class StandInLease {
    private static final RenewalNote NOTE = new RenewalNote(
                    "its agent has ended or hangs, and its watchdog process keeps the VMs running for up to a minute",
                    HealthLevel.HEALTHY,
                    Optional.empty())
            .byWatchdog(true);

    private final Loop loop;
    private final WatchdogPage page;
    private final long write;
    private final Deadlines last;
    private final AgentHost.VoterContact contact;
    private final LeaseHolder holder;
    private final RenewalCalls renewals;
    private Optional<Loop.Repeated> renewing = Optional.empty();

    /** Continues from the agent's last deadlines, and the value of {@link WatchdogPage#writes} before they were read. */
    StandInLease(
            NodeId self,
            Loop loop,
            WatchdogPage page,
            long write,
            Deadlines last,
            AgentHost.VoterContact contact,
            Log log) {
        this.loop = loop;
        this.page = page;
        this.write = write;
        this.last = last;
        this.contact = contact;
        Disk.LeaseRecord kept = contact.kept();
        this.holder = new LeaseHolder(last.incarnation(), kept.terms(), kept.voters());
        RenewalRoutes routes = new RenewalRoutes(
                self,
                this::ownVote,
                voter -> Optional.ofNullable(kept.addresses().get(voter)),
                contact.calls());
        this.renewals = new RenewalCalls(
                loop,
                routes,
                log,
                new NodeObserver() {},
                holder::voters,
                new VoterPaths(kept.furtherPaths(), paths -> {}));
        renewals.noteIs(NOTE);
    }

    void start(BooleanSupplier hasAgentEnded) {
        // The deadlines keep the distances that the agent gave them.
        LeaseMoments moments = LeaseMoments.of(last, holder.terms());
        Duration timeToPause = Duration.ofNanos(moments.endsAt() - moments.pausesAt());
        holder.allowanceIs(
                TimeOrder.longer(Duration.ZERO, timeToPause.minus(holder.terms().pauseBefore())));
        Runnable renew = () -> askAll(hasAgentEnded.getAsBoolean());
        renewing = Optional.of(loop.every(holder.terms().renewEvery(), renew));
        renew.run();
    }

    void stop() {
        renewing.ifPresent(Loop.Repeated::cancel);
        contact.close().run();
    }

    /** Goes on after the lease has ended, as a sign of life: the next agent can then resume the guests. */
    private void askAll(boolean hasAgentEnded) {
        Duration left = page.standIn().allowedFor(loop.nanos());
        if (page.writes() != write || left.isZero() || holder.isRevoked()) {
            return;
        }
        holder.goesAwayFor(hasAgentEnded ? left : Duration.ZERO);
        for (NodeId voter : holder.voters().members()) {
            renewals.ask(voter, holder, false, (renewed, sentAt) -> answered(voter, sentAt, renewed));
        }
    }

    private VoterCalls.Renewed ownVote(VoterCalls.Request asked) {
        Duration length =
                TimeOrder.shorter(asked.least(), holder.terms().duration().plus(LongPromise.LONGER_MOST));
        boolean isGranted = page.standIn().promise(asked.votersVersion(), loop.nanos() + length.toNanos());
        return new VoterCalls.Renewed(isGranted, length, false, VoterSet.NONE, "");
    }

    private void answered(NodeId voter, long sentAt, VoterCalls.Renewed renewed) {
        if (renewed.revoked()) {
            holder.revoked();
        } else if (!renewed.granted()) {
            holder.learned(renewed.voters());
        } else if (hasCurrentVoters()) {
            holder.granted(voter, sentAt, renewed.promised());
            extend();
        }
    }

    /** The agent may have reported that it relies on no earlier voters, before its disk had the present ones. */
    private boolean hasCurrentVoters() {
        return holder.voters().version() >= page.standIn().votersVersion()
                && holder.voters().era() >= page.votersEra();
    }

    /** Once self-fencing has begun, it runs its course: only an agent can tell whether a guest may resume. */
    private void extend() {
        boolean isLater = holder.hasDeadline()
                && page.read()
                        .filter(told ->
                                told.at(loop.nanos()) == Deadlines.Duty.NONE && holder.endsAt() - told.killAt() > 0)
                        .isPresent();
        if (isLater && page.writes() == write && !page.standIn().isForbidden()) {
            page.standIn().extend(write, holder.endsAt());
        }
    }
}
