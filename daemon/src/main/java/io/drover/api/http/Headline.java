package io.drover.api.http;

import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Protection;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WindowsClusterPart;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Sums a status up for the top of the page: how many VMs are protected, and each cause of trouble once. Pure. */
final class Headline {
    private static final int CAUSES_MAX = 20;
    private static final int DETAILS_MAX = 10;

    private Headline() {}

    /**
     * Returns the numbers {@code guarded}, {@code recoverable} and {@code unguarded} of the VMs that should run, the number that should be
     * {@code off}, and the first {@code causes} of {@code problems} in all. The {@code roles} of Windows clusters are counted
     * apart, whether or not they are monitored; the {@code guardedRoles} are known to fail over. An {@code occupied} host looks ready
     * for a reboot, and is not. The {@code mood} is good only if the status is Healthy, and there is no such host.
     */
    static ObjectNode of(GetStatusResponse status) {
        List<VmStatus> own =
                status.getVmsList().stream().filter(vm -> !vm.getWindowsRole()).toList();
        long roles = Stream.concat(
                        status.getVmsList().stream()
                                .filter(VmStatus::getWindowsRole)
                                .map(VmStatus::getName),
                        status.getWindowsClustersList().stream()
                                .flatMap(cluster -> cluster.getRolesList().stream())
                                .map(WindowsClusterPart::getName))
                .distinct()
                .count();
        int outside = status.getNodesList().stream()
                .mapToInt(NodeStatus::getOtherVmsCount)
                .sum();
        List<FaultGroup> groups = FaultGroup.of(FaultMessages.problems(status).toList());
        ObjectNode tree = JsonNodeFactory.instance
                .objectNode()
                .put("guarded", VmProtection.count(own, Protection.HIGHLY_AVAILABLE))
                .put("recoverable", VmProtection.count(own, Protection.REPLICA))
                .put("unguarded", VmProtection.count(own, Protection.NONE) + outside)
                .put(
                        "off",
                        own.stream()
                                .filter(vm -> vm.getDesired() == DesiredState.DESIRED_STATE_OFF)
                                .count())
                .put("outside", outside)
                .put("roles", roles)
                .put(
                        "guardedRoles",
                        status.getWindowsClustersList().stream()
                                .flatMap(cluster -> cluster.getRolesList().stream())
                                .filter(role -> role.getFailOver().getAnswer().equals(Grade.YES.text()))
                                .count())
                .put("problems", groups.size());
        Optional<NodeStatus> occupied = status.getNodesList().stream()
                .filter(node -> node.getStillRunningCount() > 0
                        || node.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS)
                .findFirst();
        tree.put("mood", mood(status, groups, occupied));
        occupied.ifPresent(node -> tree.putObject("occupied")
                .put("name", node.getName())
                .put("vms", node.getStillRunningCount())
                .put("isDraining", node.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS));
        ArrayNode causes = tree.putArray("causes");
        groups.stream().limit(CAUSES_MAX).forEach(group -> describe(group, causes.addObject()));
        return tree;
    }

    private static String mood(GetStatusResponse status, List<FaultGroup> groups, Optional<NodeStatus> occupied) {
        List<FaultGroup> unplanned = groups.stream()
                .filter(group -> !group.all().allMatch(Fault::isPlanned))
                .toList();
        boolean isUpdating = status.getNodesList().stream()
                .anyMatch(node -> node.getRollingUpdate().getOwnsPause() || node.hasTurnAnswers());
        if (!unplanned.isEmpty()) {
            return unplanned.stream().anyMatch(FaultGroup::isCritical)
                            || status.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR
                    ? "bad"
                    : "warn";
        } else if (!groups.isEmpty() || isUpdating) {
            return "busy";
        }
        return occupied.map(node -> node.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS ? "busy" : "warn")
                .orElse(status.getHealth() == ClusterHealth.CLUSTER_HEALTH_HEALTHY ? "good" : "bad");
    }

    private static void describe(FaultGroup group, ObjectNode cause) {
        Fault lead = group.lead();
        List<String> vms = group.vms();
        cause.put("title", group.title())
                .put("isCritical", group.isCritical())
                .put("isPlanned", group.all().allMatch(Fault::isPlanned))
                .put("kind", lead.kind().label())
                .put("cause", lead.cause().label())
                .put("remedy", lead.remedy().label())
                .put("subject", group.isOfEquals() ? "" : lead.subject())
                .put("vmCount", vms.size());
        // One VM's remedy may harm another, as when it overwrites a copy.
        boolean hasOneRemedy = !group.isOfEquals()
                || group.all().allMatch(each -> each.ownToDo().equals(lead.ownToDo()));
        cause.set("steps", steps(hasOneRemedy ? lead.toDo() : Remedy.NONE));
        vms.stream().sorted(NameOrder::compare).limit(Summaries.NAMES_LISTED).forEach(cause.putArray("vms")::add);
        lead.nodes().stream().map(NodeId::value).forEach(cause.putArray("nodes")::add);
        // What keeps VMs down is not folded away. A VM that only waits for another does not show the reason,
        // and the title tells of a decision.
        Optional<Fault> waiting = group.all()
                .filter(problem -> problem.kind() == FaultKind.VM_DOWN && problem.cause() != Cause.DECISION_NEEDED)
                .min(Comparator.comparing(problem -> problem.cause() == Cause.DEPENDENCY));
        waiting.ifPresent(problem -> cause.put("why", problem.text()));
        List<Fault> folded = group.all()
                .filter(problem -> !hasOneRemedy || !waiting.equals(Optional.of(problem)))
                .toList();
        cause.put("count", folded.size());
        ArrayNode details = cause.putArray("details");
        folded.stream()
                .limit(DETAILS_MAX)
                .forEach(problem -> details.addObject()
                        .put("text", problem.text())
                        .set("steps", steps(hasOneRemedy ? group.besidesLead(problem) : problem.toDo())));
    }

    private static ArrayNode steps(Remedy remedy) {
        ArrayNode steps = JsonNodeFactory.instance.arrayNode();
        RemedyMessages.toProto(remedy).forEach(step -> steps.add(ProtoJson.tree(step)));
        return steps;
    }
}
