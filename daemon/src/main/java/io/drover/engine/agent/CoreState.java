package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** State shared by the parts of a {@link NodeCore}, including the current event's time and decisions. */
final class CoreState {
    final NodeId self;
    final long incarnation;
    final boolean isAtomic;
    final boolean hasRegistrations;
    final Optional<LocalFolder> localFolder;
    final LeaseHold lease = new LeaseHold();
    final SortedMap<VmId, TrackedVm> vms = new TreeMap<>();
    /** Why the last failed poll has failed. */
    private String pollFailure = "";

    /** Until when a start that an earlier incarnation of this boot has asked for may take effect. */
    private Instant inheritedStartsUntil = Instant.MIN;

    private ClusterSettings settings = ClusterSettings.UNSTORED;
    private Instant now = Instant.MIN;
    private RecordClock clock = RecordClock.SAME;
    private Duties duties;

    /** See {@link NodeEvent.ReturnedLate}. */
    private boolean hasReturnedLate;

    /** The last id before the latest late return; -1 if there was none. */
    private long returnedLateAt = -1;

    private boolean isHostLeaving;

    /** See {@link NodeEvent.Started}. */
    private boolean isFirstOfBoot;

    /** When the host has booted; {@link Instant#MIN} if its hypervisor does not say. */
    private Instant bootedAt = Instant.MIN;

    /** Whether the assignments have been read. */
    private boolean isFollowing;

    /** Whether the settings have been read. Until then, {@link #settings} holds the defaults. */
    private boolean hasSettings;

    /** Until this time, calls by an earlier process whose state this node has lost may still take effect. */
    private Instant forgottenCallsUntil = Instant.MIN;
    /** Until this time, a guest that looks off or saved may still be starting at the request of an earlier process. */
    private Instant offIsSureFrom = Instant.MIN;
    /** Id of the last answered poll; 0 if none. */
    private long lastPoll;

    private final Set<TrackedVm> changed = new LinkedHashSet<>();
    private List<NodeDecision> decisions = new ArrayList<>();
    private long lastId;

    CoreState(
            NodeId self,
            long incarnation,
            boolean isAtomic,
            boolean hasRegistrations,
            Optional<LocalFolder> localFolder) {
        this.self = self;
        this.incarnation = incarnation;
        this.isAtomic = isAtomic;
        this.hasRegistrations = hasRegistrations;
        this.localFolder = localFolder;
        this.duties = new Duties(self, incarnation, hasRegistrations);
    }

    void clockIsAhead(Duration ahead) {
        clock = clock.corrected(ahead, now);
        duties = new Duties(self, incarnation, hasRegistrations, clock);
        allChanged();
    }

    /** Returns the present time as a record has it. */
    Instant recordTime() {
        return clock.recorded(now);
    }

    boolean isFailoverEnabled() {
        return clock.isFailoverEnabled(settings, now);
    }

    long nextId() {
        return ++lastId;
    }

    long lastId() {
        return lastId;
    }

    void decide(NodeDecision decision) {
        decisions.add(decision);
    }

    /** Sets the hold mark: paused guests now count as paused by the lease, not by an operator. */
    void markHold() {
        if (!lease.isMarked()) {
            lease.mark(true, lastId);
            decide(new NodeDecision.SetHoldMark(true));
        }
    }

    /** Records, just before Drover pauses guests, which ones an operator has already paused. */
    void noteThosePausedByPersons() {
        if (lease.isMarked()) {
            return;
        }
        for (TrackedVm vm : vms.values()) {
            vm.suspension.beforeMark(vm.is(GuestState.PAUSED)
                    && vm.guest() != null
                    && !vm.guest().isSending()
                    && !vm.is(Vitals.STALLED)
                    && !vm.hasSession()
                    && vm.pending.call() == null);
        }
    }

    /** Sets the mark until the session ends, so that the guest is resumed even if the session is cut short. */
    void heldByMigration(TrackedVm vm) {
        noteThosePausedByPersons();
        vm.suspension.rollbackBegan();
        markHold();
    }

    /** A migration has left the guest paused. The mark outlives this process, so the next agent resumes it too. */
    void pausedByMigration(TrackedVm vm) {
        noteThosePausedByPersons();
        vm.suspension.pausedByMigration();
        markHold();
    }

    void tell(Severity severity, EventKind kind, VmId vm, String text) {
        tell(Reason.of(severity, kind, vm, text));
    }

    void tell(Reason reason) {
        decide(new NodeDecision.Tell(reason));
    }

    /** Returns and clears the decisions made since the last call. */
    List<NodeDecision> take() {
        if (decisions.isEmpty()) {
            return List.of();
        }
        List<NodeDecision> taken = decisions;
        decisions = new ArrayList<>();
        return taken;
    }

