package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateTask;
import io.drover.sim.shell.HostUpdates;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A rolling update starts no update or reboot command while the cluster is disarmed or stopped, while a VM runs on the
 * host, or while an update is still running there.
 */
final class UpdatesAreSafe extends Invariant {
    /** A command may have been on its way for this long when the records changed, in nanoseconds. */
    private static final long IN_FLIGHT = 1_000_000_000L;

    /** A VM that somebody starts or moves by hand has to be polled and reported first. */
    private static final long UNREPORTED = 3 * IN_FLIGHT;

    private final Executions executions;
    private long suspendedAt;
    private OptionalLong stoppedAt = OptionalLong.empty();

    UpdatesAreSafe(SimCluster cluster, Executions executions, Judgements judgements) {
        super("updates are safe", cluster, judgements);
        this.executions = executions;
        cluster.updates().onCommand(this::starts);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        long now = cluster.world().kernel().now();
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof ClusterSettings before
                    && before.failover().enabled()
                    && change.after() instanceof ClusterSettings after
                    && !after.failover().enabled()) {
                suspendedAt = now;
            } else if (change.after() instanceof Operation stop && stop.purpose() == Purpose.CLUSTER_STOP) {
                stoppedAt = stop.state().isFinal() ? OptionalLong.empty() : OptionalLong.of(stoppedAt.orElse(now));
            }
        }
    }

    private void starts(NodeId host, RollingUpdateTask task) {
        judges();
        obstacle(host, task).ifPresent(why -> broken(host + " starts " + task.text() + " while " + why));
    }

    private Optional<String> obstacle(NodeId host, RollingUpdateTask task) {
        long now = cluster.world().kernel().now();
        ClusterSettings settings = cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .orElse(cluster.plan().settings());
        if (!settings.failover().isEnabled(cluster.machine(host).clock().instant()) && now - suspendedAt > IN_FLIGHT) {
            return Optional.of("the cluster is disarmed");
        } else if (now - stoppedAt.orElse(now) > IN_FLIGHT) {
            return Optional.of("the cluster is stopped");
        } else if (cluster.updates().isUpdating(host)) {
            return Optional.of("an update is still running there");
        }
        return executions.all().keySet().stream()
                .filter(vm -> isKnownToRun(vm, host, now) && !excuses(Excuse.LEFT_RUNNING, mayRunDuring(task, vm)))
                .findFirst()
                .map(vm -> vm + " runs there");
    }

    private boolean isKnownToRun(VmId vm, NodeId host, long now) {
        Executions.Execution execution = executions.hosts(vm).get(host);
        return execution != null && now - execution.since() > (execution.isUnforeseen() ? UNREPORTED : IN_FLIGHT);
    }

    /** VMs that cannot move are saved, shut down or failed over only for the reboot. */
    private boolean mayRunDuring(RollingUpdateTask task, VmId vm) {
        boolean failsOver = executions
                .record(vm)
                .filter(record -> record.spec().plannedFailover())
                .isPresent();
        HostUpdates updates = cluster.updates();
        return updates.isPermitted(Immovable.RUN)
                || (task == RollingUpdateTask.COMMAND
                        && (failsOver
                                || updates.isPermitted(Immovable.SAVE)
                                || updates.isPermitted(Immovable.SHUT_DOWN)));
    }
}
