package io.drover.node.seat;

import io.drover.engine.coordinator.StorageOrders;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Remembers the disks that each node has lost of its {@link StorageOrders#suspects}, so that the others are asked too. */
final class SuspectDisks {
    /** As many as a node looks at before its first answers are outdated. */
    private static final int ASKED_MAX = 80;

    /** How long the disks of a node that no longer reports are asked about. */
    private static final Duration KEPT = Duration.ofSeconds(15);

    private final Map<NodeId, Lost> lost = new TreeMap<>();

    private record Lost(List<String> disks, Instant until) {}

    /** Takes in a node's report, and returns the disks that it is to look at. */
    List<String> heard(NodeReport report, VmIndex vms, Instant now) {
        HostAbilities host = report.abilities().host();
        List<VmSpec> suspects = StorageOrders.suspects(report, vms);
        lost.remove(report.node());
        lost.values().removeIf(old -> old.until().isBefore(now));
        if (suspects.isEmpty() && lost.isEmpty()) {
            return List.of();
        }
        Stream<String> ofOthers = lost.values().stream()
                .flatMap(other -> other.disks().stream())
                .filter(disk -> !host.hasLostShareOf(disk));
        List<String> asked = few(Stream.concat(disksOf(suspects.stream()), ofOthers));
        List<String> own =
                few(disksOf(suspects.stream().filter(vm -> host.lostStorage(vm).isPresent())));
        if (!own.isEmpty()) {
            lost.put(report.node(), new Lost(own, now.plus(KEPT)));
        }
        return asked;
    }

    private static Stream<String> disksOf(Stream<VmSpec> vms) {
        return vms.flatMap(vm -> Shares.disksOf(vm).stream());
    }

    private static List<String> few(Stream<String> disks) {
        return disks.distinct().limit(ASKED_MAX).toList();
    }
}
