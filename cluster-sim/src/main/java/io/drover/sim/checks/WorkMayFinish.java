package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Truth;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A guest that is shutting down loses its power, and a migration is cancelled, only on a person's order or for a need.
 * The limits are those of the manual, and deliberately not the product's constants.
 */
final class WorkMayFinish extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final Duration IDLE_SHUTDOWN = Duration.ofMinutes(2);
    private static final Duration LONGEST_SHUTDOWN = Duration.ofHours(1);
    private static final Duration IDLE_MIGRATION = Duration.ofMinutes(30);
    private static final Duration SHUTDOWN_SCRIPT = Duration.ofMinutes(8);
    private static final Duration LEAST_FOR_MOVES = Duration.ofMinutes(2);

    /** Agents have their own clocks, and count from before their calls take effect. */
    private static final long TOLERANCE = 10 * SECOND;

    /** How long after its cause a call may take effect, and how long before a deadline. */
    private static final long NEAR = 45 * SECOND;

    private final Executions executions;
    private final RecentFacts<NodeId> troubled;
    private final Map<NodeId, Long> incarnations = new HashMap<>();
    private final RecentFacts<VmId> toBeTurnedOff;

    WorkMayFinish(SimCluster cluster, Executions executions, Judgements judgements) {
        super("work may finish", cluster, judgements);
        this.executions = executions;
        this.troubled = new RecentFacts<>(cluster.world().kernel(), NEAR);
        this.toBeTurnedOff = new RecentFacts<>(cluster.world().kernel(), NEAR);
    }

    @Override
    void poll(long now) {
        for (Machine machine : cluster.world().machines()) {
            NodeId host = machine.id();
            Optional<SimAgent> agent = cluster.agent(host);
            long incarnation = agent.map(SimAgent::incarnation).orElse(0L);
            boolean isLeased =
                    agent.filter(found -> found.leaseState() == LeaseState.HELD).isPresent();
            boolean isSame = Objects.equals(incarnations.put(host, incarnation), incarnation);
            if (!isLeased
                    || !isSame
                    || !machine.agent().isResponsive()
                    || !cluster.isServing(host)
                    || !machine.hypervisor().shares().areSound()
                    || !cluster.world().network().linksToAllAttached(machine.number())
                    || !agent.orElseThrow().store().canConnect()) {
                troubled.note(host);
            }
        }
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VmRecord before && isToBeTurnedOff(before)) {
                toBeTurnedOff.note(before.id());
            }
        }
    }

    private static boolean isToBeTurnedOff(VmRecord vm) {
        return vm.stopRequest().filter(StopRequest::turnOff).isPresent();
    }

    @Override
    void cutsShutdown(Truth.Work work) {
        judges();
        poll(now());
        Optional<VmRecord> owned =
                executions.record(work.vm()).filter(vm -> vm.phase().nodes().contains(work.host()));
        if (owned.isEmpty()) {
            return;
        }
        boolean isOrdered = isToBeTurnedOff(owned.get()) || toBeTurnedOff.wasTrue(work.vm());
        Duration timeout = settings().shutdownTimeout();
        boolean isStrict = !timeout.equals(IDLE_SHUTDOWN)
                || owned.get()
                        .stopRequest()
                        .flatMap(request -> operation(request.operation()))
                        .filter(this::cannotWait)
                        .isPresent();
        boolean isOver = hasPassed(work.begunAt(), isStrict ? timeout : LONGEST_SHUTDOWN)
                || hasPassed(work.activeAt(), IDLE_SHUTDOWN);
        if (!isOrdered && !isOver && !excuses(Excuse.RESET_WHEN_HUNG, executions.mayBeReset(work.vm(), work.host()))) {
            broken(work.vm() + " on " + work.host() + " is turned off " + describe(work) + " of its shutdown");
        }
    }

    @Override
    void cancelsMigration(Truth.Work work, NodeId target) {
        judges();
        poll(now());
        VmRecord vm = executions.record(work.vm()).orElse(null);
        if (vm == null || !(vm.phase() instanceof Phase.Migrating migrating)) {
            // Its attempt is over, so the guest must not arrive.
            return;
        }
        boolean isOrdered = vm.desired() == DesiredState.OFF
                || cluster.manualCancels().isCancelledSince(vm.id(), work.begunAt() - NEAR)
                || operation(migrating.operation())
                        .filter(operation -> operation.cancelRequested() || cannotWait(operation))
                        .isPresent();
        Duration timeout = settings().migrationTimeout();
        boolean isOver = hasPassed(timeout.equals(IDLE_MIGRATION) ? work.activeAt() : work.begunAt(), timeout);
        if (!isOrdered
                && !isOver
                && !excuses(Excuse.HOST_IN_TROUBLE, troubled.wasTrue(work.host()) || troubled.wasTrue(target))
                && !excuses(Excuse.HOST_SHUTS_DOWN, isShuttingDown(target) || isOutOfTime(work.host()))
                && !excuses(Excuse.SEEMS_TO_FAIL, isHitByChance(work, target))) {
            broken(work.vm() + " is kept from " + target + " " + describe(work)
                    + " of its migration, and both hosts are well");
        }
    }

    private boolean isHitByChance(Truth.Work migration, NodeId target) {
        long since = Math.max(migration.begunAt() - TOLERANCE, now() - NEAR);
        return cluster.machine(migration.host()).hadRandomFaultSince(since)
                || cluster.machine(target).hadRandomFaultSince(since);
    }

    /** Whether a host's shutdown leaves its guests only the time to shut down, by any clock that a coordinator may have. */
    private boolean isOutOfTime(NodeId host) {
        Duration forMoves = TimeOrder.longer(
                LEAST_FOR_MOVES, SHUTDOWN_SCRIPT.minus(settings().shutdownTimeout()));
        return cluster.world().ensemble().truth(RecordKind.OPERATIONS).stream()
                .filter(drain -> drain.isForShutdown() && drain.node().equals(Optional.of(host)))
                .filter(drain -> !drain.state().isFinal())
                .anyMatch(drain -> cluster.world().machines().stream()
                        .anyMatch(machine -> machine.clock()
                                .instant()
                                .plusNanos(TOLERANCE)
                                .isAfter(drain.createdAt().plus(forMoves))));
    }

    private boolean isShuttingDown(NodeId host) {
        return cluster.machine(host).isShuttingDown();
    }

    private boolean cannotWait(Operation operation) {
        return operation.purpose() == Purpose.PREEMPTION
                || (operation.purpose() == Purpose.CLUSTER_STOP
                        && operation.deadline().isPresent())
                || cluster.world().machines().stream()
                        .anyMatch(machine -> operation.isPastDeadline(
                                machine.clock().instant().plusNanos(NEAR)));
    }

    private String describe(Truth.Work work) {
        return "after " + (now() - work.begunAt()) / SECOND + " s";
    }

    private Optional<Operation> operation(OperationId id) {
        return cluster.world().ensemble().truth(RecordKey.of(id));
    }

    private ClusterSettings settings() {
        return cluster.world().ensemble().truth(RecordKey.CONFIG).orElse(ClusterSettings.UNSTORED);
    }

    private boolean hasPassed(long since, Duration limit) {
        return now() - since >= limit.toNanos() - TOLERANCE;
    }

    private long now() {
        return cluster.world().kernel().now();
    }
}
