package io.drover.hyperv.administration;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hypervisor.HostManagement;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Does through the adapter itself what an idle agent does, and describes the results. Changes nothing; blocks. */
record AdapterReads(HypervHypervisor adapter) {
    /** Returns the reads by their names, in the order in which to run them. */
    Map<String, Supplier<String>> all() {
        Map<String, Supplier<String>> reads = new LinkedHashMap<>();
        reads.put(
                "the capacity of the host", () -> ByteCount.text(adapter.facts().memory()) + " of memory");
        reads.put(
                "the states of all VMs", () -> Summaries.count(adapter.guests().size(), "VM"));
        reads.put("the load of the host", () -> ByteCount.text(adapter.load().memoryFree()) + " free");
        reads.put("the storage of all VMs", this::storage);
        reads.put("the health checks", this::health);
        return reads;
    }

    /** Opens no disk, because it may belong to a stale registration, whose owner would lose its SMB lease. */
    private String storage() {
        HostManagement host = adapter.management().orElseThrow();
        var _ = host.survey(false);
        return host.inspectStorage(Set.of()).shares().size() + " shares";
    }

    /** No VM counts as clustered, because its automatic actions would be changed. The settings come last, as they name what the other checks have missed. */
    private String health() {
        List<String> findings = Stream.of(HostAspect.values())
                .sorted(Comparator.comparing(aspect -> aspect == HostAspect.SETTINGS))
                .flatMap(aspect -> adapter.inspect(aspect, Set.of()).stream())
                .map(HostFinding::text)
                .toList();
        return findings.isEmpty() ? "no findings" : String.join("; ", findings);
    }
}
