package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Summaries;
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

    List<VmId> notRunning() {
        return Stream.of(down, starting, unknown).flatMap(List::stream).toList();
    }

    /** Returns a clause with the numbers, followed by clauses with the names. */
    String text() {
        int running = restarted.values().stream().mapToInt(List::size).sum();
        StringBuilder numbers = new StringBuilder(running + (running == 1 ? " VM" : " VMs") + " restarted");
        StringBuilder names = new StringBuilder();
        for (var part : List.of(
                Map.entry("still down", down),
                Map.entry("not started yet", starting),
                Map.entry("in an unknown state", unknown))) {
            if (!part.getValue().isEmpty()) {
                numbers.append(", " + part.getValue().size() + " " + part.getKey());
                names.append(clause(part.getKey(), part.getValue()));
            }
        }
        restarted.forEach((host, vms) -> names.append(clause("now running on " + host, vms)));
        return numbers.append(names).toString();
    }

    private static String clause(String label, List<VmId> vms) {
        return "; " + label + ": " + Summaries.names(vms, NAMES_MAX);
    }
}
