package io.drover.engine.coordinator.health;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.text.Summaries;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the hosts on which starts and moves keep failing. A failure counts against a host only when the same VM has then
 * run on another, since the VM itself may be at fault. Any guest that begins to run on a host clears the host. Not
 * thread-safe.
 */
final class Blame {
    private static final int VMS_NEEDED = 3;
    private static final Duration MEMORY = Duration.ofMinutes(10);

    /**
     * A VM that did not get to run on a host.
     *
     * @param incarnation of that host
     * @param from where the VM was left
     */
    private record Miss(NodeId host, long incarnation, NodeId from, Instant at) {}

    /** The misses of VMs that have not yet run on another host. */
    private final Map<VmId, Miss> unproved = new HashMap<>();
    /** The misses that count against their hosts. */
    private final Map<VmId, Miss> proved = new TreeMap<>();

    private VmIndex earlier = VmIndex.EMPTY;

    /** Takes in the next view, and returns the evidence against each host. */
    Map<NodeId, String> seen(ClusterView view) {
        for (VmId name : view.vms().changedSince(earlier)) {
            VmRecord before = earlier.get(name);
            VmRecord vm = view.vms().get(name);
            if (before != null && vm != null) {
                missed(before, vm)
                        .flatMap(view::node)
                        .filter(host -> NodeStates.closed(host, view).isEmpty())
                        .ifPresent(host -> unproved.put(
                                name,
                                new Miss(
                                        host.id(),
                                        host.record().incarnation(),
                                        vm.phase().node().orElseThrow(),
                                        view.now())));
                noteArrival(vm, view);
            }
        }
        earlier = view.vms();
        unproved.values().removeIf(miss -> isOutdated(miss, view));
        proved.values().removeIf(miss -> isOutdated(miss, view));
        return evidence();
    }

    /** Returns the host that has just given the VM back, or failed to receive it. A firm refusal is no failure. */
    private static Optional<NodeId> missed(VmRecord before, VmRecord vm) {
        if (before.phase() instanceof Phase.Migrating move && vm.phase() instanceof Phase.Placed) {
            return vm.lastMigration()
                    .filter(last -> last.outcome() == MigrationResult.Outcome.FAILED && last.retryable())
                    .map(last -> move.target());
        }
        // A claim and the failed start after it may both fall between two views.
        boolean isGivenBack = (before.phase() instanceof Phase.Placed || before.phase() instanceof Phase.Assigned)
                && vm.phase() instanceof Phase.Stopped
                && !vm.failures().equals(before.failures())
                && vm.lastFailover().isEmpty();
        return isGivenBack ? before.phase().node() : Optional.empty();
    }

    /** Clears the host on which a VM has begun to run, and proves the VM's miss on another host. */
    private void noteArrival(VmRecord vm, ClusterView view) {
        if (!(vm.phase() instanceof Phase.Placed placed) || !Reports.isRunningOn(view, vm.id(), placed.owner())) {
            return;
        }
        GuestReport before = earlier.node(placed.owner()).guests().get(vm.id());
        if (before == null || before.state() != GuestState.RUNNING) {
            proved.values().removeIf(miss -> miss.host().equals(placed.owner()));
        }
        Miss miss = unproved.get(vm.id());
        if (miss != null && !miss.from().equals(placed.owner())) {
            unproved.remove(vm.id());
            if (!miss.host().equals(placed.owner())) {
                proved.put(vm.id(), miss);
            }
        }
    }

    private static boolean isOutdated(Miss miss, ClusterView view) {
        return Duration.between(miss.at(), view.now()).compareTo(MEMORY) > 0
                || view.node(miss.host())
                        .filter(host -> host.record().incarnation() == miss.incarnation())
                        .isEmpty();
    }

    private Map<NodeId, String> evidence() {
        Map<NodeId, List<VmId>> byHost = new HashMap<>();
        proved.forEach((vm, miss) ->
                byHost.computeIfAbsent(miss.host(), _ -> new ArrayList<>()).add(vm));
        Map<NodeId, String> evidence = new HashMap<>();
        byHost.forEach((host, vms) -> {
            if (vms.size() >= VMS_NEEDED) {
                evidence.put(host, Summaries.names(vms) + " failed to start or arrive here, and then ran elsewhere");
            }
        });
        return evidence;
    }
}
