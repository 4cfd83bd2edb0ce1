package io.drover.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Protection;
import io.drover.model.vm.VmFailure;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.OperationKind;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sums up the failovers of the last day for the page, from what each highly available VM remembers of its lost hosts,
 * and from the Replica failovers among the operations. Pure.
 */
final class Failovers {
    private static final Duration SHOWN_FOR = Duration.ofDays(1);

    /** The VMs of one lost host are given up within seconds of each other. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    private static final int SHOWN_MAX = 10;

    private record Loss(String node, Instant at, boolean isBack) {}

    private Failovers() {}

    /** Returns {@code node}, {@code at}, its number of {@code vms} and how many of those are {@code down}; newest first. */
    static ArrayNode of(GetStatusResponse status) {
        Instant since = Times.fromProto(status.getAt()).minus(SHOWN_FOR);
        List<Loss> losses = status.getVmsList().stream()
                .filter(vm -> vm.getFailuresCount() > 0 && VmProtection.of(vm) == Protection.HIGHLY_AVAILABLE)
                .flatMap(Failovers::losses)
                .filter(loss -> loss.at().isAfter(since))
                .sorted(Comparator.comparing(Loss::at).reversed())
                .toList();
        List<List<Loss>> groups = new ArrayList<>();
        Map<String, List<Loss>> latest = new HashMap<>();
        for (Loss loss : losses) {
            List<Loss> group = latest.get(loss.node());
            if (group == null || loss.at().isBefore(group.get(0).at().minus(TOGETHER))) {
                group = new ArrayList<>();
                latest.put(loss.node(), group);
                groups.add(group);
            }
            group.add(loss);
        }
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        groups.stream()
                .limit(SHOWN_MAX)
                .forEach(group -> list.addObject()
                        .put("node", group.get(0).node())
                        .put("at", group.get(group.size() - 1).at().toString())
                        .put("vms", group.size())
                        .put(
                                "down",
                                group.stream().filter(loss -> !loss.isBack()).count()));
        return list;
    }

    /**
     * Returns the {@code node}, {@code at}, {@code vms} and {@code down} of the last unplanned failover to replicas that has ended, or null.
     * Writes after {@code safeUntil} may be lost; it is absent if any VM's loss is unknown.
     */
    static JsonNode toReplicas(GetStatusResponse status) {
        Instant since = Times.fromProto(status.getAt()).minus(SHOWN_FOR);
        return status.getOperationsList().stream()
                .filter(operation -> operation.getKind() == OperationKind.OPERATION_KIND_REPLICA_FAILOVER
                        && Times.fromProto(operation.getFinishedAt()).isAfter(since)
                        && operation.getStepsList().stream().anyMatch(Failovers::hasFailedOver))
                .max(Comparator.comparing(operation -> Times.fromProto(operation.getCreatedAt())))
                .map(operation -> recovery(operation, status))
                .orElse(JsonNodeFactory.instance.nullNode());
    }

    private static JsonNode recovery(OperationRecord operation, GetStatusResponse status) {
        List<OperationStep> steps = operation.getStepsList().stream()
                .filter(Failovers::hasFailedOver)
                .toList();
        Set<String> names = steps.stream().map(OperationStep::getVm).collect(Collectors.toSet());
        ObjectNode recovery = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "node",
                        Summaries.names(steps.stream()
                                .map(OperationStep::getSource)
                                .distinct()
                                .toList()))
                .put("at", Times.fromProto(operation.getCreatedAt()).toString())
                .put("vms", steps.size())
                .put(
                        "down",
                        status.getVmsList().stream()
                                .filter(vm -> names.contains(vm.getName()) && !isBack(vm))
                                .count());
        if (steps.stream().allMatch(OperationStep::hasSafeUntil)) {
            steps.stream()
                    .map(step -> Times.fromProto(step.getSafeUntil()))
                    .min(Comparator.naturalOrder())
                    .ifPresent(time -> recovery.put("safeUntil", time.toString()));
        }
        return recovery;
    }

    private static boolean hasFailedOver(OperationStep step) {
        return step.getAttempts() > step.getAttemptsPutOff();
    }

    private static Stream<Loss> losses(VmStatus vm) {
        return vm.getFailuresList().stream()
                .filter(failure -> failure.getReason().equals(VmFailure.NODE_LOST))
                .map(failure -> new Loss(failure.getNode(), Times.fromProto(failure.getAt()), isBack(vm)));
    }

    private static boolean isBack(VmStatus vm) {
        return vm.getState() == VmState.VM_STATE_RUNNING
                || vm.getState() == VmState.VM_STATE_MIGRATING
                || vm.getDesired() == DesiredState.DESIRED_STATE_OFF;
    }
}
