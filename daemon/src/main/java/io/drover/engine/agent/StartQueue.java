package io.drover.engine.agent;

import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many VMs assigned to this host start at once, most important first. Waiting VMs are not yet claimed, so
 * they can be reassigned to another host without any proof. A VM that starts again where it is, after a crash or a
 * boot, waits for its dependencies here.
 *
 * <p>There is one exception. While a slot's VM is being imported and started, the failed-over VM that is next in line is
 * claimed and has its files prepared. That is work for the file server, and the slots protect the hypervisor.
 */
final class StartQueue {
    private static final Comparator<TrackedVm> ORDER =
            Comparator.comparing(vm -> vm.seenRecord().record().spec(), VmSpec.MOST_IMPORTANT_FIRST);

    /** How long free slots are kept for VMs whose records are being read. */
    private static final Duration READS = Duration.ofMillis(500);

    /** A poll reads every guest, so one after each start takes quadratic time. With up to this many, that is cheap. */
    private static final int LONG = 32;

    private final CoreState core;

    /** The VMs that hold a slot, and when each got it. */
    private final Map<TrackedVm, Instant> starting = new LinkedHashMap<>();

    private final Set<TrackedVm> waiting = new HashSet<>();

    /** The waiting VMs that are next in line, and since when. At most one for each slot. */
    private final Map<TrackedVm, Instant> next = new LinkedHashMap<>();

    /** The VMs that the free slots are kept for; null while none are kept. */
    private @Nullable Unread unread;

    private record Unread(List<TrackedVm> vms, Instant until) {}

    StartQueue(CoreState core) {
        this.core = core;
    }

    /** Returns whether a VM has a slot to be claimed and started. */
    boolean hasSlot(TrackedVm vm) {
        return starting.containsKey(vm);
    }

    /** Has a VM evaluated again once it has a slot. */
    void enqueue(TrackedVm vm) {
        waiting.add(vm);
    }

    /** Returns whether a VM is next in line. It may be claimed and prepared, but not started. */
    boolean isNext(TrackedVm vm) {
        return next.containsKey(vm);
    }

    /** Returns whether a VM in a slot is being imported. Work that can wait then leaves the host and the share to it. */
    boolean isImporting() {
        return starting.keySet().stream()
                .anyMatch(vm -> isInStartCall(vm) && vm.ownership().copy() != null);
    }

    /** Returns whether so many VMs wait that a poll of them all after each start would slow the starts down. */
    boolean isLong() {
        return waiting.size() > LONG;
    }

    /** Returns whether a VM's start keeps the start order. Only the coordinator knows, so it may have to be asked. */
    boolean isInOrder(TrackedVm vm, VmSpec spec) {
        return spec.startAfter().isEmpty() || vm.gate.isCleared();
    }

    void clear(TrackedVm vm) {
        vm.gate.clear();
        core.changed(vm);
    }

    /** Gives free slots to waiting VMs. */
    void advance() {
        if (waiting.isEmpty()) {
            return;
        }
        starting.entrySet().removeIf(slot -> hasTimedOut(slot.getValue()) || isOver(slot.getKey(), slot.getValue()));
        next.entrySet().stream()
                .filter(place -> isOver(place.getKey(), place.getValue()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::leaveQueue);
        int free = core.settings().failover().startsPerNode() - starting.size();
        unread = free > 0 ? stillUnread() : null;
        if (unread != null) {
            return;
        }
        for (TrackedVm vm : firstWaiting(free, any -> true)) {
            leaveQueue(vm);
            starting.put(vm, core.now());
        }
        // The slots' own files come first.
        long prepared =
                starting.keySet().stream().filter(StartQueue::isInStartCall).count();
        for (TrackedVm vm : firstWaiting(prepared - next.size(), each -> !isNext(each))) {
            next.put(vm, core.now());
            core.changed(vm);
        }
    }

    private List<TrackedVm> firstWaiting(long count, Predicate<TrackedVm> filter) {
        if (count <= 0) {
            return List.of();
        }
        waiting.removeIf(vm -> !isAssignedHere(vm) && !isNext(vm));
        return waiting.stream().filter(filter).sorted(ORDER).limit(count).toList();
    }

    private void leaveQueue(TrackedVm vm) {
        waiting.remove(vm);
        next.remove(vm);
        core.changed(vm);
    }

    private static boolean isInStartCall(TrackedVm vm) {
        PendingCall pending = vm.pending.call();
        return pending != null && pending.call().kind() == GuestCall.Kind.START;
    }

    private boolean hasTimedOut(Instant since) {
        return !core.now().isBefore(since.plus(FailoverPolicy.START_TIMEOUT));
    }

    /** VMs that are given together are read by name, so the first answers must not take all slots. */
    private @Nullable Unread stillUnread() {
        Unread awaited = unread != null
                ? unread
                : new Unread(
                        core.vms.values().stream().filter(StartQueue::isUnread).toList(), core.in(READS));
        boolean awaits =
                core.now().isBefore(awaited.until()) && awaited.vms().stream().anyMatch(StartQueue::isUnread);
        return awaits ? awaited : null;
    }

    private static boolean isUnread(TrackedVm vm) {
        return vm.known.isAssigned() && !vm.known.isAsNewAsAssigned() && vm.reading.isUnderWay();
    }

    private boolean isOver(TrackedVm vm, Instant since) {
        SeenVm seen = vm.record();
        if (seen == null || vm.is(GuestState.RUNNING) || vm.startWait.isWaiting()) {
            return true;
        }
        VmRecord record = seen.record();
        boolean hasFailed = record.failures().stream()
                .anyMatch(failure ->
                        !failure.isFailover() && !core.clock().own(failure.at()).isBefore(since));
        return hasFailed || !(isAssignedHere(vm) || (core.isPlacedHere(seen) && Duties.isToRun(record)));
    }

    private boolean isAssignedHere(TrackedVm vm) {
        SeenVm seen = vm.record();
        return core.known(vm.id) == vm
                && seen != null
                && seen.record().phase() instanceof Phase.Assigned assigned
                && assigned.owner().equals(core.self);
    }

    /** Returns the time by which a slot will be free, or {@link Instant#MAX} if no VM is waiting. */
    Instant dueAt() {
        if (unread != null) {
            return unread.until();
        }
        return waiting.isEmpty()
                ? Instant.MAX
                : starting.values().stream()
                        .min(Comparator.naturalOrder())
                        .map(since -> since.plus(FailoverPolicy.START_TIMEOUT))
                        .orElse(Instant.MAX);
    }
}
