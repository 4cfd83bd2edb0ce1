package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Summaries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What has become of the VMs that should run and were on a failed host.
 *
 * @param restarted by the host that runs them now
 * @param starting those that are down, and are expected to start without help
 * @param down the others that are down
 * @param unknown those that may still be running on a host that does not answer
 */
public record FailoverOutcome(
        SortedMap<NodeId, List<VmId>> restarted, List<VmId> starting, List<VmId> down, List<VmId> unknown) {
    private static final int NAMES_MAX = 50;

    /** The host had none. */
    public static final FailoverOutcome NONE =
            new FailoverOutcome(Collections.emptySortedMap(), List.of(), List.of(), List.of());

    Stream<VmId> notRunning() {
        return Stream.of(down, starting, unknown).flatMap(List::stream);
    }

    /** Returns a clause with the numbers, followed by clauses with the names. Takes Drover's own VMs, and the roles. */
    static String text(FailoverOutcome vms, FailoverOutcome roles) {
        List<String> numbers = new ArrayList<>();
        if (!vms.equals(NONE) || roles.equals(NONE)) {
            numbers.add(Summaries.count(vms.running(), "VM") + " restarted");
            vms.others().forEach(part -> numbers.add(part.getValue().size() + " " + part.getKey()));
        }
        if (roles.running() > 0) {
            numbers.add("Windows restarted " + Summaries.count(roles.running(), "role"));
        }
        roles.others()
                .forEach(part -> numbers.add(Summaries.count(part.getValue().size(), "role") + " " + part.getKey()));

        Map<String, List<VmId>> names = new LinkedHashMap<>();
        Stream<Map.Entry<String, List<VmId>>> byHost = Stream.of(vms, roles)
                .flatMap(outcome -> outcome.restarted.entrySet().stream())
                .sorted(Map.Entry.comparingByKey())
                .map(host -> Map.entry("now running on " + host.getKey(), host.getValue()));
        Stream.concat(Stream.concat(vms.others(), roles.others()), byHost)
                .forEach(part -> names.computeIfAbsent(part.getKey(), unused -> new ArrayList<>())
                        .addAll(part.getValue()));
        StringBuilder text = new StringBuilder(String.join(", ", numbers));
        names.forEach((label, named) -> text.append("; " + label + ": " + Summaries.names(named, NAMES_MAX)));
        return text.toString();
    }

    private int running() {
        return restarted.values().stream().mapToInt(List::size).sum();
    }

    private Stream<Map.Entry<String, List<VmId>>> others() {
        return Stream.of(
                        Map.entry("still down", down),
                        Map.entry("not started yet", starting),
                        Map.entry("in an unknown state", unknown))
                .filter(part -> !part.getValue().isEmpty());
    }
}
