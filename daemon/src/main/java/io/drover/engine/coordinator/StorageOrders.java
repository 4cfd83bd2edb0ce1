package io.drover.engine.coordinator;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.FencingState;
import io.drover.model.GuestReport;
import io.drover.model.NodeReport;
import io.drover.model.Phase;
import io.drover.model.Shares;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Derives the {@link NodeOrders} that concern shared storage. */
public final class StorageOrders {
    /** A host lacks a share only if it misses this many of its disks, or all that VMs use. */
    private static final int SAMPLES = 3;

    private StorageOrders() {}

    /** Returns a few disks of each share, those of VMs that run first, because they are sure to exist. */
    public static List<String> sampleDisks(VmIndex vms) {
        Map<String, List<String>> byShare = new TreeMap<>();
        vms.values().stream()
                .filter(vm -> vm.spec().traits().isKnown())
                .sorted(Comparator.comparing(vm -> !(vm.phase() instanceof Phase.Placed)))
                .flatMap(vm -> vm.spec().disks().stream())
                .forEach(disk -> Shares.of(disk.path())
                        .map(share -> byShare.computeIfAbsent(share, unused -> new ArrayList<>()))
                        .filter(samples -> samples.size() < SAMPLES)
                        .ifPresent(samples -> samples.add(disk.path())));
        return byShare.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Returns the VMs that wait for their files on a node, and were failed over from one that is still fenced.
     *
     * @param cluster asked only if a VM waits
     */
    public static List<VmId> orphans(Supplier<ClusterView> cluster, NodeReport report) {
        List<VmId> waiting = report.guests().stream()
                .filter(guest -> !guest.isInMemory() && !guest.waitsFor().isEmpty())
                .map(GuestReport::vm)
                .toList();
        if (waiting.isEmpty()) {
            return waiting;
        }
        ClusterView view = cluster.get();
        return waiting.stream()
                .filter(vm ->
                        view.vm(vm).filter(record -> isOrphan(view, record)).isPresent())
                .toList();
    }

    /** Handles are closed by the computer name in the VM's traits, which may be of a later or an earlier host. */
    private static boolean isOrphan(ClusterView view, VmRecord vm) {
        String computer = vm.spec().traits().host();
        return vm.lastFailover()
                .flatMap(failover -> view.node(failover.node()))
                .filter(node -> isFenced(node) && !computer.isEmpty())
                .filter(node -> computerOf(node)
                        .map(computer::equalsIgnoreCase)
                        .orElseGet(() -> isNoLivingHost(view, computer)))
                .isPresent();
    }

    /** A coordinator that took over from the dead node has never heard its name. */
    private static boolean isNoLivingHost(ClusterView view, String computer) {
        return view.nodes().values().stream()
                .filter(node -> !isFenced(node) && !node.record().witness())
                .allMatch(node -> computerOf(node)
                        .filter(other -> !other.equalsIgnoreCase(computer))
                        .isPresent());
    }

    private static boolean isFenced(NodeView node) {
        return node.record().fencing() == FencingState.FENCED;
    }

    private static Optional<String> computerOf(NodeView node) {
        return node.report().map(report -> report.abilities().computer()).filter(name -> !name.isEmpty());
    }
}
