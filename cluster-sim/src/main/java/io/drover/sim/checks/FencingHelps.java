package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import io.drover.sim.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A host is powered off only on request, or if it holds the disks or the configuration of a highly available VM that
 * another host could start, or if no other host can check those disks. If it runs other VMs, it must have had the time to save its highly available ones. Handles are closed only for a VM that another host is to start, and never under a guest whose host shows signs
 * of life.
 */
final class FencingHelps extends Invariant {
    private static final long POLL_EVERY = 500_000_000L;

    /** The age that a probe, its report and the resulting order may have together, in nanoseconds. */
    private static final long NEWS = 20_000_000_000L;

    /** The least time that a host needs to save a guest that it has kept paused for long enough, in nanoseconds. */
    private static final long SAVING = 25_000_000_000L;

    private final World world;
    private final Executions executions;
    private final Reachability reachability;
    private final Set<NodeId> requested = new HashSet<>();

    /** The silent hosts that keep a VM from starting elsewhere. */
    private final RecentFacts<NodeId> blocking;

    /** The hosts whose other VMs are no reason to wait. */
    private final RecentFacts<NodeId> overdue;

    private final Map<NodeId, Long> renewedAt = new HashMap<>();

    /** Since when each host has been running each guest that would not fail over. */
    private final Map<NodeId, Map<VmId, Long>> othersSince = new HashMap<>();

    private final RecentFacts<VmId> owned;

    /** The running guest of each VM whose handles were closed last. */
    private final Map<VmId, Executions.Execution> closedUnder = new HashMap<>();

    private long lookedAt;

