package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Resumes;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.update.HostTurn;
import io.drover.model.update.RollingUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Marks the problems that every rolling update causes on its current host. The status still lists them, but nobody is
 * notified. Each is excused only for as long as it normally lasts, because the update's own limit may be hours. Pure.
 */
final class PlannedFaults {
    /** Firmware and Windows updates can make a reboot this long. */
    private static final Duration REBOOT = Duration.ofMinutes(30);

    /** How long a resumed host may take to start a VM that waits for nothing else. */
    private static final Duration START = Duration.ofMinutes(2);

    private final ClusterView view;
    private final NodeView host;
    private final HostTurn turn;
    private final boolean isRebooting;

    private PlannedFaults(ClusterView view, NodeView host, HostTurn turn) {
        this.view = view;
        this.host = host;
        this.turn = turn;
        RollingUpdate run = new RollingUpdateState(view).run();
        // A command that both updates and reboots may run for a long time before the host goes down.
        Instant since = run.stage() == RollingUpdate.Stage.WORKING
                ? view.now().minus(NodeStates.sessionless(host, view))
                : run.changedAt().orElse(Instant.EPOCH);
        this.isRebooting = turn.reboot().isPresent() && view.now().isBefore(since.plus(REBOOT));
    }

    /** Returns the problems in the same order. */
    static List<Fault> marked(List<Fault> problems, ClusterView view) {
        return withCatchingUp(ofCurrentHost(problems, view), view).stream()
                .map(fault -> waitsForItsTurn(fault, view) ? fault.planned(true) : fault)
                .toList();
    }

    /** Returns whether somebody has started a VM, which only waits for those before it. Their own troubles are problems. */
    private static boolean waitsForItsTurn(Fault fault, ClusterView view) {
        return fault.kind() == FaultKind.VM_DOWN
                && fault.cause() == Cause.DEPENDENCY
                && view.operations().values().stream()
                        .anyMatch(operation -> operation.kind() == OperationKind.START
                                && operation.purpose() == Purpose.REQUEST
                                && !operation.state().isFinal()
                                && operation.vm().map(VmId::value).equals(Optional.of(fault.subject())));
    }

    /** A host's turn does not wait for the replication of other hosts' VMs to it. */
    private static List<Fault> withCatchingUp(List<Fault> problems, ClusterView view) {
        Optional<NodeId> updated =
                new RollingUpdateState(view).catchingUp().filter(node -> Reports.isHeard(view, node));
        return updated.isEmpty()
                ? problems
                : problems.stream()
                        .map(fault -> isBehind(fault, updated.get(), view) ? fault.planned(true) : fault)
                        .toList();
    }

    private static boolean isBehind(Fault fault, NodeId replicaHost, ClusterView view) {
        return fault.kind() == FaultKind.REPLICATION_FAILING
                && view.vm(new VmId(fault.subject()))
                        .flatMap(vm -> Replicas.hostOf(view, vm))
                        .filter(replicaHost::equals)
                        .isPresent();
    }

    private static List<Fault> ofCurrentHost(List<Fault> problems, ClusterView view) {
        RollingUpdateState state = new RollingUpdateState(view);
        return state.run().pending().stream()
                .findFirst()
                .filter(_ -> state.isLed())
                .flatMap(view::node)
                .flatMap(host -> new UpdatedHost(view, host).turn().map(turn -> new PlannedFaults(view, host, turn)))
                .map(update -> problems.stream()
                        .map(fault -> fault.planned(fault.isPlanned() || update.isPlanned(fault)))
                        .toList())
                .orElse(problems);
    }

    private boolean isPlanned(Fault fault) {
        boolean isOfHost = fault.subject().equals(host.id().value());
        boolean isOnHost = fault.nodes().equals(List.of(host.id()));
        return switch (fault.kind()) {
            case NODE_AWAY, NODE_DOWN -> isOfHost && isBooting() && !NodeProblems.hasTakenRoleDown(host.record(), view);
            case NODE_UNHEALTHY -> isOfHost && fault.cause() != Cause.HARDWARE_FAULT && isBooting();
            case WINDOWS_CLUSTER -> isOfHost && isRebooting;
            case WINDOWS_CLUSTER_DEGRADED ->
                isOnHost && isRebooting && fault.vms().isEmpty();
            case QUORUM_AT_RISK, VM_UNMONITORED -> isOnHost && isBooting();
            case VM_KEPT -> isStoppedForUpdate(fault) && (isRebooting || new UpdatedHost(view, host).isUp());
            case VM_DOWN, VM_PAUSED, VM_HUNG -> isStoppedForUpdate(fault) && isOnHost && isStarting(fault);
            case REPLICATION_FAILING, REPLICATION_UNKNOWN -> isRebooting && isReplicatedByHost(fault);
            default -> false;
        };
    }

    /** A host that fails after its resume is news. */
    private boolean isBooting() {
        return isRebooting && host.record().isPausedByUpdate();
    }

    private boolean isStoppedForUpdate(Fault fault) {
        return new UpdatedHost(view, host).hasStopped(new VmId(fault.subject()));
    }

    private boolean isStarting(Fault fault) {
        if (fault.kind() == FaultKind.VM_HUNG && fault.cause() != Cause.SLOW_START) {
            return false;
        }
        return fault.cause() == Cause.DEPENDENCY
                || fault.cause() == Cause.NO_SLOT
                || Resumes.after(view, host.id(), turn.drain())
                        .filter(resume -> isRecent(resume.createdAt()) || isRetried(new VmId(fault.subject())))
                        .isPresent();
    }

    /** Once its restarts are used up, the update fails, and that one message names the VM. */
    private boolean isRetried(VmId name) {
        return view.vm(name).stream()
                .flatMap(vm -> vm.failures().stream())
                .anyMatch(failure -> failure.isOwn() && failure.node().equals(host.id()) && isRecent(failure.at()));
    }

    private boolean isRecent(Instant start) {
        return view.now().isBefore(start.plus(START));
    }

    /** The last report of a host that is away may be lost, so the other side's word counts too. */
    private boolean isReplicatedByHost(Fault fault) {
        return view.vm(new VmId(fault.subject()))
                .filter(vm -> vm.phase().node().equals(Optional.of(host.id()))
                        || new Replications(view)
                                .of(vm)
                                .filter(found -> isHost(found.facts().peer()))
                                .isPresent())
                .isPresent();
    }

    /** Hyper-V names the other server by its DNS name. */
    private boolean isHost(String server) {
        return server.split("\\.", -1)[0].equalsIgnoreCase(host.host().computer());
    }
}
