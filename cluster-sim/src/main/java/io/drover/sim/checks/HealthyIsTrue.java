package io.drover.sim.checks;

import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.WindowsRoles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** No wanted VM stands still or hangs for a minute in which the status has no problem that bears on it. */
final class HealthyIsTrue extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final long POLL_EVERY = 2 * SECOND;
    private static final long MINUTE = 60 * SECOND;

    /** A status takes long to make, and most outages are shorter. */
    private static final long ASK_AFTER = 20 * SECOND;

    /** The problems that say of every VM that it may not run. */
    private static final Set<FaultKind> OF_ALL =
            Set.of(FaultKind.NO_QUORUM, FaultKind.CLUSTER_STOPPED, FaultKind.UNREADABLE_RECORD);

    private final Map<VmId, Long> idleSince = new TreeMap<>();
    private final Checks.Status status;
    private long lookedAt;

    /** When the status last had a problem that bears on each idle VM, or there was no status. */
    private final Map<VmId, Long> toldAt = new TreeMap<>();

    HealthyIsTrue(SimCluster cluster, Checks.Status status, Judgements judgements) {
        super("healthy is true", cluster, judgements);
        this.status = status;
    }

    @Override
    void poll(long now) {
        if (now - lookedAt < POLL_EVERY) {
            return;
        }
        lookedAt = now;
        List<VmId> idle = cluster.world().ensemble().truth(RecordKind.VMS).stream()
                .filter(vm -> vm.desired() == DesiredState.RUNNING && !cluster.isWorking(vm.id()))
                .filter(vm -> !isInStartDelay(vm))
                .map(VmRecord::id)
                .filter(vm -> !isOfflineRole(vm))
                .toList();
        idleSince.keySet().retainAll(idle);
        idle.forEach(vm -> idleSince.putIfAbsent(vm, now));
        toldAt.keySet().retainAll(idle);
        if (idleSince.values().stream().noneMatch(since -> now - since > ASK_AFTER)) {
            return;
        }
        Optional<List<Fault>> problems = problems(now);
        idleSince.forEach((vm, since) -> {
            judges();
            if (problems.map(all -> all.stream().anyMatch(fault -> bearsOn(fault, vm)))
                    .orElse(true)) {
                toldAt.put(vm, now);
            } else if (now - toldAt.getOrDefault(vm, since) > MINUTE) {
                broken(vm + " has not worked for a minute, and the status says only "
                        + problems.orElseThrow().stream().map(Fault::key).toList());
                toldAt.put(vm, now);
            }
        });
    }

    /** Hyper-V alone would not have started it yet either. */
    private boolean isInStartDelay(VmRecord vm) {
        return vm.isStartedForHyperv()
                && vm.phase().node().map(cluster::machine).stream()
                        .anyMatch(host -> host.bootedAt()
                                .flatMap(at -> vm.own().former().delay().map(at::plus))
                                .filter(host.clock().instant()::isBefore)
                                .isPresent());
    }

    /** Windows decides whether a role is wanted, whatever its record says. */
    private boolean isOfflineRole(VmId vm) {
        WindowsRoles roles = cluster.world().windows().roles();
        return roles.contains(vm) && roles.isKeptOffline(vm);
    }

    private static boolean bearsOn(Fault fault, VmId vm) {
        return fault.subject().equals(vm.value()) || fault.vms().contains(vm) || OF_ALL.contains(fault.kind());
    }

    private Optional<List<Fault>> problems(long now) {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view())
                .map(view -> status.problems(view, vm -> since(vm, view, now)));
    }

    /** Stands in for an agent's memory of when each state began. */
    private Optional<Instant> since(VmId vm, ClusterView view, long now) {
        return Optional.ofNullable(idleSince.get(vm)).map(at -> view.now().minusNanos(now - at));
    }
}
