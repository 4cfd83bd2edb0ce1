package io.drover.api;

import io.drover.model.text.Summaries;
import io.drover.proto.v1.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells what a Windows failover cluster has done with the roles of a lost host. Pure. */
final class WindowsFailovers {
    private WindowsFailovers() {}

    /**
     * Returns one sentence about a host.
     *
     * @param outages those of the roles that went down with the host
     */
    static String of(String host, List<Outage> outages) {
        if (outages.isEmpty()) {
            return "no role is known to have gone down with " + host;
        }
        Map<String, List<String>> byTarget = outages.stream()
                .filter(outage -> !outage.getTarget().isEmpty())
                .collect(Collectors.groupingBy(
                        Outage::getTarget, TreeMap::new, Collectors.mapping(Outage::getVm, Collectors.toList())));
        List<String> down = outages.stream()
                .filter(outage -> !outage.hasLength())
                .map(Outage::getVm)
                .toList();
        List<String> parts =
                new ArrayList<>(List.of(Summaries.count(outages.size(), "role") + " went down with " + host));
        byTarget.forEach((target, roles) -> parts.add("Windows restarted " + Summaries.names(roles) + " on " + target));
        if (!down.isEmpty()) {
            parts.add("not back yet: " + Summaries.names(down));
        }
        return String.join("; ", parts);
    }
}
