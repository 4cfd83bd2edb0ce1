package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks on local disk which of this host's guests are clustered. A host may also have unmanaged guests. The guard, and
 * an agent with neither lease nor records, must pause the clustered guests and leave the others alone.
 *
 * <p>A guest is listed before its record is first acted on, and therefore before it is started or received here. A
 * guest that is already running when added to the cluster is listed before it has a record. A guest is removed when a
 * lookup finds no record, or one that {@linkplain VmSpec#isUnleased does not rely on the lease}. A lost list is never
 * guessed at: without one, every guest counts as clustered.
 */
final class ClusteredGuests {

    /**
     * How long a guest stays listed while its record is expected. No coordinator takes this long to write a decision.
     */
    private static final Duration EXPECTED = Duration.ofMinutes(1);

    private final CoreState core;
    private final Map<VmId, Instant> expected = new HashMap<>();
    private @Nullable TreeSet<VmId> listed;

    ClusteredGuests(CoreState core) {
        this.core = core;
    }

    /**
     * Loads the list saved on disk.
     *
     * @param kept empty if the list was lost
     */
    void start(Optional<SortedSet<VmId>> kept) {
        kept.ifPresent(list -> listed = new TreeSet<>(list));
    }

    /** Returns whether a guest is known to be one that the lease does not cover. */
    boolean isOfOthers(TrackedVm vm) {
        return vm.known.isAbsent() || (listed == null ? isExempt(vm) : !listed.contains(vm.id));
    }

    /** Returns whether the record says that the lease does not cover the guest, and is not meant to. */
    private static boolean isExempt(TrackedVm vm) {
        return vm.record() != null && isExempt(vm.record().record().spec());
    }

    private static boolean isExempt(VmSpec spec) {
        return spec.isUnleased() && !spec.isProtected();
    }

    /**
     * Lists a guest if its record relies on that. One that is yet to be protected, or that somebody has moved here, is
     * listed only while the lease is held: it would be paused at once otherwise, and nobody relies on it so far.
     */
    void follow(TrackedVm vm) {
        VmRecord record = vm.seenRecord().record();
        boolean isNamed = record.phase().nodes().contains(core.self);
        boolean isVisitor = core.followsOthers() && !isNamed && (vm.guest() == null || vm.presence.hasArrived());
        boolean isReliedOn = !record.spec().isUnleased() && !isVisitor;
        boolean isWanted = record.spec().isProtected() && core.lease.isHeld() && (isNamed || vm.guest() != null);
        if (isReliedOn || isWanted) {
            found(vm.id);
        }
    }

    /**
     * Returns the duty that brings the list and the record in line with the VM's degree of care.
     *
     * @param isHeld whether the guest is paused for the lease, and has to be resumed first
     */
    Optional<Duty> duty(TrackedVm vm, SeenVm seen, boolean isHeld) {
        VmRecord record = seen.record();
        if (!core.lease.mayBegin() || !core.lease.isFresh(vm.known.request()) || vm.session.isOpen()) {
            return Optional.empty();
        }
        if (record.spec().isUnleased() && record.spec().isProtected() && core.isPlacedHere(seen)) {
            return Optional.of(new Duty.Store(record.withSpec(record.spec().withUnleased(false)), "is protected"));
        }
        // If somebody moved it back while this host is cut off, it would be paused for nothing.
        boolean isGone = core.followsOthers()
                && vm.presence.isGone()
                && !record.phase().nodes().contains(core.self);
        boolean isListed = listed != null && listed.contains(vm.id);
        return isListed && !isHeld && (isExempt(vm) || isGone) ? Optional.of(new Duty.Unlist()) : Optional.empty();
    }

    /** Lists a guest. */
    void found(VmId vm) {
        if (listed != null && listed.add(vm)) {
            keep(listed);
        }
    }

    /** Lists a guest that is about to get a record. */
    void expect(TrackedVm vm) {
        expected.put(vm.id, core.in(EXPECTED));
        vm.known.expected();
        found(vm.id);
    }

    /** Returns whether the guest is about to get a record, so that a missing record means nothing. */
    boolean isExpected(VmId vm) {
        return core.now.isBefore(expected.getOrDefault(vm, Instant.MIN));
    }

    /** Returns whether the guest will stay expected long enough for its record to be written safely. */
    boolean isExpectedForLong(VmId vm) {
        Instant until = expected.get(vm);
        return until != null && core.now.plus(EXPECTED.dividedBy(2)).isBefore(until);
    }

    void unlist(VmId vm) {
        expected.remove(vm);
        if (listed != null && listed.remove(vm)) {
            keep(listed);
        }
    }

    /** Rebuilds a missing list once every guest is known to be either clustered or unmanaged. */
    void listIfKnown() {
        if (listed != null || !core.isFollowing || core.lastLook == 0) {
            return;
        }
        TreeSet<VmId> found = new TreeSet<>();
        for (TrackedVm vm : core.vms.values()) {
            if (vm.known.isUnknown()) {
                return;
            }
            if (vm.record() != null && !isExempt(vm)) {
                found.add(vm.id);
            }
        }
        listed = found;
        keep(found);
    }

    private void keep(SortedSet<VmId> list) {
        core.decide(new NodeDecision.KeepClustered(new TreeSet<>(list)));
    }
}
