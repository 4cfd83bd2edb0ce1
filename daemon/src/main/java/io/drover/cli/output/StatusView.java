package io.drover.cli.output;

import com.google.protobuf.ProtocolMessageEnum;
import com.google.protobuf.Timestamp;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultTitles;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Protection;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.VmHosts;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.FailoverPolicy;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster at a glance: overall health, current activity, then nodes and VMs. */
public final class StatusView {
    private static final Set<FaultKind> OF_A_NODE = EnumSet.of(
            FaultKind.NODE_DOWN, FaultKind.NODE_QUARANTINED, FaultKind.DRAIN_FAILED, FaultKind.NODE_UNHEALTHY);

    private final GetStatusResponse status;
    private final Instant at;
    private final boolean colours;

    /** Ages are relative to the status's own timestamp. */
    public StatusView(GetStatusResponse status, boolean colours) {
        this.status = status;
        this.at = Quantities.instant(status.getAt());
        this.colours = colours;
    }

    /** Returns whether the agent has neither a coordinator nor any records. One of release 0.7.0 gives no time. */
    public static boolean knowsNothing(GetStatusResponse status) {
        return status.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR
                && !status.hasKnownAt()
                && status.getVmsCount() == 0;
    }

    /** Says how old a status without a coordinator is. */
    public static String age(GetStatusResponse status) {
        if (knowsNothing(status)) {
            return "the nodes and VMs are not known";
        }
        Duration age = Quantities.between(status.getKnownAt(), Quantities.instant(status.getAt()));
        return "showing the last stored state"
                + (status.hasKnownAt() ? ", of " + Quantities.duration(age) + " ago" : "");
    }

    /** Renders the full status. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(verdict());
        lines.add("");
        lines.addAll(nodes(toldAbove()));
        if (status.getVmsCount() > 0) {
            lines.add("");
            lines.addAll(vms());
            lines.addAll(ReplicationView.table(status.getVmsList(), colours));
        }
        for (WindowsCluster windows : status.getWindowsClustersList()) {
            lines.add("");
            lines.addAll(WindowsView.lines(windows, colours));
        }
        return lines;
    }

    /** Renders one row per node. */
    public List<String> nodes() {
        return nodes(Set.of());
    }

    /** Returns the nodes whose message is the text of a problem that the verdict tells in full. */
    private Set<String> toldAbove() {
        return FaultGroup.of(FaultMessages.problems(status).toList()).stream()
                .map(FaultGroup::lead)
                .filter(lead -> OF_A_NODE.contains(lead.kind()))
                .map(Fault::subject)
                .collect(Collectors.toSet());
    }

    private List<String> nodes(Set<String> toldAbove) {
        Table table = new Table()
                .column("NODE")
                .column("STATE")
                .column("DRAIN")
                .column("LEASE")
                .column("VOTE")
                .column("HEARD")
                .numbers("VMS")
                .numbers("CPU")
                .numbers("MEMORY")
                .column("MESSAGE");
        for (NodeStatus node : status.getNodesList()) {
            boolean known = node.getMemoryTotal() > 0;
            table.row(
                    node.getName(),
                    StateLabels.state(node.getState()),
                    StateLabels.drain(node.getDrainStatus()),
                    StateLabels.lease(node.getLease()),
                    node.getVoter() ? (node.getWitness() ? "witness" : "yes") : "no",
                    node.hasHeardAgo() ? Quantities.age(node.getHeardAgo()) : "",
                    node.getWitness() ? "" : vmCount(node),
                    known ? Quantities.percent(node.getCpuLoad()) : "",
                    known
                            ? Quantities.share(node.getMemoryTotal() - node.getMemoryAvailable(), node.getMemoryTotal())
                            : "",
                    toldAbove.contains(node.getName()) ? "see above" : node.getMessage());
        }
        return table.lines(colours);
    }

    /** Counts a role once, whether or not it is monitored. */
    private static long vmCount(NodeStatus node) {
        return Stream.concat(node.getVmsList().stream(), node.getWindows().getRolesList().stream())
                .distinct()
                .count();
    }

    /** Renders one row per VM. */
    public List<String> vms() {
        Table table = new Table()
                .column("VM")
                .column("STATE")
                .column("NODE")
                .numbers("MEMORY")
                .numbers("CPUS")
                .column("PRIORITY")
                .column("SINCE")
                .column("MESSAGE");
        for (VmStatus vm : status.getVmsList().stream()
                .sorted(Comparator.comparing(VmStatus::getName, NameOrder::compare))
                .toList()) {
            table.row(
                    vm.getName(),
                    StateLabels.state(vm.getState()),
                    vm.hasMove()
                            ? vm.getMove().getSource() + " -> " + vm.getMove().getTarget()
                            : VmHosts.of(vm),
                    Quantities.bytes(vm.getMemory()),
                    vm.getCpus(),
                    StateLabels.priority(vm),
                    vm.hasSince() ? Quantities.duration(Quantities.between(vm.getSince(), at)) : "",
                    message(vm));
        }
        return table.lines(colours);
    }

