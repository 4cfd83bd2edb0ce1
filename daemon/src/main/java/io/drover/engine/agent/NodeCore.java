package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.CopyReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectedGuests;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Manages one node's VMs for one incarnation: events in, decisions out. The same code runs in production and in the
 * simulator. Not thread-safe. Its only clock is the time passed with each event.
 *
 * <p>For each assigned VM and each guest in the hypervisor, it compares the record with the guest and performs the next
 * action from {@link Duties}. These rules guarantee that a VM never runs twice:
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

    /**
     * How long a process that succeeds another waits before trusting that a guest is off. A start requested by its
     * predecessor takes at most this long, unless the hypervisor hangs.
     */
    static final Duration START_TIME = Duration.ofSeconds(5);

    /** How often the records of guests without an assignment are reread. */
    private static final Duration STRANGERS = Duration.ofSeconds(10);

    final CoreState core;
    private final ClusteredGuests clustered;
    private final WatchedRecords watched;
    private final RecordReads reads;
    private final GuestPolls polls;
    final VmReconciler reconciler;
    private final ActionResults results;
    final SelfFencing selfFencing;
    private final StartQueue starts;
    private final Surveys surveys;
    private final HandleClosing closing;
    private final DefinitionImports imports;
    private final UnhealthyGuests ailing;
    private Instant wakeAt = Instant.MAX;
    private Instant inheritedStartsUntil = Instant.MIN;
    private Instant unmanagedAt = Instant.MAX;
    private Instant leaseChangesAt = Instant.MAX;
    private Optional<NodeRecord> node = Optional.empty();
    private boolean isRevoked;
    private String lookFailure = "";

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
        imports = new DefinitionImports(core, actions);
        starts = new StartQueue(core);
        results = new ActionResults(core, recoveries, reads, polls, actions, obstacles, imports, starts);
        selfFencing = new SelfFencing(core, clustered, actions);
        ailing = new UnhealthyGuests(core, clustered);
        DutyDispatch dispatch = new DutyDispatch(core, clustered, reads, actions, recoveries, selfFencing);
        RemovedGuests removed = new RemovedGuests(clustered, selfFencing);
        reconciler = new VmReconciler(
                core, clustered, dispatch, results, selfFencing, removed, closing, imports, starts, surveys, ailing);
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
        core.now = now;
        take(event);
        reconciler.evaluateChanged();
        starts.advance();
        reconciler.evaluateChanged();
        selfFencing.clearMarkIfOver();
        wakeAt = nextDue();
        return core.take();
    }

    private void take(NodeEvent event) {
        if (event instanceof NodeEvent.Tick) {
            tick();
        } else if (event instanceof NodeEvent.Looked looked) {
            polls.answered(looked);
        } else if (event instanceof NodeEvent.LookFailed failed) {
            polls.failed(failed.id());
            lookFailure = failed.text();
        } else if (event instanceof NodeEvent.RecordRead read) {
            known(read.vm()).ifPresent(vm -> reads.answered(vm, read.id(), read.found()));
        } else if (event instanceof NodeEvent.RecordNotRead notRead) {
            known(notRead.vm()).ifPresent(vm -> reads.failed(vm, notRead.id()));
        } else if (event instanceof NodeEvent.RecordHinted hint) {
            reads.read(core.tracked(hint.vm()));
        } else if (event instanceof NodeEvent.ToBeClustered expected) {
            if (core.lease.isHeld()) {
                expected.vms().forEach(vm -> known(vm).ifPresent(clustered::expect));
            }
        } else if (event instanceof NodeEvent.Committed committed) {
            known(committed.vm()).ifPresent(vm -> results.committed(vm, committed.id(), committed.written()));
        } else if (event instanceof NodeEvent.NotCommitted lost) {
            known(lost.vm()).ifPresent(vm -> results.notCommitted(vm, lost.id()));
        } else if (event instanceof NodeEvent.Done done) {
            known(done.vm()).ifPresent(vm -> results.done(vm, done.id()));
        } else if (event instanceof NodeEvent.StillShuttingDown slow) {
            known(slow.vm()).ifPresent(vm -> results.stillShuttingDown(vm, slow.id(), slow.progress()));
        } else if (event instanceof NodeEvent.DefinitionCopied over) {
            known(over.vm()).ifPresent(vm -> results.takenOver(vm, over.id(), over.result()));
        } else if (event instanceof NodeEvent.Failed failed) {
            known(failed.vm())
                    .ifPresent(vm -> results.failed(vm, failed.id(), failed.kind(), failed.text(), failed.remedy()));
        } else if (event instanceof NodeEvent.MigrationBegan began) {
            TrackedVm vm = core.tracked(began.vm().id());
            vm.hasSession = true;
            // An incoming guest may run before its record has been read here.
            if (!began.vm().isUnleased()) {
                clustered.list(vm, ProtectedGuests.Entry.of(began.vm()));
            }
        } else if (event instanceof NodeEvent.SourceGone gone) {
            known(gone.vm()).ifPresent(vm -> {
                vm.attempt.sourceGone(new LocalGuest.Attempt(gone.operation(), gone.attempt()));
                core.changed(vm);
            });
        } else if (event instanceof NodeEvent.ToBeResumed paused) {
            paused.vms().forEach(vm -> known(vm).ifPresent(reconciler::orderResume));
        } else if (event instanceof NodeEvent.MigrationHolds holds) {
            core.heldByMigration(core.tracked(holds.vm()));
        } else if (event instanceof NodeEvent.MigrationEnded ended) {
            migrationEnded(core.tracked(ended.vm()));
        } else {
            takeOfTheNode(event);
        }
    }

    private void takeOfTheNode(NodeEvent event) {
        if (event instanceof NodeEvent.Started started) {
            start(started);
        } else if (event instanceof NodeEvent.LeaseChanged changed) {
            leaseChanged(changed.state());
        } else if (event instanceof NodeEvent.ReturnedLate late) {
            core.hasReturnedLate = late.isSo();
            if (late.isSo()) {
                core.returnedLateAt = core.lastId();
            }
            core.allChanged();
        } else if (event instanceof NodeEvent.PausedByGuard paused) {
            core.tracked(paused.vm()).suspension.pausedByGuard();
        } else if (event instanceof NodeEvent.SaveWasAsked save) {
            core.tracked(save.vm()).suspension.saveRequestedAt(core.now.minus(save.ago()));
        } else if (event instanceof NodeEvent.HeldForLease held) {
            selfFencing.wasHeld(core.tracked(held.vm()));
        } else if (event instanceof NodeEvent.Surveyed surveyed) {
            surveys.answered(surveyed.id(), surveyed.survey());
        } else if (event instanceof NodeEvent.WindowsClusterChanged) {
            surveys.hostChanged();
        } else if (event instanceof NodeEvent.HostLeaves leaves) {
            core.isHostLeaving = leaves.isSo();
            core.allChanged();
        } else if (event instanceof NodeEvent.PollWanted) {
            polls.poll();
        } else if (event instanceof NodeEvent.HostBooted booted) {
            core.bootedAt = booted.at();
        } else if (event instanceof NodeEvent.AgentStops) {
            clustered.agentStops();
        } else if (event instanceof NodeEvent.Named named) {
            polls.named(named.identifiers());
        } else if (event instanceof NodeEvent.ClosingAllowed allowed) {
            allowed.orders().forEach(order -> known(order.vm()).ifPresent(vm -> closing.confirmed(vm, order)));
        } else if (event instanceof NodeEvent.HandlesClosed closed) {
            known(closed.vm()).ifPresent(vm -> closing.answered(vm, closed.id(), closed.result()));
        } else if (event instanceof NodeEvent.ToBeSeparated shared) {
            shared.vms().forEach(vm -> known(vm).ifPresent(imports::separate));
        } else if (event instanceof NodeEvent.Cleared cleared) {
            cleared.vms().forEach(vm -> known(vm).ifPresent(starts::clear));
        } else if (event instanceof NodeEvent.ToBeReset silent) {
            silent.vms().forEach(vm -> known(vm).ifPresent(ailing::order));
        } else if (event instanceof NodeEvent.Ready ready) {
            known(ready.vm()).ifPresent(vm -> vm.warmUp.signSeen());
        } else if (event instanceof NodeEvent.Revoked) {
            isRevoked = true;
            watched.read(WatchedRecord.NODE);
        } else if (event instanceof NodeEvent.HoldMarkChanged changed) {
            if (changed.isSet()) {
                core.noteThosePausedByPersons();
            }
            core.lease.mark(changed.isSet(), core.lastId());
            core.allChanged();
            polls.poll();
        } else if (event instanceof NodeEvent.Hinted hint) {
            watched.read(hint.subject());
        } else if (event instanceof NodeEvent.AssignmentsRead read) {
            if (watched.isAnswered(WatchedRecord.ASSIGNMENTS, read.id())) {
                reads.follow(read.assignments());
            }
        } else if (event instanceof NodeEvent.SettingsRead read) {
            if (watched.isAnswered(WatchedRecord.SETTINGS, read.id())) {
                core.settings = read.settings();
                core.hasSettings = true;
                core.allChanged();
            }
        } else if (event instanceof NodeEvent.NodeRead read) {
            if (watched.isAnswered(WatchedRecord.NODE, read.id())) {
                node = read.node();
                rejoinIfLost();
            }
        } else if (event instanceof NodeEvent.NotRead notRead) {
            watched.failed(notRead.subject(), notRead.id());
        } else {
            throw new AssertionError("unhandled event: " + event);
        }
    }

    private Optional<TrackedVm> known(VmId vm) {
        return Optional.ofNullable(core.vms.get(vm));
    }

    private void start(NodeEvent.Started started) {
        core.lease.start(started.isHoldMarkSet(), started.inherited(), core.in(Timeouts.CALL));
        core.isFirstOfBoot = started.isFirstOfBoot();
        clustered.start(started.guests());
        started.lateStarts().forEach((vm, until) -> {
            TrackedVm tracked = core.tracked(vm);
            tracked.memory = tracked.memory.withLateStart(until);
        });
        boolean hasUnknownPredecessor = core.incarnation > 1 && core.lease.remembersNothing();
        core.forgottenCallsUntil = hasUnknownPredecessor ? core.in(Timeouts.RESPONSE) : core.now;
        leaseChangesAt = core.lease.changesAt(core.now);
        core.offIsSureFrom = started.inherited().isPresent() ? core.in(START_TIME) : core.now;
        inheritedStartsUntil = started.inherited().isPresent() ? core.in(Timeouts.LATE_EFFECT) : core.now;
        unmanagedAt = core.in(STRANGERS);
        watched.readAll();
        polls.poll();
        surveys.start();
    }

    private void leaseChanged(LeaseState next) {
        boolean wasHeld = core.lease.isHeld();
        core.lease.become(next, core.lastId());
        leaseChangesAt = core.lease.changesAt(core.now);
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
        standingChanged();
    }

    /** Reevaluates every guest after the lease state has changed. */
    private void standingChanged() {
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
            if (isRevoked || core.lease.hasGivenUp(core.now)) {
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

    private void tick() {
        watched.tick();
        polls.tick();
        surveys.tick();
        if (!core.now.isBefore(unmanagedAt)) {
            unmanagedAt = core.in(STRANGERS);
            reads.readUnmanaged();
            core.vms.values().removeIf(vm -> vm.isOver(core.now));
            core.allChanged();
        }
        if (!core.now.isBefore(leaseChangesAt)) {
            leaseChangesAt = core.lease.changesAt(core.now);
            standingChanged();
        }
        for (TrackedVm vm : core.vms.values()) {
            if (core.now.isBefore(vm.dueAt())) {
                continue;
            }
            results.tick(vm);
            reads.tick(vm);
            core.changed(vm);
        }
    }

    private Instant nextDue() {
        Instant due = TimeOrder.earlier(watched.dueAt(), polls.dueAt());
        due = TimeOrder.earlier(due, TimeOrder.earlier(unmanagedAt, leaseChangesAt));
        due = TimeOrder.earlier(due, TimeOrder.earlier(starts.dueAt(), surveys.dueAt()));
        for (TrackedVm vm : core.vms.values()) {
            due = TimeOrder.earlier(due, vm.dueAt());
        }
        return due;
    }

    private void migrationEnded(TrackedVm vm) {
        vm.hasSession = false;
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

    /** Returns why the node cannot receive a guest now, or empty if it can. */
    public Optional<String> notReceiving() {
        if (!core.isFollowing) {
            return Optional.of("it has not yet read which VMs it owns");
        }
        return core.lease.isLeaving() ? Optional.of("it is about to rejoin") : Optional.empty();
    }

    /** Returns whether the hypervisor has been polled. Until then, {@link #guests} is meaningless. */
    public boolean hasLooked() {
        return core.lastLook != 0;
    }

    /** Returns why the hypervisor has never listed its guests; empty if it has, or has not failed to. */
    public Optional<String> whyNotLooked() {
        return hasLooked() || lookFailure.isEmpty() ? Optional.empty() : Optional.of(lookFailure);
    }

    /** Returns whether a {@link NodeEvent.AgentStops} has yet to take guests out of the lease. */
    public boolean isStandingDown() {
        return clustered.isStandingDown();
    }

    /** Returns whether this host lists the guest as clustered, which makes it subject to the lease. */
    public boolean isListed(VmId vm) {
        return known(vm).filter(clustered::isOfOthers).isEmpty();
    }

    /** Returns whether a guest runs, as far as this core knows. */
    public boolean isRunning(VmId vm) {
        return known(vm).filter(found -> found.is(GuestState.RUNNING)).isPresent();
    }

    /**
     * Returns whether a guest without a record stays listed long enough for one to be written. Being listed for an
     * earlier record does not count: that record may be gone, and the guest is unlisted as soon as this is noticed.
     */
    public boolean isExpected(VmId vm) {
        // After a move, the last poll may still show the guest here while it runs elsewhere.
        TrackedVm tracked = core.vms.get(vm);
        return clustered.isExpectedForLong(vm) && tracked != null && !core.isBlind(tracked);
    }

    /** Returns the VMs that are not running here but could start at any moment, based on the records read. */
    public List<VmId> mayStart() {
        return names(vm -> !vm.is(GuestState.RUNNING)
                && (vm.pending.isStarting()
                        || vm.known.isRemoved()
                        || (vm.record() != null && (core.isPlacedHere(vm.record()) || mayStartLate(vm)))));
    }

    /** It is unknown what an earlier incarnation of this boot has asked for, unless the guest has run since. */
    private boolean mayStartLate(TrackedVm vm) {
        return vm.seenRecord().record().phase().equals(new Phase.Stopped(Optional.of(core.self)))
                && (core.now.isBefore(vm.unansweredStartUntil)
                        || (!vm.hasRun && core.now.isBefore(inheritedStartsUntil)));
    }

    /** Returns the known status of each guest on this host, sorted by name. */
    public List<GuestStatus> guests() {
        List<GuestStatus> guests = new ArrayList<>(core.vms.size());
        for (TrackedVm vm : core.vms.values()) {
            if (vm.guest() != null) {
                guests.add(vm.guest());
            }
        }
        return guests;
    }

    /**
     * Returns the requested starts not yet seen to take effect, each with the time until which it still may. The next
     * core in this process needs them.
     */
    public Map<VmId, Instant> lateStarts() {
        Map<VmId, Instant> late = new TreeMap<>();
        for (TrackedVm vm : core.vms.values()) {
            Optional<Instant> until = vm.pending.isStarting()
                    ? Optional.of(core.in(Timeouts.LATE_EFFECT))
                    : vm.memory.lateStartUntil().filter(core.now::isBefore);
            until.ifPresent(moment -> late.put(vm.id, moment));
        }
        return late;
    }

    /** Returns whether a registration has only just arrived, and is not passed on yet. */
    public boolean holdsHandOver() {
        return core.vms.values().stream().anyMatch(vm -> OutsideActs.mayHaveCrashedOnArrival(core, vm));
    }

    /** Returns the clustered VMs that somebody else has brought here, with the generations of their records. */
    public SortedMap<VmId, Long> strays() {
        SortedMap<VmId, Long> strays = new TreeMap<>();
        for (TrackedVm vm : core.vms.values()) {
            if (reconciler.isStray(vm)) {
                strays.put(vm.id, vm.seenRecord().record().generation());
            }
        }
        return strays;
    }

    /** Returns what the host has to offer, without the shares that it does not reach. */
    public HostAbilities abilities() {
        List<VmId> copies = names(vm -> vm.identity.hasCopy() && vm.record() != null);
        if (copies.isEmpty()) {
            return surveys.abilities();
        }
        Map<VmId, String> retired = new HashMap<>();
        core.vms.values().stream()
                .filter(vm -> vm.identity.hasRetired())
                .forEach(vm -> retired.put(vm.id, vm.retirementAlarm.problem(core.now)));
        Map<VmId, CopyReport> reports = new HashMap<>();
        core.vms.values().forEach(vm -> vm.identity.copyReport().ifPresent(copy -> reports.put(vm.id, copy)));
        return surveys.abilities()
                .withCopies(Set.copyOf(copies))
                .withCopyReports(reports)
                .withRetired(retired);
    }

    /** Returns the VMs that have no guest here, because they wait for their files or their dependencies. */
    public List<VmId> awaiting() {
        return names(vm -> vm.guest() == null && vm.waitsFor().isWaiting());
    }

    /** Returns whether a guest is known to have no record, and is no remnant of a migration. */
    public boolean isOutsideCluster(VmId vm) {
        return known(vm)
                .filter(tracked -> tracked.known.isAbsent() && !tracked.is(GuestState.DEPARTED))
                .isPresent();
    }

    /** Returns the new guests that run, and that {@code placement.addNewVms} asks to add to the cluster. */
    public List<VmId> toBeAdded() {
        return core.settings.placement().addNewVms()
                ? names(vm -> vm.isNewcomer()
                        && !vm.mayBeRole(core.hasRegistrations)
                        && vm.known.isAbsent()
                        && vm.is(GuestState.RUNNING))
                : List.of();
    }

    /** Returns whether this host has just saved a VM that another host is to restore. */
    public boolean hasMemoryToHandOver(VmId vm) {
        return known(vm)
                .filter(tracked ->
                        core.hasRegistrations && tracked.is(GuestState.SAVED) && tracked.handOver.isExpected(core.now))
                .map(TrackedVm::record)
                .map(SeenVm::record)
                .filter(record -> record.desired() == DesiredState.RUNNING && !record.isParked())
                .isPresent();
    }

    /** Returns what has to end before a VM can be started or moved. */
    public GuestWait waitsFor(VmId vm) {
        return known(vm).map(TrackedVm::waitsFor).orElse(GuestWait.NONE);
    }

    /** Returns whether this node has started a VM whose {@code readyAfter} or {@code readyWhen} is still to come. */
    public boolean isWarmingUp(VmId vm) {
        return known(vm)
                .filter(found -> found.is(GuestState.RUNNING))
                .filter(found -> found.warmUp.isUnderWay(core.now))
                .isPresent();
    }

    /** Returns the ports whose opening calls for a {@link NodeEvent.Ready}. */
    public Map<VmId, ReadySign> awaitedPorts() {
        Map<VmId, ReadySign> ports = new TreeMap<>();
        core.vms.values().stream()
                .filter(vm -> vm.warmUp.awaitsSign(core.now) && vm.record() != null && vm.is(GuestState.RUNNING))
                .forEach(vm -> ports.put(vm.id, vm.seenRecord().record().spec().readyWhen()));
        ports.values().removeIf(sign -> !sign.isPort());
        return ports;
    }

    private List<VmId> names(Predicate<TrackedVm> which) {
        List<VmId> names = new ArrayList<>();
        for (TrackedVm vm : core.vms.values()) {
            if (which.test(vm)) {
                names.add(vm.id);
            }
        }
        return names;
    }

    /** Returns the newest record of a VM known to this node. */
    public Optional<SeenVm> record(VmId vm) {
        return known(vm).map(TrackedVm::record);
    }

    /** Says what the rules waited for when they were last asked about a VM, for diagnosis. */
    public List<String> waits(VmId vm) {
        return known(vm).stream()
                .flatMap(found -> found.waits().stream())
                .map(wait -> wait.reason().label())
                .toList();
    }

    /** Returns the VM's current problem on this node, or an empty string. */
    public String trouble(VmId vm) {
        return known(vm).map(found -> found.ownership().trouble).orElse("");
    }

    /** Returns the cluster settings as last read. */
    public ClusterSettings settings() {
        return core.settings;
    }
}
