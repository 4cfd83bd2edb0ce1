package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.placement.PlacementGroup;
import io.drover.model.VmId;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The order in which VMs move: by priority, then largest memory first, then by name. Pure. */
public final class MoveOrder {
    private MoveOrder() {}

    /** Sorts VMs into move order, which is the order of a joint plan. A group counts as one VM of its whole size. */
    public static List<VmRecord> of(Round round, List<VmRecord> vms) {
        List<VmRecord> sorted = of(vms);
        if (round.affinity().isFree()) {
            return sorted;
        }
        Map<VmId, List<VmRecord>> groups = new LinkedHashMap<>();
        for (VmRecord vm : sorted) {
            VmId first = round.affinity().group(vm.id()).first();
            groups.computeIfAbsent(first, _ -> new ArrayList<>()).add(vm);
        }
        return groups.values().stream()
                .sorted(Comparator.comparing(
                        group -> new PlacementGroup(
                                group.stream().map(VmRecord::spec).toList(), Set.of()),
                        PlacementGroup.MOST_IMPORTANT_FIRST))
                .flatMap(List::stream)
                .toList();
    }

    /** Sorts VMs into move order: by priority, then largest memory first, then by name. */
    public static List<VmRecord> of(List<VmRecord> vms) {
        List<VmRecord> sorted = new ArrayList<>(vms);
        sorted.sort(Comparator.comparing(VmRecord::spec, VmSpec.MOST_IMPORTANT_FIRST));
        return sorted;
    }
}
