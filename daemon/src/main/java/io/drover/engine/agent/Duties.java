package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Derives this node's next duty from a VM's record and its state in the hypervisor. Level-triggered: it runs again
 * after every change, and the same input gives the same result.
 *
 * <p>These rules guarantee that a VM never runs twice:
 *
 * <ul>
 *   <li>a guest is started, resumed or restored only when {@link Phase.Placed} on this node and incarnation, which
 *       takes a compare-and-set by this process;
 *   <li>a running copy is turned off immediately if the record places the VM on another node;
 *   <li>during {@link Phase.Migrating}, and on copies left by a migration, only the migration's session or its recovery
 *       may act;
 *   <li>a guest's saved memory is deleted if another node may have started the VM since, because its disks have
 *       changed.
 * </ul>
 */
public final class Duties {
    /** States that only a migration produces. Only the recovery rules decide what happens to such copies. */
    private static final Set<GuestState> LEFT_BY_MIGRATION =
            Set.of(GuestState.INCOMING, GuestState.ARRIVED, GuestState.DEPARTED);

    private final NodeId self;
    private final long incarnation;
    private final boolean hasRegistrations;
    private final RecordClock clock;

    /**
     * Creates the rules for one incarnation of a node.
     *
     * @param hasRegistrations whether the hypervisor keeps guests that are off or saved, and can hand them over
     */
    public Duties(NodeId self, long incarnation, boolean hasRegistrations) {
        this(self, incarnation, hasRegistrations, RecordClock.SAME);
    }

    Duties(NodeId self, long incarnation, boolean hasRegistrations, RecordClock clock) {
        this.clock = clock;
        this.self = self;
        this.incarnation = incarnation;
        this.hasRegistrations = hasRegistrations;
    }

    /**
     * Returns the next duty, if any.
     *
     * @param record the VM's record, read after this node last wrote it
     * @param now the time on the agent's clock
     */
    public Optional<Duty> next(VmRecord record, LocalGuest guest, ClusterSettings settings, Instant now) {
        if (guest.hasSession() || isOfLaterIncarnation(record)) {
            return Optional.empty();
        }
        if (record.phase() instanceof Phase.Migrating migrating
                && migrating.nodes().contains(self)) {
            return Optional.of(migrating(migrating, guest));
        }
        if (guest.state().filter(LEFT_BY_MIGRATION::contains).isPresent()) {
            return Optional.of(new Duty.Recover());
        }
        if (record.phase() instanceof Phase.Assigned assigned
                && assigned.owner().equals(self)) {
            // Another node that has had the VM since may have changed its disks. What that node has saved arrives
            // after the claim.
            return guest.state().equals(Optional.of(GuestState.SAVED)) && !isSavedMemoryCurrent(record, guest)
                    ? Optional.of(GuestCall.of(GuestCall.Kind.FORGET, Grounds.OTHER_OWNER))
                    : Optional.of(new Duty.Store(record.claimedBy(self, incarnation), "is accepted by " + self));
        } else if (record.phase() instanceof Phase.Placed placed
                && placed.owner().equals(self)) {
            return placedHere(record, placed, guest, settings, now);
        }
        return elsewhere(record, guest, now);
    }

    /**
     * Returns a duty to hand the VM's registration over to its new owner, or empty if it stays. Applies where one
     * host's registration keeps others from starting the VM. The hypervisors check what the new owner already has
     * registered.
     */
    public Optional<Duty> handOver(VmRecord record, LocalGuest guest) {
        boolean isGiven = record.phase() instanceof Phase.Assigned || record.phase() instanceof Phase.Placed;
        Optional<NodeId> owner = isGiven ? record.phase().node().filter(node -> !node.equals(self)) : Optional.empty();
        boolean isOff = guest.state().filter(GuestState.OFF::equals).isPresent();
        boolean isSaved = guest.state().filter(GuestState.SAVED::equals).isPresent();
        boolean isExpected = isSaved && isSavedMemoryCurrent(record, guest) && record.phase() instanceof Phase.Placed;
        boolean mayGo = !guest.hasSession() && (isOff || isExpected);
        return mayGo ? owner.map(GuestCall::handOver) : Optional.empty();
    }

