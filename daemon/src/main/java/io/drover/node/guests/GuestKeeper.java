package io.drover.node.guests;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.engine.agent.GuestCall;
import io.drover.engine.agent.NodeCore;
import io.drover.engine.agent.NodeDecision;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.NodeFacts;
import io.drover.engine.agent.SeenVm;
import io.drover.engine.agent.WatchedRecord;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.operation.LeftToHypervisor;
import io.drover.model.report.GuestPoll;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.lease.NodeLease;
import io.drover.node.port.Alarm;
import io.drover.node.port.Guests;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Feeds events to a {@link NodeCore} one at a time and dispatches its decisions, making none itself. Serves one
 * incarnation and runs on the node's loop.
 */
public final class GuestKeeper {
    /** How long {@link #standDown} may take. */
    public static final Duration STAND_DOWN_LIMIT = Duration.ofSeconds(10);

    private static final Duration POLL_EVERY = Duration.ofMillis(20);

    /** A step that fails each time must not make the node join without a pause. */
    private static final Duration REJOIN_AFTER = Duration.ofSeconds(1);

    private final Loop loop;
    private final RecordStore store;
    private final Guests guests;
    private final Log log;
    private final NodeLease lease;
    private final Neighbourhood others;
    private final NodeCore core;
    private final LatestPoll poll;
    private final LeasePermits permits;
    private final ShareEras eras;
    private final ActionRunner runner;
    private final AgentTurnOffs turnOffs;
    private final Alarm wake;
    private final RecordKey<?> assignments;
    private final RecordKey<?> node;
    private final Deque<NodeEvent> events = new ArrayDeque<>();
    private final List<Runnable> endings = new ArrayList<>();

    private LeaseState toldLease = LeaseState.NONE;
    private boolean toldMark;
    private boolean toldRevoked;
    private boolean toldLate;
    private Duration toldAhead = Duration.ZERO;
    private Optional<Instant> wakesAt = Optional.empty();
    private boolean hasReportedPoll;
    private boolean isFeeding;
    private boolean isClosed;
    private boolean hasFailed;

    /** Callbacks to the rest of the node, run on its loop. */
    public interface Neighbourhood {
        /** Signals that the reported state may have changed. */
        void changed();

        /** Makes the node rejoin. */
        void rejoin(String why);

        /** Starts sending a guest as its record asks. {@link NodeEvent.MigrationEnded} follows even on failure. */
        void beginMove(Versioned<VmRecord> record);

        /** Starts moving a guest's files as its record asks, unless that is already in progress. */
        void moveStorage(Versioned<VmRecord> record);

        /** Rejects any further offer for this attempt. */
        void voidAttempt(VmId vm, OperationId operation, int attempt);

        /** Signals that a VM's record was read. A move may be waiting for it. */
        void recordRead(VmId vm);

        /** Signals that the node gained or lost its lease. */
        void leaseIs(boolean isHeld);

        /** Returns whether a VM has files on a share. */
        boolean isOnShare(VmSpec vm);

        /** Returns how to correct a guest's vitals for disks that hang now, which its hypervisor does not report. */
        BiFunction<VmSpec, GuestStatus, GuestStatus> diskEffects();
    }

    /** Creates a keeper for the lease's incarnation. It is idle until {@link #start}. */
    public GuestKeeper(KeeperPorts ports, NodeLease lease, Neighbourhood others, Optional<LocalFolder> localFolder) {
        this.loop = ports.loop();
        this.store = ports.store();
        this.log = ports.log();
        this.guests = ports.guests();
        this.lease = lease;
        this.others = others;
        this.core = new NodeCore(
                ports.self(),
                lease.incarnation(),
                ports.moves().isAtomic(),
                ports.moves().hasRegistrations(),
                localFolder);
        this.poll = new LatestPoll(core);
        this.permits = new LeasePermits(lease::state);
        this.eras = new ShareEras(ports, () -> lease.era(core.facts().settings()), () -> protectedHere(ports.self()));
        this.runner = new ActionRunner(ports, permits, eras, this::isOnShare, this::feed);
        this.turnOffs = new AgentTurnOffs(ports, lease);
        this.wake = new Alarm(loop, this::wakeUp);
        this.assignments = RecordKey.assignmentsOf(ports.self());
        this.node = RecordKey.of(ports.self());
    }

