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
 * @param replicas the VMs that need a decision, which are in no other list, and what the recovered ones may have lost
 */
public record FailoverOutcome(
        SortedMap<NodeId, List<VmId>> restarted,
        List<VmId> starting,
        List<VmId> down,
        List<VmId> unknown,
        ReplicaOutcome replicas) {
    private static final int NAMES_MAX = 50;

    /** The host had none. */
    public static final FailoverOutcome NONE =
            new FailoverOutcome(Collections.emptySortedMap(), List.of(), List.of(), List.of());

    /** Creates an outcome without replicas. */
    public FailoverOutcome(
            SortedMap<NodeId, List<VmId>> restarted, List<VmId> starting, List<VmId> down, List<VmId> unknown) {
        this(restarted, starting, down, unknown, ReplicaOutcome.NONE);
    }

    Stream<VmId> notRunning() {
        return others().flatMap(part -> part.getValue().stream());
    }

    /** Returns why the outcome is not final yet; {@link Cause#NONE} if it is. */
    Cause progress() {
        if (replicas.isInProgress()) {
            return Cause.REPLICA_FAILOVER;
        }
        return starting.isEmpty() ? Cause.NONE : Cause.IN_PROGRESS;
    }

    /** Returns a clause with the numbers, followed by clauses with the names. Takes Drover's own VMs, and the roles. */
    static String text(FailoverOutcome vms, FailoverOutcome roles) {
        List<String> numbers = new ArrayList<>();
        if (!vms.equals(NONE) || roles.equals(NONE)) {
            numbers.addAll(vms.numbers());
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
                .forEach(part -> names.computeIfAbsent(part.getKey(), _ -> new ArrayList<>())
                        .addAll(part.getValue()));
        StringBuilder text = new StringBuilder(String.join(", ", numbers));
        names.forEach((label, named) -> text.append("; " + label + ": " + Summaries.names(named, NAMES_MAX)));
        vms.replicas.lossClauses().forEach(clause -> text.append("; " + clause));
        return text.toString();
    }

    private List<String> numbers() {
        long recovered = restarted.values().stream()
                .flatMap(List::stream)
                .filter(replicas::hasFailedOver)
                .count();
        List<String> numbers = new ArrayList<>();
        if (running() > recovered || replicas.equals(ReplicaOutcome.NONE)) {
            numbers.add(Summaries.count(running() - recovered, "VM") + " restarted");
        }
        if (recovered > 0) {
            numbers.add(Summaries.count(recovered, "VM")
                    + (recovered == 1 ? " recovered from its replica" : " recovered from replicas"));
        }
        others().forEach(part -> {
            int count = part.getValue().size();
            numbers.add(
                    (numbers.isEmpty() ? Summaries.count(count, "VM") : String.valueOf(count)) + " " + part.getKey());
        });
        return numbers.isEmpty() ? List.of("no VM was started") : numbers;
    }

    private int running() {
        return restarted.values().stream().mapToInt(List::size).sum();
    }

    private Stream<Map.Entry<String, List<VmId>>> others() {
        return Stream.of(
                        Map.entry("in need of a decision", replicas.undecided()),
                        Map.entry("still down", down),
                        Map.entry("not started yet", starting),
                        Map.entry("in an unknown state", unknown))
                .filter(part -> !part.getValue().isEmpty());
    }
}