    /** The record names a keeper only for what Drover has saved on request. */
    private boolean isSavedMemoryCurrent(VmRecord record, LocalGuest guest) {
        return record.savedState().isKeptBy(self) || guest.isLastHere();
    }

    /** Returns whether a later process of this node owns the VM. If so, this one is about to exit. */
    private boolean isOfLaterIncarnation(VmRecord record) {
        return record.phase() instanceof Phase.Placed placed
                && placed.owner().equals(self)
                && placed.incarnation() > incarnation;
    }

    private Optional<Duty> placedHere(
            VmRecord record, Phase.Placed placed, LocalGuest guest, ClusterSettings settings, Instant now) {
        if (placed.incarnation() < incarnation) {
            return Optional.of(new Duty.Store(
                    record.claimedBy(self, incarnation), "stays on " + self + ", whose agent has joined again"));
        }
        if (!isToRun(record)) {
            return stopping(record, guest, settings);
        }
        if (guest.state().isEmpty() || guest.state().get() == GuestState.OFF) {
            return starting(record, guest, settings, now);
        }
        return switch (guest.state().get()) {
            case SAVED ->
                mayBeOldCopy(record, guest, settings)
                        ? Optional.empty()
                        : Optional.of(GuestCall.of(GuestCall.Kind.RESTORE));
            case RUNNING -> record.storageMove().map(Duty.MoveStorage::new);
            // A paused guest was paused deliberately: report it, but leave it alone.
            case PAUSED, OFF, INCOMING, ARRIVED, DEPARTED -> Optional.empty();
        };
    }

    /** In safe mode, the records may have missed that a replicated VM failed over while its host was down. */
    private static boolean mayBeOldCopy(VmRecord record, LocalGuest guest, ClusterSettings settings) {
        return record.isStartedForHyperv()
                && guest.isLostWithHost()
                && !guest.startable()
                && settings.failover().mode() == FailoverPolicy.Mode.SAFE_MODE;
    }

    /** Returns whether the owner should keep the VM running. */
    static boolean isToRun(VmRecord record) {
        return record.desired() == DesiredState.RUNNING && record.stopRequest().isEmpty();
    }

    private Optional<Duty> stopping(VmRecord record, LocalGuest guest, ClusterSettings settings) {
        boolean off = guest.state().isEmpty() || guest.state().get() == GuestState.OFF;
        boolean parks = record.isParked() && record.desired() == DesiredState.RUNNING;
        if (parks && !off) {
            return guest.state().get() == GuestState.SAVED
                    ? Optional.empty()
                    : Optional.of(GuestCall.of(GuestCall.Kind.SAVE));
        }
        boolean isTurnedOffByOperator = record.desired() == DesiredState.OFF
                && record.stopRequest().filter(StopRequest::turnOff).isPresent();
        if (isTurnedOffByOperator && guest.state().equals(Optional.of(GuestState.SAVED))) {
            return Optional.of(GuestCall.of(GuestCall.Kind.DISCARD_SAVED_STATE, Grounds.STOP_REQUESTED));
        }
        if (off || guest.state().get() == GuestState.SAVED) {
            return Optional.of(new Duty.Store(off(record), "is off"));
        }
        boolean executes = guest.state().get() == GuestState.RUNNING;
        if (hasRegistrations && isToBeSaved(record)) {
            return Optional.of(GuestCall.of(GuestCall.Kind.SAVE));
        }
        boolean turnOff =
                record.stopRequest().filter(request -> request.turnOff()).isPresent() || !executes;
        // An operator's turn-off also makes the VM stay off.
        boolean isForStorage = record.desired() == DesiredState.RUNNING
                && record.stopRequest().filter(StopRequest::turnOff).isPresent();
        return Optional.of(GuestCall.stop(
                turnOff ? Duration.ZERO : TimeOrder.shorter(ShutdownWait.FIRST_CALL, settings.shutdownTimeout()),
                isForStorage ? Grounds.STORAGE_LOST : Grounds.STOP_REQUESTED));
    }