    /**
     * Watches the records the core uses and notifies the core that the node has joined.
     *
     * @param lateStarts from the previous keeper; see {@link NodeFacts#lateStarts}
     */
    public void start(Map<VmId, Instant> lateStarts) {
        toldMark = lease.isHoldMarkSet();
        ProtectedGuests listed = lease.guests();
        // A renamed guest has to be found even if no record can be read.
        guests.learn(listed);
        feed(new NodeEvent.Started(
                toldMark, lease.inherited(loop.instant()), lease.isFirstOfBoot(), listed, lateStarts));
        watch(assignments, WatchedRecord.ASSIGNMENTS);
        watch(RecordKey.CONFIG, WatchedRecord.SETTINGS);
        watch(node, WatchedRecord.NODE);
        lease.onChange(() -> loop.execute(this::tick));
    }

    private void watch(RecordKey<?> key, WatchedRecord subject) {
        RecordStore.Watch watch = store.watch(key, () -> loop.execute(() -> feed(new NodeEvent.Hinted(subject))));
        endings.add(watch::close);
    }

    private List<VmSpec> protectedHere(NodeId self) {
        return inventory().stream()
                .filter(guest -> guest.state().isInMemory())
                .flatMap(guest -> core.facts().record(guest.vm()).stream())
                .map(SeenVm::record)
                .filter(vm -> vm.spec().isProtected() && vm.phase().nodes().contains(self))
                .map(VmRecord::spec)
                .toList();
    }

    /** See {@link ShareEras#laterEra}. */
    public long laterEra() {
        return eras.laterEra();
    }

    private boolean isOnShare(VmId vm) {
        return core.facts()
                .record(vm)
                .map(seen -> others.isOnShare(seen.record().spec()))
                .orElse(false);
    }

    private void tick() {
        feed(new NodeEvent.Tick());
    }

    /** See {@link NodeFacts#lateStarts}. */
    public Map<VmId, Instant> lateStarts() {
        return core.facts().lateStarts();
    }

    /**
     * Tells the core that the agent stops. In a disarmed cluster, completes when the lease covers no VM any more, or with
     * false if that could not be stored in time.
     */
    public CompletionStage<Boolean> standDown() {
        feed(new NodeEvent.AgentStops());
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        awaitStandDown(loop.instant().plus(STAND_DOWN_LIMIT), done);
        return done;
    }

    private void awaitStandDown(Instant limit, CompletableFuture<Boolean> done) {
        if (core.facts().isStandingDown() && !isClosed && loop.instant().isBefore(limit)) {
            loop.after(POLL_EVERY, () -> awaitStandDown(limit, done));
        } else {
            done.complete(!core.facts().isStandingDown());
        }
    }

    /** Stops feeding the core and revokes all permits to run a guest. */
    public void close() {
        isClosed = true;
        permits.close();
        endings.forEach(Runnable::run);
    }

    /** Delivers an event to the core. */
    public void feed(NodeEvent event) {
        if (isClosed) {
            return;
        }
        events.add(event);
        if (isFeeding) {
            return;
        }
        isFeeding = true;
        try {
            while (!events.isEmpty()) {
                observeLease();
                give(events.remove());
            }
        } catch (RuntimeException e) {
            // The core may now wait for something that was never begun. A new one reads everything again.
            log.defect("a step of the agent failed unexpectedly", e);
            if (!hasFailed) {
                hasFailed = true;
                loop.after(REJOIN_AFTER, () -> {
                    if (!isClosed) {
                        others.rejoin("a step of its agent failed unexpectedly: " + e);
                    }
                });
            }
        } finally {
            isFeeding = false;
        }
        Optional<Instant> next = core.wakeAt();
        if (next.isPresent() && !next.equals(wakesAt)) {
            wake.set(loop.nanos() + Duration.between(loop.instant(), next.get()).toNanos());
        }
        wakesAt = next;
    }

    private void wakeUp() {
        wakesAt = Optional.empty();
        tick();
    }

    /** Checks the lease first, because what was allowed at the last event may no longer be. */
    private void observeLease() {
        LeaseState state = lease.state();
        boolean isLate = state != LeaseState.HELD && lease.checkLateReturn();
        // The core must never believe that it has neither the lease nor that grace. It would turn guests off.
        tellLate(isLate || toldLate);
        if (state != toldLease) {
            toldLease = state;
            permits.leaseIs(state);
            if (state == LeaseState.HELD) {
                turnOffs.leaseIsHeld();
            }
            give(new NodeEvent.LeaseChanged(state));
        }
        tellLate(isLate);
        boolean isMarked = lease.isHoldMarkSet();
        if (isMarked != toldMark) {
            toldMark = isMarked;
            give(new NodeEvent.HoldMarkChanged(isMarked));
        }
        Duration ahead = lease.keeper().clockAhead();
        if (!ahead.equals(toldAhead)) {
            toldAhead = ahead;
            give(new NodeEvent.ClockDiffers(ahead));
        }
        lease.takePausedByWatchdog().forEach(vm -> give(new NodeEvent.PausedByWatchdog(vm)));
        if (lease.isRevoked() && !toldRevoked) {
            toldRevoked = true;
            give(new NodeEvent.Revoked());
        }
    }

