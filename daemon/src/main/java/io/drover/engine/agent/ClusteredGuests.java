package io.drover.engine.agent;

import io.drover.model.VmId;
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
 * lookup finds no record. A lost list is never guessed at: without one, every guest counts as clustered.
 */
final class ClusteredGuests {
    private static final long FIRST_INCARNATION = 1;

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
     * @param kept empty if the list was lost, or if this node is joining for the first time and so has no clustered
     *     guests
     */
    void start(Optional<SortedSet<VmId>> kept) {
        kept.ifPresent(list -> listed = new TreeSet<>(list));
        if (kept.isEmpty() && core.incarnation == FIRST_INCARNATION) {
            listed = new TreeSet<>();
            keep(listed);
        }
    }

    /** Returns whether a guest is known to be unmanaged, or to be one that no other node could be given. */
    boolean isOfOthers(TrackedVm vm) {
        return vm.isUnmanaged || (vm.record == null && listed != null && !listed.contains(vm.id));
    }

    /** Lists a guest whose record was read or written, or that is about to be received or sent. */
    void found(VmId vm) {
        if (listed != null && listed.add(vm)) {
            keep(listed);
        }
    }

    /** Lists a guest that is about to get a record. */
    void expect(TrackedVm vm) {
        expected.put(vm.id, core.in(EXPECTED));
        vm.isUnmanaged = false;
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

    /** Removes a guest that has no record. */
    void absent(VmId vm) {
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
            if (vm.record != null) {
                found.add(vm.id);
            } else if (!vm.isUnmanaged) {
                return;
            }
        }
        listed = found;
        keep(found);
    }

    private void keep(SortedSet<VmId> list) {
        core.decide(new NodeDecision.KeepClustered(new TreeSet<>(list)));
    }
}
