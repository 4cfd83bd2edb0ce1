package io.drover.cli.output;

import com.google.protobuf.ProtocolMessageEnum;
import com.google.protobuf.Timestamp;
import io.drover.cli.output.Shortlist.Length;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Protection;
import io.drover.platform.messages.FaultMessages;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster at a glance: overall health, current activity, then nodes and VMs. */
public final class StatusView {
    private static final Set<FaultKind> OF_A_NODE = EnumSet.of(
            FaultKind.NODE_DOWN, FaultKind.NODE_QUARANTINED, FaultKind.DRAIN_FAILED, FaultKind.NODE_UNHEALTHY);

    private static final Length NODES = new Length(8, 5);
    private static final Length VMS = new Length(20, 8);

    /** Of problems, operations and the other lists whose items all need attention. */
    private static final Length FEW = new Length(4, 3);

    private final GetStatusResponse status;
    private final Instant at;
    private final boolean colours;
    private final boolean isWhole;

    /** Ages are relative to the status's own timestamp. */
    public StatusView(GetStatusResponse status, boolean colours) {
        this(status, colours, false);
    }

    /** @param isWhole whether long lists are shown whole */
    public StatusView(GetStatusResponse status, boolean colours, boolean isWhole) {
        this.isWhole = isWhole;
        this.status = status;
        this.at = Quantities.instant(status.getAt());
        this.colours = colours;
    }

    /** Returns whether the agent has neither a coordinator nor any records. */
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

    /** Renders the verdict, and then the tables. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(verdict());
        Shortlist<NodeStatus> nodes = shortlist(status.getNodesList(), NODES, StatusTables::needsAttention);
        addTable(
                lines,
                nodes,
                "node",
                shown -> StatusTables.nodes(shown, toldAbove(), !VmProtection.isLeftToWindows(status), colours));
        addTable(
                lines,
                shortlist(sortedVms(), VMS, StatusTables::needsAttention),
                "VM",
                shown -> StatusTables.vms(shown, at, colours));
        List<VmStatus> replicated =
                sortedVms().stream().filter(VmStatus::hasReplication).toList();
        addTable(
                lines,
                shortlist(replicated, VMS, ReplicationView::needsAttention),
                "replicated VM",
                shown -> ReplicationView.table(shown, colours));
        for (WindowsCluster windows : status.getWindowsClustersList()) {
            addTable(
                    lines,
                    shortlist(WindowsView.partsOf(windows), VMS, WindowsView::needsAttention),
                    "Windows cluster part",
                    shown -> WindowsView.table(windows.getName(), shown).lines(colours));
        }
        return lines;
    }

    private <T> Shortlist<T> shortlist(List<T> all, Length length, Predicate<T> needsAttention) {
        return Shortlist.of(all, isWhole ? Length.ANY : length, needsAttention);
    }

    private static <T> void addTable(
            List<String> lines, Shortlist<T> list, String noun, Function<List<T>, List<String>> table) {
        if (!list.shown().isEmpty() || list.omitted() > 0) {
            lines.add("");
            lines.addAll(list.shown().isEmpty() ? List.of() : table.apply(list.shown()));
            list.rest(noun).ifPresent(lines::add);
        }
    }

    /** Renders the first few items under one label. */
    private <T> List<String> few(String label, List<T> all, String noun, Function<T, List<String>> text) {
        Shortlist<T> list = shortlist(all, FEW, item -> true);
        List<String> lines = new ArrayList<>();
        Stream.concat(list.shown().stream().map(text).flatMap(List::stream), list.rest(noun).stream())
                .forEach(each -> lines.add(line(lines.isEmpty() ? label : "", each)));
        return lines;
    }

    /** Renders one row per VM. */
    public List<String> vms() {
        return StatusTables.vms(sortedVms(), at, colours);
    }

    private List<VmStatus> sortedVms() {
        return status.getVmsList().stream()
                .sorted(Comparator.comparing(VmStatus::getName, NameOrder::compare))
                .toList();
    }

    /** Renders one row per node. */
    public List<String> nodes() {
        return StatusTables.nodes(status.getNodesList(), Set.of(), true, colours);
    }

    /** Returns the nodes whose message is the text of a problem that the verdict tells in full. */
    private Set<String> toldAbove() {
        return shortlist(problems(), FEW, group -> true).shown().stream()
                .map(FaultGroup::lead)
                .filter(lead -> OF_A_NODE.contains(lead.kind()))
                .map(Fault::subject)
                .collect(Collectors.toSet());
    }

    private List<FaultGroup> problems() {
        return FaultGroup.of(FaultMessages.problems(status).toList());
    }

