package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.LocalFolder;
import io.drover.model.vm.ProtectedGuests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides what one node does with its VMs, for one incarnation of the node. The caller passes each event to {@link #on},
 * carries out the decisions that come back, and passes their results in as further events. Not thread-safe. The core's
 * only clock is the time that comes with each event, so the same code runs in production and in the simulator.
 *
 * <p>This class routes each event to the part that handles it. {@link VmReconciler} then compares each changed VM's
 * record with its guest, and chooses the next action. These rules guarantee that a VM never runs twice:
 *
 * <ul>
 *   <li>Nothing is started, resumed, restored, sent or claimed without the lease. Guests running without it are handled
 *       by {@link SelfFencing}.
 *   <li>After a lost lease is regained, a record is trusted only once it has been read or written again.
 *   <li>Observations of a guest made before a call or migration ended are stale.
 *   <li>A destructive action runs only after a second read of the record confirms it.
 * </ul>
 */
public final class NodeCore {

    /** How often the records of guests without an assignment are reread. */
    private static final Duration UNMANAGED_READ_INTERVAL = Duration.ofSeconds(10);

    final CoreState core;
    private final ClusteredGuests clustered;
    private final WatchedRecords watched;
    private final RecordReads reads;
    private final GuestPolls polls;
    final VmReconciler reconciler;
    private final ActionResults results;
    final SelfFencing selfFencing;
    private final HeldGuests held;
    private final StartQueue starts;
    private final Surveys surveys;
    private final HandleClosing closing;

    private final UnhealthyGuests unhealthy;
    private final NodeFacts facts;
    private Instant wakeAt = Instant.MAX;
    private Instant unmanagedReadAt = Instant.MAX;
    private Instant leaseChangesAt = Instant.MAX;
    private Optional<NodeRecord> node = Optional.empty();
    private boolean isRevoked;

    /**
     * Creates the core for one incarnation of a node. The first event must be {@link NodeEvent.Started}.
     *
     * @param isAtomic whether the hypervisors automatically run a migrated guest on the target
     * @param hasRegistrations whether a live host's registration of a VM keeps others from starting it, and so must be
     *     handed over to the new owner
     */
    public NodeCore(
            NodeId self,
            long incarnation,
            boolean isAtomic,
            boolean hasRegistrations,
            Optional<LocalFolder> localFolder) {
        core = new CoreState(self, incarnation, isAtomic, hasRegistrations, localFolder);
        watched = new WatchedRecords(core);
        clustered = new ClusteredGuests(core);
        Actions actions = new Actions(core);
        reads = new RecordReads(core, clustered);
        surveys = new Surveys(core);
        polls = new GuestPolls(core, clustered, reads, surveys);
        Recoveries recoveries = new Recoveries(core, actions);
        closing = new HandleClosing(core, actions);
        StartObstacles obstacles = new StartObstacles(core, closing);
        DefinitionImports imports = new DefinitionImports(core);
        starts = new StartQueue(core);
        results = new ActionResults(core, recoveries, reads, polls, actions, obstacles, imports, starts);
        held = new HeldGuests(core, clustered);
        selfFencing = new SelfFencing(core, clustered, held, actions);
        unhealthy = new UnhealthyGuests(core, clustered);
        DutyDispatch dispatch = new DutyDispatch(core, clustered, reads, actions, recoveries, selfFencing);
        RemovedGuests removed = new RemovedGuests(clustered, held);
        reconciler = new VmReconciler(
                core,
                clustered,
                dispatch,
                results,
                selfFencing,
                held,
                removed,
                closing,
                imports,
                starts,
                surveys,
                unhealthy);
        facts = new NodeFacts(core, clustered, reconciler, surveys, held);
    }

    public NodeFacts facts() {
        return facts;
    }

    /**
     * Handles an event.
     *
     * @param now the time on the agent's clock; never earlier than for a previous event
     * @return the decisions to carry out, in order
     */
    public List<NodeDecision> on(NodeEvent event, Instant now) {
        if (event instanceof NodeEvent.Tick && now.isBefore(wakeAt)) {
            return List.of();
        }
        core.eventArrivedAt(now);
        route(event);
        reconciler.evaluateChanged();
        starts.advance();
        reconciler.evaluateChanged();
        held.clearMarkIfOver();
        wakeAt = nextDue();
        return core.take();
    }

    /** Passes an event to the part that handles it. An event about a VM that is no longer tracked is mostly dropped. */
    private void route(NodeEvent event) {
        switch (event) {
            case NodeEvent.Tick _ -> tick();
            case NodeEvent.Polled polled -> polls.answered(polled);
            case NodeEvent.PollFailed failed -> {
                polls.failed(failed.id());
                core.pollFailed(failed.text());
            }
            case NodeEvent.RecordRead read -> core.find(read.vm()).ifPresent(vm -> recordRead(vm, read));
            case NodeEvent.RecordNotRead notRead ->
                core.find(notRead.vm()).ifPresent(vm -> reads.failed(vm, notRead.id()));
            case NodeEvent.RecordHinted hint -> reads.read(core.tracked(hint.vm()));
            case NodeEvent.ToBeClustered expected -> {
                if (core.lease.isHeld()) {
                    expected.vms().forEach(vm -> core.find(vm).ifPresent(clustered::expect));
                }
            }
            case NodeEvent.Committed committed ->
                core.find(committed.vm()).ifPresent(vm -> results.committed(vm, committed.id(), committed.written()));
            case NodeEvent.NotCommitted lost ->
                core.find(lost.vm()).ifPresent(vm -> results.notCommitted(vm, lost.id()));
            case NodeEvent.Done done -> core.find(done.vm()).ifPresent(vm -> results.done(vm, done.id()));
            case NodeEvent.StillShuttingDown slow ->
                core.find(slow.vm()).ifPresent(vm -> results.stillShuttingDown(vm, slow.id(), slow.progress()));
            case NodeEvent.DefinitionCopied over ->
                core.find(over.vm()).ifPresent(vm -> results.takenOver(vm, over.id(), over.result()));
            case NodeEvent.Failed failed ->
                core.find(failed.vm())
                        .ifPresent(
                                vm -> results.failed(vm, failed.id(), failed.kind(), failed.text(), failed.remedy()));
            case NodeEvent.MigrationBegan began -> {
                TrackedVm vm = core.tracked(began.vm().id());
                vm.sessionBegan();
                // An incoming guest may run before its record has been read here.
                if (!began.vm().isUnleased()) {
                    clustered.list(vm, ProtectedGuests.Entry.of(began.vm()));
                }
            }
            case NodeEvent.SourceGone gone ->
                core.find(gone.vm()).ifPresent(vm -> {
                    vm.attempt.sourceGone(new LocalGuest.Attempt(gone.operation(), gone.attempt()));
                    core.changed(vm);
                });
            case NodeEvent.ToBeResumed paused ->
                paused.vms().forEach(vm -> core.find(vm).ifPresent(reconciler::orderResume));
            case NodeEvent.MigrationHolds holds -> core.heldByMigration(core.tracked(holds.vm()));
            case NodeEvent.MigrationEnded ended -> migrationEnded(core.tracked(ended.vm()));
            case NodeEvent.Started started -> start(started);
            case NodeEvent.LeaseChanged changed -> leaseChanged(changed.state());
            case NodeEvent.ReturnedLate late -> core.lateReturnReported(late.isSo());
            case NodeEvent.PausedByWatchdog paused ->
                core.tracked(paused.vm()).suspension.pausedByWatchdog();
            case NodeEvent.SaveWasAsked save ->
                core.tracked(save.vm()).suspension.saveRequestedAt(core.now().minus(save.ago()));
            case NodeEvent.HeldForLease paused -> held.wasHeld(core.tracked(paused.vm()));
            case NodeEvent.Surveyed surveyed -> surveys.answered(surveyed.id(), surveyed.survey());
            case NodeEvent.WindowsClusterChanged _ -> surveys.hostChanged();
            case NodeEvent.HostLeaves leaves -> core.hostLeavingReported(leaves.isSo());
            case NodeEvent.PollWanted _ -> polls.poll();
            case NodeEvent.HostBooted booted -> core.hostBooted(booted.at());
            case NodeEvent.ClockDiffers differs -> core.clockIsAhead(differs.ahead());
            case NodeEvent.AgentStops _ -> clustered.agentStops();
            case NodeEvent.Named named -> polls.named(named.identifiers());
            case NodeEvent.ClosingAllowed allowed ->
                allowed.orders().forEach(order -> core.find(order.vm()).ifPresent(vm -> closing.confirmed(vm, order)));
            case NodeEvent.HandlesClosed closed ->
                core.find(closed.vm()).ifPresent(vm -> closing.answered(vm, closed.id(), closed.result()));
            case NodeEvent.ToBeSeparated shared ->
                shared.vms().forEach(vm -> core.find(vm).ifPresent(reconciler::orderSeparation));
            case NodeEvent.Cleared cleared ->
                cleared.vms().forEach(vm -> core.find(vm).ifPresent(starts::clear));
            case NodeEvent.ToBeReset silent ->
                silent.vms().forEach(vm -> core.find(vm).ifPresent(unhealthy::order));
            case NodeEvent.Ready ready -> core.find(ready.vm()).ifPresent(vm -> vm.warmUp.signSeen());
            case NodeEvent.Revoked _ -> {
                isRevoked = true;
                watched.read(WatchedRecord.NODE);
            }
            case NodeEvent.HoldMarkChanged changed -> {
                if (changed.isSet()) {
                    core.noteThosePausedByPersons();
                }
                core.lease.mark(changed.isSet(), core.lastId());
                core.allChanged();
                polls.poll();
            }
            case NodeEvent.Hinted hint -> watched.read(hint.subject());
            case NodeEvent.AssignmentsRead read -> {
                if (watched.isAnswered(WatchedRecord.ASSIGNMENTS, read.id())) {
                    reads.follow(read.assignments());
                }
            }
            case NodeEvent.SettingsRead read -> {
                if (watched.isAnswered(WatchedRecord.SETTINGS, read.id())) {
                    core.settingsRead(read.settings());
                }
            }
            case NodeEvent.NodeRead read -> {
                if (watched.isAnswered(WatchedRecord.NODE, read.id())) {
                    node = read.node();
                    rejoinIfLost();
                }
            }
            case NodeEvent.NotRead notRead -> watched.failed(notRead.subject(), notRead.id());
        }
    }

    /** Takes over what an earlier agent has left, and begins to read the records and to poll the hypervisor. */
    private void start(NodeEvent.Started started) {
        core.lease.start(started.isHoldMarkSet(), started.inherited(), core.in(Timeouts.CALL));
        clustered.start(started.guests());
        started.lateStarts().forEach((vm, until) -> core.tracked(vm).startMayComeLate(until));
        core.agentStarted(started);
        leaseChangesAt = core.lease.changesAt(core.now());
        unmanagedReadAt = core.in(UNMANAGED_READ_INTERVAL);
        watched.readAll();
        polls.poll();
        surveys.start();
    }

    /** Tells the migrations when the lease is lost or regained. After a regained lease, all records are read again. */
    private void leaseChanged(LeaseState next) {
        boolean wasHeld = core.lease.isHeld();
        core.lease.become(next, core.lastId());
        leaseChangesAt = core.lease.changesAt(core.now());
        if (wasHeld && !core.lease.isHeld()) {
            core.noteThosePausedByPersons();
            core.decide(new NodeDecision.TellMigrations(false));
        } else if (!wasHeld && core.lease.isHeld()) {
            core.decide(new NodeDecision.TellMigrations(true));
            reads.readAll();
            watched.read(WatchedRecord.NODE);
        }
        if (next == LeaseState.GIVEN_UP) {
            watched.read(WatchedRecord.NODE);
        }
        reevaluateForLease();
    }

    /** Reevaluates every guest after the lease state has changed. */
    private void reevaluateForLease() {
        for (TrackedVm vm : core.vms.values()) {
            vm.escalation.retryAt(Instant.MIN);
            core.changed(vm);
        }
        polls.poll();
    }

    /**
     * Rejoins if this incarnation can no longer get a lease or is about to lose it. A node without a lease waits for a
     * voter to say so: otherwise a new incarnation would get none either, and would only delay the failover of its VMs.
     */
    private void rejoinIfLost() {
        if (core.lease.isLeaving() || node.isEmpty() || node.get().incarnation() < core.incarnation) {
            return;
        }
        if (node.get().incarnation() > core.incarnation) {
            // This may be the node's own next incarnation, which will replace this core in less than a lease period. A
            // revoked incarnation has no lease to wait out, and may never have had one.
            if (isRevoked || core.lease.hasGivenUp(core.now())) {
                core.lease.leave();
                core.decide(new NodeDecision.Rejoin("another agent has joined as " + core.self + " since"));
            }
            return;
        }
        FencingState fencing = node.get().fencing();
        boolean isFenced = fencing == FencingState.FENCING || fencing == FencingState.FENCED;
        if (isRevoked || (isFenced && core.lease.isHeld())) {
            core.lease.leave();
            core.decide(new NodeDecision.Rejoin(
                    isRevoked ? "the voters have revoked its lease" : "the cluster has declared it down"));
        }
    }

    /** Takes in a record that has been read. If the record makes the last poll stale, the guest is polled at once. */
    private void recordRead(TrackedVm vm, NodeEvent.RecordRead read) {
        boolean wasBlind = core.isBlind(vm);
        reads.answered(vm, read.id(), read.found());
        if (!wasBlind && core.isBlind(vm)) {
            polls.poll();
        }
    }

    /** Does the work that has become due: reads, polls, surveys, changes of the lease, and the deadlines of each VM. */
    private void tick() {
        watched.tick();
        polls.tick();
        surveys.tick();
        if (!core.now().isBefore(unmanagedReadAt)) {
            unmanagedReadAt = core.in(UNMANAGED_READ_INTERVAL);
            reads.readUnmanaged();
            core.vms.values().removeIf(vm -> vm.isOver(core.now()));
            core.allChanged();
        }
        if (!core.now().isBefore(leaseChangesAt)) {
            leaseChangesAt = core.lease.changesAt(core.now());
            reevaluateForLease();
        }
        for (TrackedVm vm : core.vms.values()) {
            if (core.now().isBefore(vm.dueAt())) {
                continue;
            }
            results.tick(vm);
            reads.tick(vm);
            core.changed(vm);
        }
    }

    /** Returns the earliest deadline of any part or VM. */
    private Instant nextDue() {
        Instant due = TimeOrder.earlier(watched.dueAt(), polls.dueAt());
        due = TimeOrder.earlier(due, TimeOrder.earlier(unmanagedReadAt, leaseChangesAt));
        due = TimeOrder.earlier(due, TimeOrder.earlier(starts.dueAt(), surveys.dueAt()));
        for (TrackedVm vm : core.vms.values()) {
            due = TimeOrder.earlier(due, vm.dueAt());
        }
        return due;
    }

    private void migrationEnded(TrackedVm vm) {
        vm.sessionEnded();
        vm.suspension.migrationEnded();
        vm.attempt.sessionEnded();
        vm.pollFreshness.migrationEnded(core.lastId());
        polls.poll();
        reads.read(vm);
        core.changed(vm);
    }

    /** Returns when the next {@link NodeEvent.Tick} is due, or empty if no timer is pending. */
    public Optional<Instant> wakeAt() {
        return wakeAt.equals(Instant.MAX) ? Optional.empty() : Optional.of(wakeAt);
    }
}