    private static String message(VmStatus vm) {
        String protection = switch (vm.getCare()) {
            case CARE_WATCHED ->
                vm.getWindowsRole() && vm.getMessage().isEmpty()
                        ? "monitor only, Windows fails it over"
                        : "monitor only";
            case CARE_MOVED ->
                VmProtection.of(vm) == Protection.REPLICA ? "recoverable from a replica" : "migration only";
            default -> "";
        };
        // The message comes last, because it may end with a command.
        return Stream.of(
                        protection,
                        vm.hasMove() ? vm.getMove().getPercent() + " %" : "",
                        OperationView.withRemedy(vm.getMessage(), vm.getRemedy()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private List<String> verdict() {
        List<String> lines = new ArrayList<>();
        lines.add(line("cluster", status.getCluster() + "   " + health()));
        lines.add(line("coordinator", coordinator()));
        if (status.getQuorum().getVotersCount() > 0) {
            lines.add(line("voters", voters(status.getQuorum())));
        }
        lines.add(line(
                "nodes",
                counts(status.getNodesList().stream().map(NodeStatus::getState).toList())));
        lines.add(line(
                "vms",
                counts(status.getVmsList().stream().map(VmStatus::getState).toList())));
        // Without a coordinator, only the replicas on the answering host are known.
        if (!status.hasKnownAt() && status.getVmsList().stream().anyMatch(VmStatus::hasReplicaRecovery)) {
            lines.add(line("protection", protection()));
        }
        for (WindowsCluster windows : status.getWindowsClustersList()) {
            lines.add(line("windows", WindowsView.summary(windows)));
            windows.getNoticesList().forEach(notice -> lines.add(line("note", notice)));
        }
        for (NodeStatus node : status.getNodesList()) {
            if (node.getOtherVmsCount() > 0) {
                boolean isSilent = node.getState() == NodeState.NODE_STATE_DOWN
                        || node.getState() == NodeState.NODE_STATE_ISOLATED;
                lines.add(line(
                        "unclustered",
                        (isSilent ? "last seen on " : "on ") + node.getName() + ": "
                                + Summaries.names(node.getOtherVmsList())));
            }
        }
        if (status.getOpenNodesCount() > 0) {
            lines.add(line(
                    "access",
                    "unauthenticated: anyone who can reach "
                            + (status.getOpenNodesCount() == 1
                                    ? status.getOpenNodes(0)
                                    : "one of " + status.getOpenNodesCount() + " nodes")
                            + " controls the cluster"));
        }
        rollingUpdate().ifPresent(text -> lines.add(line("update", text + "   see: drover rolling-update status")));
        String label = "now";
        OperationRecord last = OperationRecord.getDefaultInstance();
        for (OperationRecord operation : status.getOperationsList()) {
            if (operation.getState() == OperationState.OPERATION_STATE_RUNNING) {
                lines.add(line(label, OperationView.summary(operation, at)));
                label = "";
            } else if (later(operation, last)) {
                last = operation;
            }
        }
        if (last.hasFinishedAt()) {
            lines.add(line("last", ended(last)));
        }
        lines.addAll(problems());
        label = "lately";
        for (Fault news : FaultMessages.news(status).toList()) {
            lines.add(line(label, Colour.YELLOW.paint(FaultTitles.of(new FaultGroup(news, List.of())), colours)));
            FaultTitles.details(news).forEach(detail -> lines.add(line("", "  " + detail)));
            label = "";
        }
        status.getAdviceList().forEach(advice -> lines.add(line("advice", advice)));
        return lines;
    }

    /** An update that has stopped by itself is a problem instead. */
    private Optional<String> rollingUpdate() {
        MaintenanceRecord run = status.getSettings().getMaintenance();
        if (run.getPendingCount() == 0 || (run.getRunner().isEmpty() && !run.getPaused())) {
            return Optional.empty();
        }
        Timestamp start = status.getSettings().getMaintenanceLead().getOrder().getAt();
        if (Quantities.instant(start).isAfter(at)) {
            return Optional.of("starts in " + Quantities.duration(Duration.between(at, Quantities.instant(start))));
        }
        int all = run.getDoneCount() + run.getFailedCount() + run.getPendingCount();
        String host = run.getRunner().isEmpty()
                ? "paused before " + run.getPending(0)
                : "at " + run.getPending(0) + " (" + StateLabels.of(run.getStage()) + ")";
        return Optional.of(host + ", " + run.getDoneCount() + " of " + all + " done");
    }

    private String protection() {
        String text = Stream.of(
                        Map.entry(Protection.HIGHLY_AVAILABLE, " highly available"),
                        Map.entry(Protection.REPLICA, " recoverable from replicas"),
                        Map.entry(Protection.NONE, " without failover"))
                .filter(kind -> count(kind.getKey()) > 0)
                .map(kind -> count(kind.getKey()) + kind.getValue())
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "no VM should run" : text;
    }

    private long count(Protection protection) {
        return VmProtection.count(status.getVmsList(), protection);
    }

    /** Tells each cause in full, and what follows from it in short. */
    private List<String> problems() {
        List<FaultGroup> groups = FaultGroup.of(FaultMessages.problems(status).toList());
        List<String> lines = new ArrayList<>();
        for (FaultGroup group : groups) {
            String label = !lines.isEmpty() ? "" : groups.size() == 1 ? "problem" : "problems";
            Colour colour = group.isCritical() ? Colour.RED : Colour.YELLOW;
            String title = FaultTitles.severity(group.isCritical()) + ": " + FaultTitles.of(group);
            if (group.isOfEquals()) {
                String names = group.vms().isEmpty() ? "" : ": " + Summaries.names(group.vms());
                lines.add(line(label, colour.paint(title + names, colours)));
                lines.add(line("", "  for example: " + group.lead().text()));
            } else {
                lines.add(line(label, colour.paint(title, colours)));
                FaultTitles.details(group.lead()).forEach(detail -> lines.add(line("", "  " + detail)));
                FaultTitles.effects(group).forEach(effect -> lines.add(line("", "  effect: " + effect)));
            }
            int at = status.getProblemsList().indexOf(group.lead().text());
            if (at < status.getToDoCount() && !status.getToDo(at).isEmpty()) {
                lines.add(line("", "  to do: " + status.getToDo(at)));
            }
        }
        return lines;
    }

    private String health() {
        ClusterHealth health = status.getHealth();
        String quorum = (status.getQuorate() ? ", quorate" : ", no quorum") + suspended();
        return switch (health) {
            case CLUSTER_HEALTH_HEALTHY -> Colour.GREEN.paint("Healthy", colours) + quorum;
            case CLUSTER_HEALTH_DEGRADED -> Colour.YELLOW.paint("Degraded", colours) + quorum;
            case CLUSTER_HEALTH_NO_COORDINATOR ->
                Colour.RED.paint("NoCoordinator", colours) + quorum + "; " + age(status);
            case CLUSTER_HEALTH_UNSPECIFIED, UNRECOGNIZED -> "unknown" + quorum;
        };
    }

    private String suspended() {
        FailoverPolicy policy = status.getSettings().getFailover();
        boolean over = policy.hasArmedAgainAt()
                && !Quantities.instant(policy.getArmedAgainAt()).isAfter(at);
        return policy.getDisarmed() && !over ? ", " + Colour.YELLOW.paint("automatic failover suspended", colours) : "";
    }

    private String voters(QuorumStatus quorum) {
        String answering = quorum.getAlive() + " of " + quorum.getVotersCount() + " answer";
        // A Replica failover needs a person anyway, who can force quorum.
        boolean needsNoSpare =
                quorum.getUnneeded() || (count(Protection.HIGHLY_AVAILABLE) == 0 && count(Protection.REPLICA) > 0);
        boolean isTight = quorum.getSpare() == 0 && !(needsNoSpare && quorum.getAlive() == quorum.getVotersCount());
        Colour colour = quorum.getSpare() < 0 ? Colour.RED : isTight ? Colour.YELLOW : Colour.GREEN;
        return colour.paint(answering, colours) + ", " + quorum.getMajority() + " needed"
                + (quorum.getUnneeded() ? "; no VM depends on them" : "")
                + (quorum.getChange().isEmpty() ? "" : "; next: " + quorum.getChange());
    }

    private String coordinator() {
        if (status.getCoordinator().isEmpty()) {
            return Colour.RED.paint("none", colours) + " (answered by " + status.getAnsweredBy() + ")";
        }
        String since = status.hasCoordinatorSince()
                ? ", for " + Quantities.duration(Quantities.between(status.getCoordinatorSince(), at))
                : "";
        return status.getCoordinator() + since;
    }

    private String ended(OperationRecord operation) {
        String who = operation.getActor().isEmpty() ? "" : " by " + operation.getActor();
        String why = operation.getReason().isEmpty() ? "" : " (\"" + operation.getReason() + "\")";
        return StateLabels.title(operation) + who + why + " " + StateLabels.of(operation.getState()) + " "
                + Quantities.duration(Quantities.between(operation.getFinishedAt(), at)) + " ago   see: drover op show "
                + operation.getId();
    }

    private static boolean later(OperationRecord one, OperationRecord other) {
        return one.hasFinishedAt()
                && (!other.hasFinishedAt()
                        || Quantities.instant(one.getFinishedAt()).isAfter(Quantities.instant(other.getFinishedAt())));
    }

    private String counts(List<? extends ProtocolMessageEnum> states) {
        if (states.isEmpty()) {
            return knowsNothing(status) ? "not known" : "none";
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        states.forEach(state -> counts.merge(StateLabels.of(state), 1, Integer::sum));
        String parts = counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        return states.size() + ": " + parts;
    }

    private static String line(String label, String text) {
        return (label + " ".repeat(Math.max(1, 13 - label.length())) + text).stripTrailing();
    }
}
