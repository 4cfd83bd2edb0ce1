package io.drover.engine.agent;

import io.drover.model.FailoverPolicy;
import io.drover.model.GuestState;
import io.drover.model.Phase;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets only so many of the VMs start at a time that the coordinator has given to this host, the most important first. Those
 * that wait are not claimed yet, so that they can be given to another host without proof of anything.
 */
final class StartQueue {
    private static final Comparator<TrackedVm> ORDER =
            Comparator.comparing(vm -> vm.seenRecord().record().spec(), VmSpec.MOST_IMPORTANT_FIRST);

    private final CoreState core;

    /** With the moment at which each was given its slot. */
    private final Map<TrackedVm, Instant> starting = new LinkedHashMap<>();

    private final Set<TrackedVm> waiting = new HashSet<>();

    StartQueue(CoreState core) {
        this.core = core;
    }

    /** Whether a VM that is to be claimed and started has a slot. If not, it is evaluated again once it has. */
    boolean hasSlot(TrackedVm vm) {
        boolean has = starting.containsKey(vm);
        if (!has) {
            waiting.add(vm);
        }
        return has;
    }

    /** Gives free slots to the VMs that wait for one. */
    void advance() {
        if (waiting.isEmpty()) {
            return;
        }
        starting.entrySet().removeIf(slot -> isOver(slot.getKey(), slot.getValue()));
        int free = core.settings.failover().startsPerNode() - starting.size();
        if (free <= 0) {
            return;
        }
        waiting.removeIf(vm -> !isAssignedHere(vm));
        for (TrackedVm vm : waiting.stream().sorted(ORDER).limit(free).toList()) {
            waiting.remove(vm);
            starting.put(vm, core.now);
            core.changed(vm);
        }
    }

    private boolean isOver(TrackedVm vm, Instant since) {
        SeenVm seen = vm.record;
        if (seen == null
                || !core.now.isBefore(since.plus(FailoverPolicy.START_PATIENCE))
                || vm.is(GuestState.RUNNING)
                || vm.lockedTries > 0) {
            return true;
        }
        VmRecord record = seen.record();
        boolean hasFailed =
                record.failures().stream().anyMatch(failure -> !failure.at().isBefore(since));
        return hasFailed || !(isAssignedHere(vm) || (core.isPlacedHere(seen) && Duties.isToRun(record)));
    }

    private boolean isAssignedHere(TrackedVm vm) {
        SeenVm seen = vm.record;
        return core.known(vm.id) == vm
                && seen != null
                && seen.record().phase() instanceof Phase.Assigned assigned
                && assigned.owner().equals(core.self);
    }

    /** When a slot becomes free at the latest; {@link Instant#MAX} if nothing waits for one. */
    Instant dueAt() {
        return waiting.isEmpty()
                ? Instant.MAX
                : starting.values().stream()
                        .min(Comparator.naturalOrder())
                        .map(since -> since.plus(FailoverPolicy.START_PATIENCE))
                        .orElse(Instant.MAX);
    }
}
