package io.drover.engine.coordinator.view;

import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.RoleStep;
import io.drover.model.update.HostTurn;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of one host in a rolling update, whoever leads that. Pure. */
public record UpdatedHost(ClusterView view, NodeView host) {
    /** A host that is still up this long after the order to reboot takes VMs that can run nowhere else again. */
    private static final Duration CLOSED_FOR_REBOOT = Duration.ofMinutes(2);

    /** VMs stay saved this long for a reboot that does not begin. It is longer because they would lose their memory. */
    private static final Duration SAVED_FOR_REBOOT = Duration.ofMinutes(10);

    /** Saved VMs that could start elsewhere wait this long for a host that has gone down for its reboot. */
    private static final Duration SAVED_DURING_REBOOT = Duration.ofMinutes(30);

    /** VMs that were shut down have no memory to lose, so they wait only as long as an ordinary reboot takes. */
    private static final Duration SHUT_DOWN_DURING_REBOOT = Duration.ofMinutes(4);

    /** How long VMs wait for the leader to resume their host, so that they start where they were. */
    private static final Duration RESUME_WAIT = Duration.ofSeconds(30);

    /** Returns the stored turn, if it is this host's. */
    public Optional<HostTurn> turn() {
        // Earlier releases have left the turn on record when it ended.
        return view.settings()
                .rollingUpdateLead()
                .turn()
                .filter(turn -> turn.node().equals(host.id()) && run().stage() != RollingUpdate.Stage.WAITING);
    }

    /** Returns whether the host has booted since the order; empty without an order, or if its agent has no boot id. */
    public Optional<Boolean> hasRebooted() {
        return turn().flatMap(HostTurn::reboot)
                .map(HostTurn.OrderedReboot::bootId)
                .filter(before -> !before.isEmpty())
                .map(before -> host.live()
                        .filter(live -> !live.bootId().equals(before))
                        .isPresent());
    }

    private Optional<HostTurn.OrderedReboot> pendingReboot() {
        boolean isDone = hasRebooted().orElse(host.record().incarnation() > run().incarnation());
        return turn().flatMap(HostTurn::reboot).filter(reboot -> !isDone);
    }

    /** Returns whether the host has been told to reboot, however long ago, and is not back yet. */
    public boolean isRebootPending() {
        return pendingReboot().isPresent();
    }

    /** Returns whether the host has returned from its reboot, and the update has yet to resume it. */
    public boolean isBackFromReboot() {
        return host.record().isPausedByUpdate() && hasRebooted().orElse(false);
    }

    /** Returns whether the host is about to reboot, so that a VM started there would lose power. */
    public boolean isRebootOrdered() {
        return pendingReboot()
                .filter(reboot -> view.now().isBefore(reboot.at().plus(CLOSED_FOR_REBOOT)))
                .isPresent();
    }

    /** Returns whether the host is in contact and is not shutting down. */
    public boolean isUp() {
        NodeState state = NodeStates.of(host, view);
        return (state == NodeState.UP || state == NodeState.PAUSED || state == NodeState.QUARANTINED)
                && host.report().filter(report -> report.health().isLeaving()).isEmpty();
    }

    /** Returns whether the update still needs the VMs that it has saved or shut down here to stay so. */
    public boolean keepsVmsStopped() {
        RollingUpdate run = run();
        boolean isWorkedOn = run.isAt(host.id())
                && (run.stage() == RollingUpdate.Stage.DRAINING || run.stage() == RollingUpdate.Stage.WORKING)
                && new RollingUpdateState(view).isLed();
        boolean isDraining = host.record().drainStatus() == DrainStatus.IN_PROGRESS;
        Duration limit = isUp() ? SAVED_FOR_REBOOT : SAVED_DURING_REBOOT;
        // A command that both updates and reboots may take any time before the host goes down.
        boolean isRebootDue = pendingReboot().isPresent()
                && (isWorkedOn
                        || run.changedAt()
                                .filter(at -> view.now().isBefore(at.plus(limit)))
                                .isPresent());
        return isRebootDue || ((isWorkedOn || isDraining || isAboutToResume()) && !NodeStates.isGone(host.record()));
    }

    /** Returns whether the host has been down for longer than an ordinary reboot takes. */
    public boolean isOverdue() {
        return NodeStates.isGone(host.record())
                && !view.now().isBefore(SignsOfLife.lastOrKnown(host, view).plus(SHUT_DOWN_DURING_REBOOT));
    }

    private boolean isAboutToResume() {
        Instant since = TimeOrder.later(run().changedAt().orElse(Instant.EPOCH), SignsOfLife.knownSince(host, view));
        return run().isAt(host.id())
                && new RollingUpdateState(view).isLed()
                && view.now().isBefore(since.plus(RESUME_WAIT));
    }

    /** Returns the VMs that run on the host or are on their way to it, except those that the update's drain may leave. */
    public List<VmId> blockingVms() {
        Optional<Operation> drain = turn().map(turn -> view.operations().get(turn.drain()));
        Stream<VmId> managed = view.vms().on(host.id()).stream()
                .filter(vm -> !vm.spec().isWatched() && !Reports.isKeptSaved(view, vm))
                .map(VmRecord::id)
                .filter(vm -> drain.filter(known -> leavesRunning(known, vm)).isEmpty());
        Stream<VmId> others =
                drain.filter(known -> known.policy().leavesOthers()).isPresent()
                        ? Stream.empty()
                        : OtherVms.left(view, host.id()).stream().flatMap(obstacle -> obstacle.vm().stream());
        Stream<VmId> failingOver =
                PlannedFailovers.needing(view, view.vms(), host.id()).stream().map(VmRecord::id);
        return Stream.of(managed, others, failingOver, blockingRoles(drain))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /** Returns the roles that run on the host or are about to, except those that the drain has left running. */
    private Stream<VmId> blockingRoles(Optional<Operation> drain) {
        Set<String> left = drain.filter(known -> known.policy().immovable() == Immovable.RUN).stream()
                .flatMap(known -> known.roles().stream())
                .filter(RoleStep::isKept)
                .map(RoleStep::group)
                .collect(Collectors.toSet());
        Stream<VmId> running = WindowsClusters.answerOf(host, view).stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(role -> !role.state().isAtRest() && !left.contains(role.group()))
                .map(WindowsCluster.Role::vm);
        return Stream.concat(
                running,
                host.record().stoppedRoles().stream()
                        .filter(StoppedRole::isReturning)
                        .map(stopped -> stopped.role().vm()));
    }

    /** Returns whether the update has saved a VM or shut it down for this host's turn. */
    public boolean hasStopped(VmId vm) {
        return turn().map(turn -> view.operations().get(turn.drain()))
                .filter(drain -> drain.policy().immovable().stopsVm())
                .flatMap(drain -> drain.step(vm))
                .filter(OperationStep::isKept)
                .isPresent();
    }

    private static boolean leavesRunning(Operation drain, VmId vm) {
        return (drain.policy().immovable() == Immovable.RUN || drain.policy().defersPlannedFailovers())
                && drain.step(vm).filter(OperationStep::isKept).isPresent();
    }

    private RollingUpdate run() {
        return new RollingUpdateState(view).run();
    }
}
