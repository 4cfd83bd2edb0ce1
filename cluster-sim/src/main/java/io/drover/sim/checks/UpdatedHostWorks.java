package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A host counts as updated, which lets the next one's VMs be stopped, only when the VMs that ran on it before its turn
 * run and are ready. A VM that a person has stopped does not count.
 */
final class UpdatedHostWorks extends Invariant {
    /** How long a change takes to reach the leader of an update, in nanoseconds. */
    static final long REPORTED_WITHIN = 10_000_000_000L;

    /** The hosts' clocks drift. */
    private static final long TOLERANCE = 500_000_000L;

    private final Set<VmId> awaited = new TreeSet<>();

    /** When each VM last ceased to be running and ready. */
    private final Map<VmId, Long> lostAt = new HashMap<>();

    private final Map<VmId, Long> readyAt = new HashMap<>();
    private final Set<VmId> stoppedByPeople = new HashSet<>();

    UpdatedHostWorks(SimCluster cluster, Judgements judgements) {
        super("an updated host works", cluster, judgements);
    }

    @Override
    void updateBegins() {
        awaited.clear();
    }

    @Override
    void turnBegins(NodeId host) {
        awaited.clear();
        cluster.ledger().accounts().keySet().stream()
                .filter(vm -> record(vm).isPresent()
                        || cluster.world().windows().roles().contains(vm))
                .filter(vm -> cluster.machine(host).hypervisor().isExecuting(vm))
                .forEach(awaited::add);
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        long now = cluster.world().kernel().now();
        if (isExecuting) {
            stoppedByPeople.remove(vm);
            if (why == GuestEvent.STARTS) {
                readyAt.put(
                        vm,
                        now
                                + record(vm)
                                        .map(found -> found.spec().readyAfter().toNanos())
                                        .orElse(0L));
            }
            return;
        }
        if (now >= readyAt.getOrDefault(vm, 0L)) {
            lostAt.put(vm, now);
        }
        switch (why) {
            case SHUT_DOWN_INSIDE, TURNED_OFF_BY_HAND, PAUSED_BY_HAND, SAVED_BY_HAND -> stoppedByPeople.add(vm);
            default -> {}
        }
    }

    @Override
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {
        if (setback.isEmpty()) {
            judges();
            awaited.stream()
                    .filter(vm -> !isStoppedByAPerson(vm, host))
                    .flatMap(vm -> defect(vm).stream())
                    .findFirst()
                    .ifPresent(defect -> broken(host + " counts as updated, but " + defect));
        }
        awaited.clear();
    }

    private boolean isStoppedByAPerson(VmId vm, NodeId host) {
        boolean isKnown =
                record(vm).isPresent() || cluster.world().windows().roles().contains(vm);
        return !isKnown
                || stoppedByPeople.contains(vm)
                || record(vm)
                        .filter(found -> (found.desired() == DesiredState.OFF
                                        && !found.spec().isWatched())
                                || (found.isParked() && cluster.manualPauses().contains(host)))
                        .isPresent();
    }

    private Optional<String> defect(VmId vm) {
        long now = cluster.world().kernel().now();
        if (now - lostAt.getOrDefault(vm, now) <= REPORTED_WITHIN) {
            return Optional.empty();
        } else if (cluster.ledger().account(vm).hosts().isEmpty()) {
            return Optional.of(vm + " does not run");
        }
        return Optional.of(vm + " is not ready yet").filter(_ -> now + TOLERANCE < readyAt.getOrDefault(vm, 0L));
    }

    private Optional<VmRecord> record(VmId vm) {
        return cluster.world().ensemble().truth(RecordKey.of(vm));
    }
}