    private void tellLate(boolean isSo) {
        if (isSo != toldLate) {
            toldLate = isSo;
            give(new NodeEvent.ReturnedLate(isSo));
        }
    }

    private void give(NodeEvent event) {
        if (event instanceof NodeEvent.Polled polled) {
            polled.guests().stream()
                    .filter(guest -> guest.state() == GuestState.SAVED)
                    .map(GuestStatus::vm)
                    .forEach(vm -> lease.keeper()
                            .page()
                            .sinceSave(vm, loop.nanos())
                            .ifPresent(ago -> give(new NodeEvent.SaveWasAsked(vm, ago))));
        }
        List<GuestStatus> before =
                event instanceof NodeEvent.Polled ? core.facts().guests() : List.of();
        List<NodeDecision> decisions =
                core.on(event instanceof NodeEvent.Polled polled ? turnOffs.withNotes(polled) : event, loop.instant());
        if (event instanceof NodeEvent.Polled polled) {
            poll.answered(polled, others.diskEffects());
            lease.guestsAre(polled.guests());
        }
        decisions.forEach(this::carryOut);
        if (isNews(event, decisions, before)) {
            others.changed();
        }
        if (event instanceof NodeEvent.Polled polled) {
            hasReportedPoll = true;
            lease.heldForLease(polled.guests()).forEach(vm -> give(new NodeEvent.HeldForLease(vm)));
        }
    }

    /**
     * Returns whether an event is worth a report before the regular one.
     *
     * @param before for a poll, the guests before it
     */
    private boolean isNews(NodeEvent event, List<NodeDecision> decisions, List<GuestStatus> before) {
        if (event instanceof NodeEvent.Polled) {
            return !decisions.isEmpty()
                    || !hasReportedPoll
                    || !before.equals(core.facts().guests());
        }
        // Each report is answered with the standing orders. If those caused a report, the two would never rest.
        return !(event instanceof NodeEvent.Recurring)
                || !decisions.stream().allMatch(NodeDecision.Poll.class::isInstance);
    }

    private void carryOut(NodeDecision decision) {
        switch (decision) {
            case NodeDecision.SetHoldMark mark -> {
                lease.setHoldMark(mark.isSet());
                toldMark = mark.isSet();
            }
            case NodeDecision.NoteHeldForLease held -> lease.noteHeldForLease(held.vm());
            case NodeDecision.TurnOffForLease off ->
                turnOffs.request(off.vm(), () -> core.facts().isRunning(off.vm()));
            case NodeDecision.KeepProtected keep -> {
                // A guest that is about to be added may have to be paused before its record is read.
                guests.learn(keep.guests());
                lease.keep(keep.guests());
            }
            case NodeDecision.BeginSend send -> others.beginMove(StoredVm.of(send.seen()));
            case NodeDecision.MoveStorage move -> others.moveStorage(StoredVm.of(move.seen()));
            case NodeDecision.VoidAttempt attempt ->
                others.voidAttempt(attempt.vm(), attempt.operation(), attempt.attempt());
            case NodeDecision.HintMigration hint -> others.recordRead(hint.vm());
            case NodeDecision.TellMigrations tell -> others.leaseIs(tell.isLeaseHeld());
            case NodeDecision.Rejoin rejoin -> others.rejoin(rejoin.why());
            case NodeDecision.Call call -> {
                if (call.call().isSave()) {
                    lease.keeper().page().noteSave(call.vm(), loop.nanos());
                } else if (call.call().kind() == GuestCall.Kind.START) {
                    turnOffs.starts(call.vm());
                }
                runner.carryOut(call);
            }
            case NodeDecision.Poll request -> {
                turnOffs.pollBegins(request.id());
                poll.requested(request.id(), loop.instant());
                runner.carryOut(request);
            }
            case NodeDecision.OnPort action -> runner.carryOut(action);
        }
    }

    /** Polls the hypervisor. Completes when the {@link #inventory} has the answer, or else at the time limit. */
    public CompletionStage<Void> pollNow(Duration limit) {
        CompletableFuture<Void> done = poll.next();
        loop.after(limit, () -> done.complete(null));
        feed(new NodeEvent.PollWanted());
        return done;
    }

    /** Returns whether the hypervisor has been polled. */
    public boolean hasPolled() {
        return core.facts().hasPolled();
    }

    /** Returns the last successful poll of the hypervisor. Thread-safe. */
    public Optional<GuestPoll> lastPoll() {
        return poll.get();
    }

