package io.drover.engine.coordinator.status;

import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import io.drover.model.windows.WindowsCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which inspected hosts belong together. Pure. */
final class HostGroups {
    private HostGroups() {}

    /**
     * Returns the groups of hosts that can be judged without the others. Two domains may each have a host HV1 in a cluster
     * of the same name, so only a replica or an address without a domain joins them.
     */
    static List<List<HostReading>> neighbourhoods(List<HostReading> hosts) {
        return joined(
                hosts,
                (one, other) -> domainOf(one.name()).equalsIgnoreCase(domainOf(other.name()))
                        || replicatesWith(one, other)
                        || (!other.has(Part.HOST)
                                && nodesOf(one).anyMatch(node -> isNamed(other, node + domainOf(one.name())))));
    }

    /** Returns the groups of hosts that replicate to each other. Any other host is a group by itself. */
    static List<List<HostReading>> partners(List<HostReading> hosts) {
        return joined(hosts, HostGroups::replicatesWith);
    }

    /** Returns a host's computer name, or the one that its address suggests if it was not read. */
    static String computerOf(HostReading host) {
        return host.has(Part.HOST) ? host.abilities().computer() : host.name().split("[.:]", 2)[0];
    }

    /** Returns the domain with its first dot; empty if the name has none. */
    static String domainOf(String name) {
        return name.contains(".") ? name.substring(name.indexOf('.')) : "";
    }

    private static Stream<String> nodesOf(HostReading host) {
        return host.windows().stream()
                .flatMap(windows -> windows.cluster().nodes().stream())
                .map(WindowsCluster.Node::name);
    }

    private static boolean replicatesWith(HostReading one, HostReading other) {
        return one.abilities().replications().entrySet().stream()
                .anyMatch(copy -> other.abilities().replications().containsKey(copy.getKey())
                        || isNamed(other, copy.getValue().peer()));
    }

    private static boolean isNamed(HostReading host, String name) {
        boolean lacksDomain = domainOf(name).isEmpty() || domainOf(host.name()).isEmpty();
        return host.name().equalsIgnoreCase(name)
                || (lacksDomain && computerOf(host).equalsIgnoreCase(name.split("\\.", 2)[0]));
    }

    private static List<List<HostReading>> joined(
            List<HostReading> hosts, BiPredicate<HostReading, HostReading> isLinked) {
        List<List<HostReading>> groups = new ArrayList<>();
        for (HostReading host : hosts) {
            Map<Boolean, List<List<HostReading>>> byLink = groups.stream()
                    .collect(Collectors.partitioningBy(group -> group.stream()
                            .anyMatch(other -> isLinked.test(host, other) || isLinked.test(other, host))));
            groups = new ArrayList<>(byLink.getOrDefault(false, List.of()));
            groups.add(Stream.concat(
                            byLink.getOrDefault(true, List.of()).stream().flatMap(List::stream), Stream.of(host))
                    .toList());
        }
        return groups;
    }
}