    /** Returns whether the guest is to be asked to shut down. */
    static boolean isToBeShutDown(VmRecord record) {
        return !isToRun(record)
                && !isToBeSaved(record)
                && record.stopRequest().filter(StopRequest::turnOff).isEmpty();
    }

    /** Returns whether the owner is asked to save the VM. A VM that should be off is shut down instead. */
    static boolean isToBeSaved(VmRecord record) {
        return record.desired() == DesiredState.RUNNING
                && record.stopRequest()
                        .filter(request ->
                                request.way() == StopRequest.Way.SAVE || request.way() == StopRequest.Way.PARK)
                        .isPresent();
    }

    /** Returns the stopped record. A VM marked failed because it would not stop loses that mark once off. */
    private VmRecord off(VmRecord record) {
        VmRecord stopped = record.stopped(self);
        return record.failed() && record.desired() == DesiredState.OFF ? stopped.withFailed(false) : stopped;
    }

    private Optional<Duty> starting(VmRecord record, LocalGuest guest, ClusterSettings settings, Instant now) {
        if (guest.notBefore().filter(now::isBefore).isPresent()) {
            return Optional.empty();
        }
        if (guest.startable()) {
            return Optional.of(GuestCall.of(GuestCall.Kind.START));
        }
        if (guest.isShutDown() && !record.spec().restartAfterShutdown()) {
            VmRecord off = record.withDesired(DesiredState.OFF).stopped(self);
            return Optional.of(new Duty.Store(
                    hasRegistrations ? off.withOutsideAct(OutsideAct.Kind.SHUT_DOWN, self, clock.recorded(now)) : off,
                    "was shut down from inside the guest or on its host, and stays off"));
        }
        boolean startsWithHost = guest.isLostWithHost() && record.startsWhileSuspended(settings.failover());
        if (!clock.isFailoverEnabled(settings, now) && !startsWithHost) {
            // The operator who disarmed the cluster may have turned the guest off manually.
            return Optional.empty();
        }
        if (guest.isLostWithHost()) {
            return Optional.of(lostWithHost(record, now));
        }
        String why = "was found not running" + (guest.ending().isEmpty() ? "" : ": " + guest.ending());
        return Optional.of(failed(record, EventKind.VM_CRASHED, why, settings, now));
    }

    /** Records a failure using the default settings. */
    public Duty.Store failed(VmRecord record, String why, Instant now) {
        return failed(record, why, ClusterSettings.UNSTORED, now);
    }

    /**
     * Records a failure. The VM is restarted here, or released after too many failures in this placement. The
     * coordinator then decides what happens, and may assign it to another node.
     */
    public Duty.Store failed(VmRecord record, String why, ClusterSettings settings, Instant now) {
        return failed(record, EventKind.VM, why, settings, now);
    }

    private Duty.Store failed(VmRecord record, EventKind event, String why, ClusterSettings settings, Instant now) {
        VmRecord counted = record.withFailure(new VmFailure(clock.recorded(now), self, why, record.generation()));
        // A record keeps only this many failures, so a higher limit would never be reached.
        int most = Math.min(record.spec().maxRestarts(), VmRecord.FAILURES_KEPT - 1);
        long failures = ofThisStay(counted, settings.failover().restartWindow(), clock.recorded(now));
        if (failures > most) {
            return new Duty.Store(
                    counted.stopped(self),
                    EventKind.VM_GIVEN_BACK,
                    "is given back: " + why + "; failed " + Summaries.times(failures) + " on " + self);
        }
        return new Duty.Store(counted, event, why);
    }

    /** Gives the VM back because its storage or this host has kept it from starting. No limit counts that. */
    Duty.Store heldUp(VmRecord record, String why, Instant now) {
        return new Duty.Store(
                record.withFailure(new VmFailure(clock.recorded(now), self, why, record.generation(), true))
                        .stopped(self),
                EventKind.VM_GIVEN_BACK,
                "is given back by " + self + ", so that another host may try: " + why);
    }

