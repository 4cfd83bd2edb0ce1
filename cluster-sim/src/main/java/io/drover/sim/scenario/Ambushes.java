package io.drover.sim.scenario;

import io.drover.coordination.Epoch;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.StoppedRole;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.SimReplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Triggers each pending ambush as soon as the cluster reaches its point. */
final class Ambushes {
    private final Kernel kernel;
    private final Consumer<Act> perform;
    private final List<Act.Ambush> laid = new ArrayList<>();
    private boolean isOver;

    Ambushes(SimCluster cluster, Consumer<Act> perform) {
        this.kernel = cluster.world().kernel();
        this.perform = perform;
        cluster.world()
                .ensemble()
                .writes()
                .observe((writer, epoch, changed) ->
                        changed.forEach(change -> point(change).ifPresent(this::reached)));
        cluster.world().watchGuests((host, state) -> point(state).ifPresent(this::reached));
        cluster.world().replication().watch(event -> reached(point(event)));
        cluster.updates()
                .onCommand((host, task) ->
                        reached(task == RollingUpdateTask.COMMAND ? Act.Point.UPDATING : Act.Point.REBOOTING));
    }

    void lay(Act.Ambush ambush) {
        laid.add(ambush);
    }

    /** Cancels all ambushes once everything is repaired. */
    void end() {
        isOver = true;
        laid.clear();
    }

    private static Optional<Act.Point> point(Ensemble.Changed change) {
        Object after = change.after();
        if (after instanceof NodeRecord node && node.fencing() == FencingState.FENCING) {
            return Optional.of(Act.Point.FENCING);
        } else if (after instanceof NodeRecord node && node.fencing() == FencingState.FENCED) {
            return Optional.of(Act.Point.FENCED);
        } else if (after instanceof NodeRecord node
                && change.before() instanceof NodeRecord before
                && !node.stoppedRoles().equals(before.stoppedRoles())) {
            return node.stoppedRoles().stream()
                    .filter(role -> !before.stoppedRoles().contains(role))
                    .findFirst()
                    .map(role -> point(role.stage()));
        } else if (after instanceof VmRecord vm && vm.phase() instanceof Phase.Assigned) {
            return Optional.of(Act.Point.ASSIGNED);
        } else if (after instanceof VmRecord vm && vm.phase() instanceof Phase.Migrating) {
            return Optional.of(Act.Point.MIGRATING);
        } else if (after instanceof VmRecord vm && vm.replica().isFailoverPending()) {
            return Optional.of(Act.Point.REPLICA_CHOSEN);
        } else if (after instanceof VmRecord vm && vm.replica().underWay().isPresent()) {
            return point(vm.replica().underWay().get().stage());
        } else if (after instanceof Operation operation
                && operation.kind() == OperationKind.REPLICA_FAILOVER
                && change.before() == null) {
            return Optional.of(Act.Point.REPLICA_REQUESTED);
        } else if (after instanceof VoterSet) {
            return Optional.of(Act.Point.VOTERS);
        }
        return after instanceof Epoch ? Optional.of(Act.Point.EPOCH) : Optional.empty();
    }

    private static Optional<Act.Point> point(PlannedFailover.Stage stage) {
        return switch (stage) {
            case CHECKING -> Optional.of(Act.Point.CHECKING);
            case SYNCHRONIZING -> Optional.of(Act.Point.SYNCHRONIZING);
            case CANCELLING, REVERSING, NOT_BEGUN, CANCELLED, REVERSED, NOT_REVERSED -> Optional.empty();
        };
    }

    private static Act.Point point(StoppedRole.Stage stage) {
        return switch (stage) {
            case STOPPING -> Act.Point.ROLE_STOPPING;
            case OFF -> Act.Point.ROLE_OFF;
            case STARTING -> Act.Point.ROLE_STARTING;
            case BACK -> Act.Point.ROLE_BACK;
        };
    }

    private static Optional<Act.Point> point(GuestState state) {
        return switch (state) {
            case RUNNING -> Optional.of(Act.Point.EXECUTES);
            case PAUSED -> Optional.of(Act.Point.PAUSED);
            case ARRIVED -> Optional.of(Act.Point.ARRIVED);
            case OFF, SAVED, INCOMING, DEPARTED -> Optional.empty();
        };
    }

    private static Act.Point point(SimReplication.Event event) {
        return switch (event) {
            case FAILING_OVER -> Act.Point.FAILING_OVER;
            case FAILED_OVER -> Act.Point.FAILED_OVER;
            case PREPARING -> Act.Point.PREPARING;
            case PREPARED -> Act.Point.PREPARED;
            case PREPARATION_CANCELLED -> Act.Point.PREPARATION_CANCELLED;
            case REVERSING -> Act.Point.REVERSING;
            case REVERSED -> Act.Point.REVERSED;
            case TEST_CREATED -> Act.Point.TEST_CREATED;
            case TEST_STARTED -> Act.Point.TEST_STARTED;
            case TEST_REMOVED -> Act.Point.TEST_REMOVED;
        };
    }

    private void reached(Act.Point point) {
        if (laid.isEmpty()) {
            return;
        }
        for (Act.Ambush ambush : List.copyOf(laid)) {
            if (ambush.point() == point) {
                laid.remove(ambush);
                ambush.then().forEach(this::plan);
            }
        }
    }

    private void plan(Scenario.Moment moment) {
        // Defer even a zero delay, because the triggering event is still being handled.
        kernel.plan(kernel.now() + Math.max(1, moment.at().toNanos()), () -> {
            if (!isOver) {
                moment.acts().forEach(perform);
            }
        });
    }
}