    private List<String> verdict() {
        List<String> lines = new ArrayList<>();
        lines.add(line("cluster", status.getCluster() + "   " + health()));
        lines.add(line("coordinator", coordinator()));
        if (status.getQuorum().getVotersCount() > 0 && !VmProtection.isLeftToWindows(status)) {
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
        List<NodeStatus> withOthers = status.getNodesList().stream()
                .filter(node -> node.getOtherVmsCount() > 0)
                .toList();
        lines.addAll(few("unclustered", withOthers, "host", node -> List.of(unclustered(node))));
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
        Map<Boolean, List<OperationRecord>> operations = status.getOperationsList().stream()
                .collect(Collectors.partitioningBy(
                        operation -> operation.getState() == OperationState.OPERATION_STATE_RUNNING));
        lines.addAll(few(
                "now",
                operations.getOrDefault(true, List.of()),
                "operation",
                operation -> List.of(OperationView.summary(operation, at))));
        operations.getOrDefault(false, List.of()).stream()
                .filter(OperationRecord::hasFinishedAt)
                .max(Comparator.comparing(operation -> Quantities.instant(operation.getFinishedAt())))
                .ifPresent(last -> lines.add(line("last", ended(last))));
        List<FaultGroup> groups = problems();
        lines.addAll(few(groups.size() == 1 ? "problem" : "problems", groups, "problem", this::problem));
        lines.addAll(few("lately", FaultMessages.news(status).toList(), "event", this::news));
        lines.addAll(few("advice", status.getAdviceList(), "hint", List::of));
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

    private static String unclustered(NodeStatus node) {
        boolean isSilent =
                node.getState() == NodeState.NODE_STATE_DOWN || node.getState() == NodeState.NODE_STATE_ISOLATED;
        return (isSilent ? "last seen on " : "on ") + node.getName() + ": " + Summaries.names(node.getOtherVmsList());
    }

    private List<String> news(Fault news) {
        List<String> lines = new ArrayList<>();
        lines.add(Colour.YELLOW.paint(new FaultGroup(news, List.of()).title(), colours));
        news.details().forEach(detail -> lines.add("  " + detail));
        return lines;
    }

    /** Tells a cause in full, and what follows from it in short. */
    private List<String> problem(FaultGroup group) {
        List<String> lines = new ArrayList<>();
        Colour colour = group.isCritical() ? Colour.RED : Colour.YELLOW;
        String title = group.severityWord() + ": " + group.title();
        if (group.isOfEquals()) {
            String names = group.vms().isEmpty() ? "" : ": " + Summaries.names(group.vms());
            lines.add(colour.paint(title + names, colours));
            lines.add("  for example: " + group.lead().text());
        } else {
            lines.add(colour.paint(title, colours));
            group.lead().details().forEach(detail -> lines.add("  " + detail));
            group.effects().forEach(effect -> lines.add("  effect: " + effect));
        }
        int at = status.getProblemsList().indexOf(group.lead().text());
        if (at < status.getToDoCount() && !status.getToDo(at).isEmpty()) {
            lines.add("  to do: " + status.getToDo(at));
        }
        return lines;
    }

    private String health() {
        ClusterHealth health = status.getHealth();
        String votes = status.getQuorate() ? ", quorate" : ", no quorum";
        String quorum = (VmProtection.isLeftToWindows(status) ? "" : votes) + forced() + suspended();
        return switch (health) {
            case CLUSTER_HEALTH_HEALTHY -> Colour.GREEN.paint("Healthy", colours) + quorum;
            case CLUSTER_HEALTH_DEGRADED -> Colour.YELLOW.paint("Degraded", colours) + quorum;
            case CLUSTER_HEALTH_NO_COORDINATOR ->
                Colour.RED.paint("NoCoordinator", colours) + quorum + "; " + age(status);
            case CLUSTER_HEALTH_UNSPECIFIED, UNRECOGNIZED -> "unknown" + quorum;
        };
    }

    /** The problems of the lost hosts come first, and can leave no room for this one. */
    private String forced() {
        return FaultMessages.problems(status).anyMatch(problem -> problem.kind() == FaultKind.QUORUM_FORCED)
                ? ", " + Colour.YELLOW.paint("the quorum is forced", colours)
                : "";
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
        boolean needsNoSpare = count(Protection.HIGHLY_AVAILABLE) == 0 && count(Protection.REPLICA) > 0;
        boolean isTight = quorum.getSpare() == 0 && !(needsNoSpare && quorum.getAlive() == quorum.getVotersCount());
        Colour colour = quorum.getSpare() < 0 ? Colour.RED : isTight ? Colour.YELLOW : Colour.GREEN;
        return colour.paint(answering, colours) + ", " + quorum.getMajority() + " needed"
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
