package io.drover.api;

import io.drover.api.json.ProtoWords;
import io.drover.coordination.codec.Enums;
import io.drover.engine.coordinator.health.GuestResets;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.DesiredState;
import io.drover.model.GuestReport;
import io.drover.model.NodeId;
import io.drover.model.Phase;
import io.drover.model.Vitals;
import io.drover.model.VmRecord;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.VmStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Words the problems of storage, fencing devices and guests that are failing, and of VMs that are unsafe. Pure. */
final class HealthProblems {
    /** A VM that is not running this long after its start began is stuck. */
    private static final Duration LONG_START = Duration.ofSeconds(30);

    private HealthProblems() {}

    /** Returns one problem for each share, however many hosts have lost it. */
    static List<String> ofStorage(ClusterView view) {
        Map<String, List<NodeId>> losers = new TreeMap<>();
        view.findings()
                .health()
                .lostSince()
                .keySet()
                .forEach(loss -> losers.computeIfAbsent(loss.share(), unused -> new ArrayList<>())
                        .add(loss.node()));
        List<String> problems = new ArrayList<>();
        losers.forEach((share, nodes) -> {
            boolean isReached =
                    heard(view).anyMatch(node -> node.abilities().reach(share).isReached());
            problems.add("storage " + share + " is not reached by "
                    + (isReached || nodes.size() == 1
                            ? Summaries.names(nodes)
                            : "any host; no VM is moved, and the guests keep their memory"));
        });
        return problems;
    }

    /** Returns one problem for each node whose devices fail a test. */
    static List<String> ofDevices(ClusterView view) {
        Map<NodeId, String> problems = new TreeMap<>();
        heard(view)
                .flatMap(node -> node.report().stream())
                .forEach(report -> report.health()
                        .deviceFaults()
                        .forEach((node, fault) -> problems.putIfAbsent(
                                node,
                                "the fencing device of node " + node + " " + fault + " (asked by " + report.node()
                                        + ")")));
        return List.copyOf(problems.values());
    }

    private static Stream<NodeView> heard(ClusterView view) {
        return view.nodes().values().stream().filter(node -> NodeStates.isHeard(node, view.now()));
    }

    /** Returns the problem of a VM that is wanted and has a host, but does not execute or answer. */
    static Optional<String> ofGuest(VmRecord vm, VmStatus.Builder status, ClusterView view) {
        if (!(vm.phase() instanceof Phase.Placed placed) || vm.desired() != DesiredState.RUNNING) {
            return Optional.empty();
        }
        String subject = "VM " + vm.id() + " is ";
        String why = status.getMessage().isEmpty() ? "" : ": " + status.getMessage();
        Vitals vitals = Reports.guest(view, vm.id(), placed.owner())
                .map(GuestReport::vitals)
                .orElse(Vitals.UNKNOWN);
        if (vitals == Vitals.SILENT) {
            return Optional.of(subject + "silent: " + reason(status) + "; "
                    + GuestResets.hindrance(view, vm)
                            .map(hindrance -> "it is not reset, because " + hindrance)
                            .orElse("it is reset after "
                                    + DurationText.format(vm.spec().resetAfter())));
        } else if (vitals == Vitals.STALLED) {
            boolean isTold = view.node(placed.owner())
                    .flatMap(node -> node.abilities().lostShare(vm.spec()))
                    .isPresent();
            return isTold ? Optional.empty() : Optional.of(subject + "stalled: " + reason(status));
        }
        Instant since = status.hasSince() ? Times.fromProto(status.getSince()) : view.since();
        boolean lasts = since.plus(LONG_START).isBefore(view.now());
        return switch (Enums.VM_STATE.fromProto(status.getState())) {
            // A move pauses or saves a guest for a moment.
            case PAUSED, SAVED ->
                vm.stopRequest().isEmpty()
                                && (lasts
                                        || view.operations().values().stream()
                                                .noneMatch(operation ->
                                                        !operation.state().isFinal()))
                        ? Optional.of(subject + ProtoWords.of(status.getState()).toLowerCase(Locale.ROOT) + why)
                        : Optional.empty();
            case STARTING -> lasts ? Optional.of(subject + "stalled: its start does not end" + why) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static String reason(VmStatus.Builder status) {
        return status.getMessage().isEmpty() ? "it does not answer" : status.getMessage();
    }

    /**
     * Returns the VMs that could not fail over for want of something. While a host is away or VMs are moving, that is
     * expected, and the cause is told by itself.
     */
    static List<String> ofUnsafeVms(ClusterView view, Validation validation) {
        boolean isAtRest = view.nodes().values().stream()
                        .allMatch(node -> node.record().witness()
                                || NodeStates.closed(node, view).isEmpty())
                && view.findings().health().lostSince().isEmpty()
                && view.operations().values().stream()
                        .allMatch(operation -> operation.state().isFinal());
        return validation.failovers().entrySet().stream()
                .filter(vm -> isAtRest && vm.getValue().finding() == Validation.Finding.HOSTS_LACK)
                .sorted(Map.Entry.comparingByKey())
                .map(vm -> "VM " + vm.getKey() + " could not fail over: "
                        + vm.getValue().why())
                .toList();
    }
}