    FencingHelps(SimCluster cluster, Executions executions, Reachability reachability, Judgements judgements) {
        super("fencing helps a VM", cluster, judgements);
        this.world = cluster.world();
        this.executions = executions;
        this.reachability = reachability;
        this.blocking = new RecentFacts<>(world.kernel(), NEWS);
        this.overdue = new RecentFacts<>(world.kernel(), NEWS);
        this.owned = new RecentFacts<>(world.kernel(), NEWS);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof NodeRecord node) {
                if (node.fencing() == FencingState.CLEAR) {
                    requested.remove(node.id());
                } else if (node.powerOffRequestedAt().isPresent()) {
                    requested.add(node.id());
                    // The node may rejoin before the next poll, while the requested order is still on its way.
                    blocking.note(node.id());
                    overdue.note(node.id());
                }
            } else if (change.before() instanceof VmRecord vm
                    && !vm.phase().nodes().isEmpty()) {
                owned.note(vm.id());
            }
        }
    }

    @Override
    void poll(long now) {
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            cluster.fenceable().forEach(this::follow);
        }
    }

    private void follow(NodeId host) {
        long now = world.kernel().now();
        if (cluster.isRenewing(host)) {
            renewedAt.put(host, now);
        }
        long silentSince = renewedAt.getOrDefault(host, 0L);
        long keepPaused = world.ensemble()
                .truth(RecordKey.CONFIG)
                .orElse(cluster.plan().settings())
                .lease()
                .keepPaused()
                .toNanos();
        // The cluster cannot know of a guest that began to run as its host fell silent.
        boolean runsOthers = followOthers(host, now).values().stream().anyMatch(since -> since < silentSince - NEWS);
        if (requested.contains(host) || !runsOthers || now - silentSince >= keepPaused + SAVING) {
            overdue.note(host);
        }
        if (cluster.machine(host).isPowered()
                && (requested.contains(host)
                        || (!cluster.isRenewing(host)
                                && world.ensemble().truth(RecordKind.VMS).stream()
                                        .anyMatch(vm -> blocks(host, vm))))) {
            blocking.note(host);
        }
    }

    private Map<VmId, Long> followOthers(NodeId host, long now) {
        Set<VmId> running = cluster.machine(host).hypervisor().executing().stream()
                .filter(vm -> executions
                        .record(vm)
                        .filter(record -> record.spec().isProtected())
                        .isEmpty())
                .collect(Collectors.toSet());
        Map<VmId, Long> since = othersSince.computeIfAbsent(host, _ -> new HashMap<>());
        since.keySet().retainAll(running);
        running.forEach(vm -> since.putIfAbsent(vm, now));
        return since;
    }

    private boolean blocks(NodeId host, VmRecord vm) {
        return (hasDisks(host, vm) || hasConfiguration(host, vm) || isUncheckable(host, vm))
                && new Seating(cluster).couldFailOver(vm.id(), host);
    }

    /** If no other agent can look at a VM's disks, only its host's power shows that they are free. */
    private boolean isUncheckable(NodeId host, VmRecord vm) {
        return vm.phase().nodes().contains(host)
                && cluster.plan().nodes().stream()
                        .filter(other ->
                                !other.isWitness() && !other.id().equals(host) && cluster.isRenewing(other.id()))
                        .noneMatch(other -> cluster.machine(other.id())
                                .hypervisor()
                                .shares()
                                .canCheck(vm.spec()));
    }

    /** The VM's new owner cannot import a configuration in place while the host has that registered. */
    private boolean hasConfiguration(NodeId host, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && executions.hosts(vm.id()).isEmpty()
                && cluster.machine(placed.owner())
                        .hypervisor()
                        .transfers()
                        .registeredElsewhere(vm.spec())
                        .equals(Optional.of(host));
    }

    /** Nobody can tell whether open disks are still those of an earlier owner, or whether the silent one has them by now. */
    private boolean hasDisks(NodeId host, VmRecord vm) {
        return world.storage()
                .openFor(vm.id(), world.kernel().now())
                .filter(holder -> holder.equals(host) || vm.phase().nodes().contains(host))
                .isPresent();
    }

    @Override
    void ordersPowerOff(NodeId host) {
        Machine machine = cluster.machine(host);
        if (!machine.isPowered()) {
            return;
        }
        judges();
        follow(host);
        if (!blocking.wasTrue(host)) {
            broken(host + " is powered off" + activity(machine) + ", although that frees no VM");
        } else if (!overdue.wasTrue(host)) {
            broken(host + " is powered off with its other VMs, before it could save the highly available ones");
        }
    }

    private String activity(Machine host) {
        if (host.isRebooting()) {
            return " during its reboot";
        } else if (cluster.updates().isUpdating(host.id())) {
            return " during its update";
        }
        return host.hypervisor().memoryTaken() > 0 ? " with guests in memory" : "";
    }

    @Override
    void closesHandles(VmId vm, NodeId holder) {
        judges();
        objection(vm, cluster.machine(holder))
                .ifPresent(why -> broken("the handles of " + holder + " on " + vm + " are closed, although " + why));
    }

    private Optional<String> objection(VmId vm, Machine holder) {
        boolean isOwned = executions
                .record(vm)
                .filter(record -> !record.phase().nodes().isEmpty())
                .isPresent();
        if (!isOwned && !owned.wasTrue(vm)) {
            return Optional.of("no host is to start that VM");
        }
        boolean isConfirmed = world.ensemble()
                .truth(RecordKey.of(holder.id()))
                .filter(NodeRecord::isConfirmedOff)
                .isPresent();
        if (isConfirmed
                || holder.hypervisor().state(vm).filter(GuestState::isInMemory).isEmpty()) {
            return Optional.empty();
        }
        if (!reachability.mayPassForDead(holder.id())) {
            return Optional.of("its guest is in memory, and "
                    + (cluster.isFencingStrict() ? "fencing is strict" : "the host shows signs of life"));
        }
        Executions.Execution execution = executions.hosts(vm).get(holder.id());
        if (execution == null) {
            return Optional.empty();
        }
        if (execution.equals(closedUnder.put(vm, execution))) {
            return Optional.of("its guest has opened them again");
        }
        // An unforeseen execution has had its excuse counted.
        return execution.isUnforeseen() ? Optional.empty() : Optional.of("its guest works with them");
    }
}
