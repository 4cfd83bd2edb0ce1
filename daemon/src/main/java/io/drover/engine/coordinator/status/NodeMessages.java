package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.failover.SilentHost;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.text.Summaries;
import io.drover.model.windows.WindowsNotes;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Says what is wrong with a node and what is being done there. Pure. */
public final class NodeMessages {
    private NodeMessages() {}

    /** Returns nothing if there is nothing to say. */
    public static String of(NodeView node, NodeState state, ClusterView view) {
        List<String> parts = new ArrayList<>();
        switch (state) {
            case ISOLATED -> {
                boolean isOnlyOfWindows =
                        OwnQuorum.isUnneeded(view) && !node.record().isExpectedBack(view.now());
                parts.add(isOnlyOfWindows ? silentInWindows(node, view) : NodeStates.isolated(node, view));
                if (!node.record().windows().roles().isEmpty()) {
                    parts.add("Windows does not wait for Drover to fail its roles over");
                }
            }
            case JOINING ->
                parts.add(NodeStates.isWithoutLease(node) ? "holds no lease" : "waiting for its first report");
            case DOWN ->
                parts.add(
                        mayStillRunVms(node, view)
                                ? "its agent does not answer, but its VMs may still be running: "
                                        + new SilentHost(view, node).doubt()
                                : mayStillRunRoles(node, view)
                                        ? "its agent does not answer, but its Windows cluster still counts on it, so"
                                                + " its roles may be running"
                                        : down(node, view));
            case QUARANTINED ->
                parts.add("failed " + Summaries.times(node.record().departures().size())
                        + " recently; accepts no VMs until "
                        + node.record()
                                .quarantinedUntil()
                                .map(until ->
                                        until.truncatedTo(ChronoUnit.SECONDS).toString())
                                .orElse("the quarantine is cleared"));
            case UP, PAUSED -> {}
        }
        HostHealth.worst(node, view)
                .ifPresent(probe -> parts.add("health check " + probe.name() + " "
                        + probe.level().name().toLowerCase(Locale.ROOT) + ": " + probe.evidence()));
        HostHealth.whySpared(node, view).ifPresent(parts::add);

        NodeStates.byItsReport(node).ifPresent(why -> parts.add(why + ", so it accepts no VMs"));
        view.operations().values().stream()
                .filter(operation -> operation.state() == OperationState.RUNNING
                        && operation.node().equals(Optional.of(node.id())))
                .map(NodeMessages::progress)
                .forEach(parts::add);
        WindowsDrains.refusal(view, node.id()).ifPresent(why -> parts.add(why + "; Drover keeps asking"));
        if (node.record().drainStatus() == DrainStatus.FAILED) {
            parts.add("drain failed: "
                    + node.record()
                            .drainOperation()
                            .flatMap(id -> Optional.ofNullable(view.operations().get(id)))
                            .map(Operation::message)
                            .orElse("its operation is no longer on record"));
        }
        return String.join("; ", parts);
    }

    private static String silentInWindows(NodeView node, ClusterView view) {
        return "is unresponsive"
                + new WindowsClusters(view)
                        .stateOf(node)
                        .map(state -> ", and its Windows cluster reports it as " + state.text())
                        .orElse("");
    }

    /** Returns whether a node that is down keeps highly available VMs because they may still be running. */
    static boolean mayStillRunVms(NodeView node, ClusterView view) {
        return view.vms().on(node.id()).stream().anyMatch(new SilentHost(view, node)::mayStillRun);
    }

    /** Returns whether a node that is down has roles, and its Windows cluster has not missed it. */
    static boolean mayStillRunRoles(NodeView node, ClusterView view) {
        return !node.record().windows().roles().isEmpty()
                && new WindowsClusters(view)
                        .stateOf(node)
                        .filter(state -> !state.isOut())
                        .isPresent();
    }

    private static String down(NodeView host, ClusterView view) {
        NodeRecord node = host.record();
        if (node.incarnation() == 0) {
            return "it has never joined";
        }
        if (node.fencing() == FencingState.LEFT) {
            return "it was shut down";
        }
        Set<VmId> roles = OtherVms.allRoles(view);
        boolean hasUnprotected = !roles.containsAll(node.unmanaged().vms())
                || view.vms().on(node.id()).stream()
                        .anyMatch(vm -> vm.spec().isUnleased() && !vm.spec().isRole());
        if (hasUnprotected && !PowerReadings.isOffNow(host, view)) {
            return "it failed, and the state of its VMs without high availability is unknown";
        } else if (!node.windows().roles().isEmpty()) {
            return "it failed, and its Windows cluster does not say what has become of its roles";
        } else if (node.isDrained() || node.windows().isEmptied()) {
            return "it has gone away after its drain, and runs no VMs";
        }
        return node.windows().loss().filter(WindowsNotes.RoleLoss::isNodeOut).isPresent()
                ? "it failed, and Windows fails its roles over"
                : "it failed, and runs no VMs";
    }

    /** Describes an operation's progress. */
    private static String progress(Operation operation) {
        long done = operation.shownSteps().stream()
                .filter(step -> step.state().isFinal())
                .count();
        String waits = operation.shownSteps().stream()
                .filter(step -> !step.state().isFinal() && !step.message().isEmpty())
                .map(step -> step.vm() + " " + step.message())
                .findFirst()
                .map(text -> " (" + text + ")")
                .orElse("");
        return operation.kind().text() + " " + operation.id() + ": " + done + " of "
                + Summaries.count(operation.shownSteps().size(), "VM") + waits;
    }
}
