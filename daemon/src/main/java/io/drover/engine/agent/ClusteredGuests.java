package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.ProtectedGuests.Entry;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Keeps the host's list of {@link ProtectedGuests}, by which the watchdog process and an agent without records tell them from
 * the host's other guests.
 *
 * <p>A guest is listed before its record is first acted on, and therefore before it is started or received here. A
 * guest that is already running when added to the cluster is listed before it has a record. A guest is removed when a
 * lookup finds no record, or one that {@linkplain VmSpec#isUnleased does not rely on the lease}.
 *
 * <p>A disarmed cluster fails nothing over. An agent that stops in one therefore <em>stands down</em>: it writes that its
 * VMs do not rely on the lease and unlists them, so that they run however long it is away. The next agent undoes that.
 */
final class ClusteredGuests {

    /**
     * How long a guest stays listed while its record is expected. No coordinator takes this long to write a decision.
     */
    private static final Duration EXPECTED = Duration.ofMinutes(1);

    private final CoreState core;
    private final Map<VmId, Instant> expected = new HashMap<>();
    private ProtectedGuests listed = ProtectedGuests.NONE;
    private boolean standsDown;

    ClusteredGuests(CoreState core) {
        this.core = core;
    }

    /** Goes on from the list that the host has. */
    void start(ProtectedGuests kept) {
        listed = kept;
    }

    /** Returns whether a guest is known to be one that the lease does not cover. */
    boolean isOfOthers(TrackedVm vm) {
        return vm.known.isAbsent() || !listed.contains(vm.id);
    }

    /** Returns whether a guest is only a namesake of a listed VM, as far as that can be told without its record. */
    boolean isNamesake(GuestStatus guest) {
        return listed.contains(guest.vm()) && listed.vmOf(guest).isEmpty();
    }

    /** Returns whether the record says that the lease does not cover the guest, and is not meant to. */
    private boolean isExempt(TrackedVm vm) {
        return vm.record() != null && isExempt(vm.record().record().spec());
    }

    private boolean isExempt(VmSpec spec) {
        return spec.isUnleased() && !isToBeCovered(spec);
    }

    private boolean isToBeCovered(VmSpec spec) {
        return spec.isProtected() && !standsDown;
    }

    void agentStops() {
        standsDown = !core.isFailoverEnabled();
        core.allChanged();
    }

    /** Returns whether the agent stands down, and the lease still covers one of its VMs. */
    boolean isStandingDown() {
        return standsDown && core.vms.values().stream().anyMatch(vm -> vm.known.isAssigned() && listed.contains(vm.id));
    }

    /**
     * Lists a guest if its record relies on that. One that is yet to be protected, or that somebody has moved here, is
     * listed only while the lease is held: it would be paused at once otherwise, and nobody relies on it so far.
     */
    void follow(TrackedVm vm) {
        VmRecord record = vm.seenRecord().record();
        boolean isNamed = record.phase().nodes().contains(core.self);
        boolean isVisitor = core.hasRegistrations && !isNamed && (vm.guest() == null || vm.presence.hasArrived());
        boolean isReliedOn = !record.spec().isUnleased() && !isVisitor;
        boolean isWanted = isToBeCovered(record.spec()) && core.lease.isHeld() && (isNamed || vm.guest() != null);
        if ((isReliedOn || isWanted) && !isOneOfSeveral(vm, record)) {
            list(vm, Entry.of(record.spec()));
        }
    }

    /** Returns whether several guests here fit a record that has never had the VM here, so that any is a guess. */
    private boolean isOneOfSeveral(TrackedVm vm, VmRecord record) {
        return vm.identity.isAmbiguous()
                && !listed.contains(vm.id)
                && !record.phase().nodes().contains(core.self);
    }

    /**
     * Returns the rule that brings the list and the record in line with the VM's protection level.
     *
     * @param isHeld whether a guest was stopped for the lease, and has to run again first
     */
    VmRule rule(BiPredicate<TrackedVm, SeenVm> isHeld) {
        return new VmRule() {
            @Override
            public void observe(TrackedVm vm, SeenVm seen) {
                if (isOneOfSeveral(vm, seen.record())) {
                    vm.ownership()
                            .ranInto("several VMs have this name; remove it from the cluster, and add it by its"
                                    + " identifier");
                }
            }

            @Override
            public Answer decide(TrackedVm vm, SeenVm seen) {
                return isOneOfSeveral(vm, seen.record())
                        ? Answer.waitFor(Wait.Reason.IDENTITY)
                        : Answer.of(update(vm, seen, isHeld.test(vm, seen)));
            }
        };
    }

    private Optional<Duty> update(TrackedVm vm, SeenVm seen, boolean isHeld) {
        VmRecord record = seen.record();
        if (!core.lease.mayBegin() || !core.lease.isFresh(vm.known.request()) || vm.hasSession()) {
            return Optional.empty();
        }
        if (record.spec().isUnleased() && isToBeCovered(record.spec()) && core.isPlacedHere(seen)) {
            return Optional.of(
                    new Duty.Store(record.withSpec(record.spec().withUnleased(false)), "is highly available"));
        }
        if (standsDown && !record.spec().isUnleased() && core.isPlacedHere(seen)) {
            return Optional.of(new Duty.Store(
                    record.withSpec(record.spec().withUnleased(true).withLeaseSuspended(true)),
                    "keeps running, but cannot fail over until the agent of " + core.self + " is back"));
        }
        // If somebody moved it back while this host is cut off, it would be paused for nothing.
        boolean isGone = core.hasRegistrations
                && vm.guest() == null
                && (vm.presence.isGone() || vm.identity.copyReport().isPresent())
                && !record.phase().nodes().contains(core.self);
        boolean isListed = listed.contains(vm.id);
        return isListed && !isHeld && (isExempt(vm) || isGone) ? Optional.of(new Duty.Unlist()) : Optional.empty();
    }

    /** Lists a guest. If the entry has no identifier, that of the guest counts, or else the one listed before. */
    void list(TrackedVm vm, Entry entry) {
        GuestStatus guest = vm.guest();
        Optional<Entry> before = listed.entry(vm.id);
        Entry next = entry.orKnownAs(guest == null || vm.identity.isAmbiguous() ? "" : guest.hypervisorId())
                .orKnownAs(before.map(Entry::identifier).orElse(""));
        if (!before.equals(Optional.of(next))) {
            keep(listed.with(vm.id, next));
        }
    }

    /** Lists a guest that is about to get a record. One that is paused gets none, and must not be saved for the lease. */
    void expect(TrackedVm vm) {
        if (vm.is(GuestState.PAUSED) && vm.known.isAbsent()) {
            return;
        }
        expected.put(vm.id, core.in(EXPECTED));
        vm.known.expected();
        list(vm, listed.entry(vm.id).orElse(Entry.BY_NAME));
    }

    /** Returns whether the guest is about to get a record, so that a missing record means nothing. */
    boolean isExpected(VmId vm) {
        return core.now().isBefore(expected.getOrDefault(vm, Instant.MIN));
    }

    /** Returns whether the guest will stay expected long enough for its record to be written safely. */
    boolean isExpectedForLong(VmId vm) {
        Instant until = expected.get(vm);
        return until != null && core.now().plus(EXPECTED.dividedBy(2)).isBefore(until);
    }

    /** Unlists a guest whose record was not found, unless one is expected. */
    void hasNoRecord(TrackedVm vm) {
        // A VM may have been removed while this host was away.
        boolean isUnread = vm.known.isUnknown();
        vm.known.notFound();
        if (isExpected(vm.id)) {
            vm.known.expected();
        } else {
            vm.foundUnmanaged(isUnread && listed.contains(vm.id));
            vm.suspension.unmanaged(vm.is(GuestState.PAUSED));
            unlist(vm.id);
        }
    }

    void unlist(VmId vm) {
        expected.remove(vm);
        if (listed.contains(vm)) {
            keep(listed.without(vm));
        }
    }

    private void keep(ProtectedGuests next) {
        listed = next;
        core.decide(new NodeDecision.KeepProtected(next));
    }
}