    /**
     * Returns the first poll after the last gap in polling, and then the latest poll. The first shows how the guests were
     * found, which the agent may change at once by resuming or starting them. Thread-safe.
     */
    public List<GuestPoll> recentPolls() {
        return poll.recent();
    }

    /** See {@link NodeFacts#whyNotPolled}. */
    public Optional<String> whyNotPolled() {
        return core.facts().whyNotPolled();
    }

    /** Returns each guest's last status from the hypervisor. */
    public Collection<GuestStatus> inventory() {
        return core.facts().guests();
    }

    /** Returns whether this host's disk lists the guest as clustered, so that lease and watchdog process cover it. */
    public boolean isListed(VmId vm) {
        return core.facts().isListed(vm);
    }

    /** Returns whether a guest with no record stays listed long enough to write one. */
    public boolean isExpected(VmId vm) {
        return core.facts().isExpected(vm);
    }

    /** Returns the VMs that are not running here but may start at any moment, given the records read so far. */
    public List<VmId> mayStart() {
        return core.facts().mayStart();
    }

    /** Returns a VM's problem on this node, or an empty string. */
    public String trouble(VmId vm) {
        return core.facts().trouble(vm);
    }

    /** Returns whether a guest is known to be only watched, or not in the cluster. */
    public boolean isLeftAlone(VmId vm) {
        return core.facts()
                        .record(vm)
                        .filter(seen -> seen.record().spec().isWatched())
                        .isPresent()
                || core.facts().isOutsideCluster(vm);
    }

    /** Returns whether a VM is {@linkplain LeftToHypervisor left to Hyper-V} if it cannot migrate. No lease covers it. */
    public boolean mayBeLeftToHypervisor(VmId vm) {
        return core.facts()
                .record(vm)
                .map(SeenVm::record)
                .filter(record -> LeftToHypervisor.suits(record)
                        && record.spec().isUnleased()
                        && !record.spec().isWatched())
                .isPresent();
    }

    /** See {@link NodeFacts#hasMemoryToHandOver}. */
    public boolean hasMemoryToHandOver(VmId vm) {
        return core.facts().hasMemoryToHandOver(vm);
    }

    /** See {@link NodeFacts#waitsFor}. */
    public GuestWait waitsFor(VmId vm) {
        return core.facts().waitsFor(vm);
    }

    /** See {@link NodeFacts#isHeld}. */
    public boolean isHeld(VmId vm) {
        return core.facts().isHeld(vm);
    }

    /** See {@link NodeFacts#isWarmingUp}. */
    public boolean isWarmingUp(VmId vm) {
        return core.facts().isWarmingUp(vm);
    }

    /** Tries the ports that guests which have just started are expected to open. */
    public void askAwaitedPorts() {
        core.facts()
                .awaitedPorts()
                .forEach((vm, sign) -> loop.when(guests.accepts(sign.host(), sign.port()), (isOpen, failure) -> {
                    if (failure == null && isOpen) {
                        feed(new NodeEvent.Ready(vm));
                    }
                }));
    }

    /** See {@link NodeFacts#awaiting}. */
    public List<VmId> awaiting() {
        return core.facts().awaiting();
    }

    /** See {@link NodeFacts#toBeAdded}. */
    public List<VmId> toBeAdded() {
        return core.facts().toBeAdded();
    }

    /** See {@link NodeFacts#strays}. */
    public SortedMap<VmId, Long> strays() {
        return core.facts().strays();
    }

    /** See {@link NodeFacts#abilities}. */
    public HostAbilities abilities() {
        return core.facts().abilities();
    }

    /** Returns each guest's memory in bytes. */
    public Map<VmId, Long> memoryTaken() {
        Map<VmId, Long> taken = new HashMap<>();
        core.facts().guests().forEach(guest -> taken.put(guest.vm(), guest.memory()));
        return taken;
    }

    /** Returns the cluster settings as last read. */
    public ClusterSettings settings() {
        return core.facts().settings();
    }

    /** Returns why the node cannot receive a guest now, or empty if it can. */
    public Optional<String> notReceiving() {
        return core.facts().notReceiving();
    }

    public boolean isLeaseHeld() {
        return lease.state() == LeaseState.HELD;
    }

    /** Issues a permit to run a guest, valid while this incarnation holds its lease without interruption. */
    public Permit permit() {
        return permits.issue();
    }

    /** Returns whether no hypervisor call is in progress. */
    public boolean isIdle() {
        return runner.isIdle();
    }

    /** Returns whether a registration has only just arrived, and is not passed on yet. */
    public boolean holdsHandOver() {
        return core.facts().holdsHandOver();
    }
}
