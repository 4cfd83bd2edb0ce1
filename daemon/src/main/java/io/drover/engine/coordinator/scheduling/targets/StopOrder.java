package io.drover.engine.coordinator.scheduling.targets;

import io.drover.model.VmId;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The start order in reverse: a VM stops after those that start after it, and after those of a lower priority. */
public final class StopOrder {

    private StopOrder() {}

    /** Returns those of the VMs that stop first. It is empty only if there are none. */
    public static List<VmRecord> first(Collection<VmRecord> running) {
        Set<VmId> needed =
                running.stream().flatMap(vm -> vm.spec().startAfter().stream()).collect(Collectors.toSet());
        List<VmRecord> unneeded =
                running.stream().filter(vm -> !needed.contains(vm.id())).toList();
        Optional<Priority> lowest =
                unneeded.stream().map(vm -> vm.spec().priority()).max(Comparator.naturalOrder());
        // Requests are checked for circles, but records that were restored or merged need not be free of them.
        return lowest.map(least -> unneeded.stream()
                        .filter(vm -> vm.spec().priority() == least)
                        .toList())
                .orElseGet(() -> List.copyOf(running));
    }
}