    @Nullable
    TrackedVm known(VmId vm) {
        return vms.get(vm);
    }

    TrackedVm tracked(VmId vm) {
        return vms.computeIfAbsent(vm, TrackedVm::new);
    }

    /** Queues a VM to be evaluated again. */
    void changed(TrackedVm vm) {
        changed.add(vm);
    }

    void allChanged() {
        vms.values().forEach(this::changed);
    }

    @Nullable
    TrackedVm nextChanged() {
        if (changed.isEmpty()) {
            return null;
        }
        TrackedVm next = changed.iterator().next();
        changed.remove(next);
        return next;
    }

    /** Marks all earlier observations of the guest as stale. */
    void touch(TrackedVm vm) {
        vm.pollFreshness.outdate(lastId);
    }

    /** Returns whether the guest has not been observed since it was last touched. */
    boolean isBlind(TrackedVm vm) {
        return !vm.pollFreshness.trustsPoll(lastPoll);
    }

    /** Returns whether the record places the VM on this incarnation. */
    boolean isPlacedHere(SeenVm seen) {
        return seen.record().phase() instanceof Phase.Placed placed
                && placed.owner().equals(self)
                && placed.incarnation() == incarnation;
    }

    /** Returns whether a write would let any node start a VM whose guest may still be starting here. */
    boolean releasesTooEarly(TrackedVm vm, Duty.Store store) {
        return store.next().phase() instanceof Phase.Stopped
                && (vm.isOff() || vm.is(GuestState.SAVED))
                && now.isBefore(offIsSureFrom);
    }

    /** Returns whether a write makes this incarnation the VM's new owner. */
    boolean isClaim(SeenVm seen, VmRecord next) {
        return next.phase() instanceof Phase.Placed && !isPlacedHere(seen);
    }

    Instant in(Duration time) {
        return now.plus(time);
    }

    ShutdownWait.Host forShutdown() {
        return new ShutdownWait.Host(settings, isHostLeaving, hasRegistrations, now);
    }

    /** Returns whether the record gives the VM to another node, or to none yet. */
    boolean isElsewhere(SeenVm seen) {
        Phase phase = seen.record().phase();
        return !phase.nodes().contains(self) || phase instanceof Phase.Assigned;
    }

    Optional<TrackedVm> find(VmId vm) {
        return Optional.ofNullable(vms.get(vm));
    }

    void eventArrivedAt(Instant time) {
        now = time;
    }

    void pollFailed(String why) {
        pollFailure = why;
    }

    void pollAnswered(long id) {
        lastPoll = id;
    }

    void assignmentsRead() {
        isFollowing = true;
    }

    void lateReturnReported(boolean isLate) {
        hasReturnedLate = isLate;
        if (isLate) {
            returnedLateAt = lastId;
        }
        allChanged();
    }

    void hostLeavingReported(boolean isLeaving) {
        isHostLeaving = isLeaving;
        allChanged();
    }

    void hostBooted(Instant at) {
        bootedAt = at;
    }

    void settingsRead(ClusterSettings read) {
        settings = read;
        hasSettings = true;
        allChanged();
    }

    /** Notes how long the calls of an earlier agent on this host may still take effect. The lease must be started first. */
    void agentStarted(NodeEvent.Started started) {
        isFirstOfBoot = started.isFirstOfBoot();
        boolean hasUnknownPredecessor = incarnation > 1 && lease.remembersNothing();
        forgottenCallsUntil = hasUnknownPredecessor ? in(Timeouts.RESPONSE) : now;
        offIsSureFrom = started.inherited().isPresent() ? in(Timeouts.START) : now;
        inheritedStartsUntil = started.inherited().isPresent() ? in(Timeouts.LATE_EFFECT) : now;
    }

    String pollFailure() {
        return pollFailure;
    }

    Instant inheritedStartsUntil() {
        return inheritedStartsUntil;
    }

    ClusterSettings settings() {
        return settings;
    }

    Instant now() {
        return now;
    }

    RecordClock clock() {
        return clock;
    }

    Duties duties() {
        return duties;
    }

    boolean hasReturnedLate() {
        return hasReturnedLate;
    }

    long returnedLateAt() {
        return returnedLateAt;
    }

    boolean isHostLeaving() {
        return isHostLeaving;
    }

    boolean isFirstOfBoot() {
        return isFirstOfBoot;
    }

    Instant bootedAt() {
        return bootedAt;
    }

    boolean isFollowing() {
        return isFollowing;
    }

    boolean hasSettings() {
        return hasSettings;
    }

    Instant forgottenCallsUntil() {
        return forgottenCallsUntil;
    }

    Instant offIsSureFrom() {
        return offIsSureFrom;
    }

    long lastPoll() {
        return lastPoll;
    }
}
