package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.report.CopyReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostAbilities;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What a {@link NodeCore} knows of its node, for reports and migrations. Asking changes nothing. Not thread-safe. */
public final class NodeFacts {
    private final CoreState core;
    private final ClusteredGuests clustered;
    private final VmReconciler reconciler;
    private final Surveys surveys;
    private final HeldGuests held;

    NodeFacts(CoreState core, ClusteredGuests clustered, VmReconciler reconciler, Surveys surveys, HeldGuests held) {
        this.core = core;
        this.clustered = clustered;
        this.reconciler = reconciler;
        this.surveys = surveys;
        this.held = held;
    }

    /** Returns why the node cannot receive a guest now, or empty if it can. */
    public Optional<String> notReceiving() {
        if (!core.isFollowing()) {
            return Optional.of("it has not yet read which VMs it owns");
        }
        return core.lease.isLeaving() ? Optional.of("it is about to rejoin") : Optional.empty();
    }

    /** Returns whether the hypervisor has been polled. Until then, {@link #guests} is meaningless. */
    public boolean hasPolled() {
        return core.lastPoll() != 0;
    }

    /** Returns why the hypervisor has never listed its guests; empty if it has, or has not failed to. */
    public Optional<String> whyNotPolled() {
        return hasPolled() || core.pollFailure().isEmpty() ? Optional.empty() : Optional.of(core.pollFailure());
    }

    /** Returns whether a {@link NodeEvent.AgentStops} has yet to take guests out of the lease. */
    public boolean isStandingDown() {
        return clustered.isStandingDown();
    }

    /** Returns whether this host lists the guest as clustered, which makes it subject to the lease. */
    public boolean isListed(VmId vm) {
        return core.find(vm).filter(clustered::isOfOthers).isEmpty();
    }

    /** Returns whether a guest runs, as far as this core knows. */
    public boolean isRunning(VmId vm) {
        return core.find(vm).filter(found -> found.is(GuestState.RUNNING)).isPresent();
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
                && (core.now().isBefore(vm.unansweredStartUntil())
                        || (!vm.hasRun() && core.now().isBefore(core.inheritedStartsUntil())));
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
                    : vm.memory().lateStartUntil().filter(core.now()::isBefore);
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

    /** Returns whether a replica is taking the VM's place. Whatever a person still runs on this host is a copy then. */
    public boolean isGivenUp(VmId vm) {
        return record(vm)
                .map(SeenVm::record)
                .filter(record -> record.phase() instanceof Phase.Stopped)
                .flatMap(record -> record.replica().planned())
                .filter(planned -> planned.keepsVmOff() && planned.source().equals(core.self))
                .isPresent();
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
                .forEach(vm -> retired.put(vm.id, vm.retirementAlarm.problem(core.now())));
        Map<VmId, CopyReport> reports = new HashMap<>();
        core.vms.values().forEach(vm -> vm.identity.copyReport().ifPresent(copy -> reports.put(vm.id, copy)));
        return surveys.abilities()
                .withCopies(Set.copyOf(copies))
                .withCopyReports(reports)
                .withRetired(retired);
    }

    /** Returns the identifiers of the clustered VMs of which this host has a replica or another copy. */
    public Set<String> identifiersOfCopies() {
        Set<String> identifiers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (TrackedVm vm : core.vms.values()) {
            if (vm.identity.hasCopy() && vm.record() != null) {
                identifiers.add(vm.seenRecord().record().spec().hypervisorId());
            }
        }
        return identifiers;
    }

    /** Returns the VMs that have no guest here, because they wait for their files or their dependencies. */
    public List<VmId> awaiting() {
        return names(vm -> vm.guest() == null && vm.waitsFor().isWaiting());
    }

    /** Returns whether a guest is known to have no record, and is no remnant of a migration. */
    public boolean isOutsideCluster(VmId vm) {
        return core.find(vm)
                .filter(tracked -> tracked.known.isAbsent() && !tracked.is(GuestState.DEPARTED))
                .isPresent();
    }

    /** Returns the new guests that run, and that {@code placement.addNewVms} asks to add to the cluster. */
    public List<VmId> toBeAdded() {
        return core.settings().placement().addNewVms()
                ? names(vm -> vm.isNewcomer()
                        && !vm.mayBeRole(core.hasRegistrations)
                        && vm.known.isAbsent()
                        && vm.is(GuestState.RUNNING))
                : List.of();
    }

    /** Returns whether this host has just saved a VM that another host is to restore. */
    public boolean hasMemoryToHandOver(VmId vm) {
        return core.find(vm)
                .filter(tracked -> core.hasRegistrations
                        && tracked.is(GuestState.SAVED)
                        && tracked.handOver.isExpected(core.now()))
                .map(TrackedVm::record)
                .map(SeenVm::record)
                .filter(record -> record.desired() == DesiredState.RUNNING && !record.isParked())
                .isPresent();
    }

    /** Returns what has to end before a VM can be started or moved. */
    public GuestWait waitsFor(VmId vm) {
        return core.find(vm).map(TrackedVm::waitsFor).orElse(GuestWait.NONE);
    }

    /** Returns whether this node has started a VM whose {@code readyAfter} or {@code readyWhen} is still to come. */
    public boolean isWarmingUp(VmId vm) {
        return core.find(vm)
                .filter(found -> found.is(GuestState.RUNNING))
                .filter(found -> found.warmUp.isUnderWay(core.now()))
                .isPresent();
    }

    /** Returns the ports whose opening calls for a {@link NodeEvent.Ready}. */
    public Map<VmId, ReadySign> awaitedPorts() {
        Map<VmId, ReadySign> ports = new TreeMap<>();
        core.vms.values().stream()
                .filter(vm -> vm.warmUp.awaitsSign(core.now()) && vm.record() != null && vm.is(GuestState.RUNNING))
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
        return core.find(vm).map(TrackedVm::record);
    }

    /** Says what the rules waited for when they were last asked about a VM, for diagnosis. */
    public List<String> waits(VmId vm) {
        return core.find(vm).stream()
                .flatMap(found -> found.waits().stream())
                .map(wait -> wait.reason().label())
                .toList();
    }

    /** Returns the VM's current problem on this node, or an empty string. */
    public String trouble(VmId vm) {
        return core.find(vm).map(found -> found.ownership().trouble()).orElse("");
    }

    /** Returns whether Drover has paused a guest, and resumes it unasked. */
    public boolean isHeld(VmId vm) {
        return core.find(vm).filter(held::isHeldHere).isPresent();
    }

    /** Returns the cluster settings as last read. */
    public ClusterSettings settings() {
        return core.settings();
    }
}
