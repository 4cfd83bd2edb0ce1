package io.drover.engine.history;

import io.drover.model.event.OutageCause;
import io.drover.model.history.Outage;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Summaries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what a Windows failover cluster has done with the roles of an incident's lost hosts. Pure. */
public final class WindowsFailovers {
    private WindowsFailovers() {}

    /** Returns one sentence about each host, and leaves out the VMs that are known to be no roles. */
    public static List<String> of(IncidentStory story, Set<String> noRoles) {
        Set<String> lost = story.lostVms();
        Map<String, List<Outage>> byHost = story.outages().stream()
                .map(IncidentStory.Told::outage)
                .filter(outage -> lost.contains(outage.vm()) && !noRoles.contains(outage.vm()))
                .collect(Collectors.groupingBy(Outage::host));
        return Stream.concat(
                        story.lostHosts().stream(), byHost.keySet().stream().sorted())
                .distinct()
                .map(host -> of(host, byHost.getOrDefault(host, List.of())))
                .toList();
    }

    private static String of(String host, List<Outage> outages) {
        if (outages.isEmpty()) {
            return "no role is known to have gone down with " + host;
        }
        Map<String, SortedSet<String>> byTarget = new TreeMap<>();
        outages.stream()
                .filter(outage -> !outage.backOn().isEmpty())
                .forEach(outage -> byTarget.computeIfAbsent(outage.backOn(), _ -> new TreeSet<>(NameOrder::compare))
                        .add(outage.vm()));
        List<String> down = outages.stream()
                .filter(outage -> outage.until().isEmpty())
                .map(Outage::vm)
                .toList();
        boolean isHostUp = outages.stream().allMatch(outage -> outage.cause() == OutageCause.WINDOWS_STOPPED);
        List<String> parts = new ArrayList<>();
        parts.add(Summaries.count(outages.stream().map(Outage::vm).distinct().count(), "role")
                + (isHostUp ? " stopped with the Windows cluster on " : " went down with ")
                + host);
        byTarget.forEach((target, roles) -> parts.add("Windows restarted " + Summaries.names(roles) + " on " + target));
        if (!down.isEmpty()) {
            parts.add("not back yet: " + Summaries.names(down));
        }
        return String.join("; ", parts);
    }
}