    /** Records that the guest has gone with its host's last boot. It starts again here, and no limit counts that. */
    private Duty.Store lostWithHost(VmRecord record, Instant now) {
        String why = "was found not running: its host has booted";
        return new Duty.Store(
                record.withFailure(new VmFailure(clock.recorded(now), self, why, record.generation(), true)),
                EventKind.VM_CRASHED,
                why);
    }

    private static long ofThisStay(VmRecord record, Duration window, Instant now) {
        return record.failures().stream()
                .filter(failure -> !failure.isHeldUp() && failure.generation() == record.generation())
                .filter(failure -> Duration.between(failure.at(), now).compareTo(window) < 0)
                .count();
    }

    private Duty migrating(Phase.Migrating migrating, LocalGuest guest) {
        LocalGuest.Attempt attempt = new LocalGuest.Attempt(migrating.operation(), migrating.attempt());
        boolean fresh = !guest.seen().equals(Optional.of(attempt));
        boolean sends = migrating.source().equals(self)
                && migrating.sourceIncarnation() == incarnation
                && guest.state().equals(Optional.of(GuestState.RUNNING));
        return fresh && sends ? new Duty.Send(migrating) : new Duty.Recover();
    }

    /**
     * Returns whether a guest running here, although its record says stopped, results from a call that took effect
     * late. That is assumed if the VM should be off and another node had it after this one, or if a start here failed
     * recently. Otherwise an operator may have started it manually.
     */
    private boolean isLeftOver(VmRecord record, LocalGuest guest, Instant now) {
        boolean mayComeLate = guest.lateStartUntil().filter(now::isBefore).isPresent();
        return record.phase() instanceof Phase.Stopped stopped
                && stopped.lastOwner()
                        .filter(last -> mayComeLate || (record.desired() == DesiredState.OFF && !last.equals(self)))
                        .isPresent();
    }

    private Optional<Duty> elsewhere(VmRecord record, LocalGuest guest, Instant now) {
        if (guest.state().isEmpty()) {
            return Optional.empty();
        }
        boolean others = record.phase() instanceof Phase.Placed || record.phase() instanceof Phase.Migrating;
        if (isLeftOver(record, guest, now) && guest.state().get() == GuestState.RUNNING) {
            return Optional.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.STOP_REQUESTED));
        }
        if (isBack(record) && guest.state().get() == GuestState.RUNNING) {
            return Optional.of(new Duty.Store(record.foundOn(self, incarnation), "runs here again, as desired"));
        }
        return switch (guest.state().get()) {
            case RUNNING, PAUSED ->
                others
                        ? Optional.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER))
                        : Optional.empty();
            // Once the VM has run elsewhere, its saved memory no longer matches its disks. Until then it may be needed.
            case SAVED ->
                (others || wasElsewhere(record)) && !record.savedState().isKeptBy(self)
                        ? Optional.of(GuestCall.of(GuestCall.Kind.FORGET, Grounds.OTHER_OWNER))
                        : Optional.empty();
            case OFF, INCOMING, ARRIVED, DEPARTED -> Optional.empty();
        };
    }

    /**
     * Returns whether the VM has no owner, should run, and was last here. If it is running here anyway, either an
     * earlier process's hung start has completed or an operator started it. No other node starts it while it runs.
     */
    private boolean isBack(VmRecord record) {
        return record.phase() instanceof Phase.Stopped stopped
                && stopped.lastOwner().equals(Optional.of(self))
                && record.desired() == DesiredState.RUNNING
                && record.stopRequest().isEmpty()
                && !record.failed();
    }

    /** Returns whether the VM is off and its last owner was another node. */
    private boolean wasElsewhere(VmRecord record) {
        return record.phase() instanceof Phase.Stopped stopped
                && stopped.lastOwner().filter(last -> !last.equals(self)).isPresent();
    }
}
