package io.drover.sim.scenario;

import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.checks.Checks;
import io.drover.sim.checks.Excuse;
import io.drover.sim.checks.Violation;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.WindowsRoles;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Puts {@code drover validate} to the test: one host of a cluster that has recovered dies, and its safe VMs must run again. */
final class LastLoss {
    private static final long SECOND = 1_000_000_000L;

    /** The longest lease of any history, the time that a file server keeps a dead host's files, and a margin. */
    private static final long LIMIT = 200 * SECOND;

    /** An agent reads the configurations of its VMs once a minute, and then has to record them. */
    private static final long CONFIGURATION_KNOWN = 65 * SECOND;

    private static final String NAME = "safe VMs run again";

    private LastLoss() {}

    /** Kills the host that the seed picks, or only its agent, and returns the promises that were broken. */
    static List<Violation> play(SimCluster cluster, Checks checks, long seed) {
        Kernel kernel = cluster.world().kernel();
        cluster.world()
                .outsider()
                .attachedAt()
                .ifPresent(at -> cluster.runUntil(Math.max(kernel.now(), at + CONFIGURATION_KNOWN), checks::isBroken));
        Optional<ClusterView> view =
                cluster.coordinator().flatMap(agent -> agent.node().seat().view());
        if (view.isEmpty()) {
            return List.of();
        }
        SortedMap<NodeId, Set<VmId>> safe = new TreeMap<>();
        Validation.of(view.get()).failovers().forEach((vm, outlook) -> {
            if (outlook.isPossible() && !cluster.runsAsCopy(vm)) {
                NodeId host = view.get()
                        .vm(vm)
                        .flatMap(record -> record.phase().node())
                        .orElseThrow();
                safe.computeIfAbsent(host, _ -> new TreeSet<>()).add(vm);
            }
        });
        if (safe.isEmpty()) {
            return List.of();
        }
        NodeId host = List.copyOf(safe.keySet()).get(Math.floorMod(seed, safe.size()));
        Set<VmId> waiting = Objects.requireNonNull(safe.get(host));
        checks.tally().judged(NAME);
        cluster.disturb();
        cluster.world().journal().note("* " + host + " is lost last, with the safe VMs " + waiting);
        int powerCycles = cluster.machine(host).powerCycles();
        fail(cluster, host, seed);
        if (waiting.removeIf(vm -> Unaided.awaitsConfirmation(cluster, vm))) {
            checks.tally().excused(Excuse.STRICT_FENCING);
        }
        long end = kernel.now() + LIMIT;
        while (!waiting.isEmpty() && kernel.now() < end && !checks.isBroken()) {
            cluster.runUntil(kernel.now() + 3 * SECOND, checks::isBroken);
            WindowsRoles roles = cluster.world().windows().roles();
            // A role does not depend on the agent.
            waiting.removeIf(vm -> roles.contains(vm) && cluster.isWorking(vm));
            // A host that the cluster has powered on again may get a VM that is still waiting for its start order.
            boolean hasLostGuests = cluster.machine(host).powerCycles() > powerCycles;
            waiting.removeIf(vm -> cluster.ledger().account(vm).hosts().stream()
                    .anyMatch(other -> !other.equals(host) || (hasLostGuests && hasStartOrder(view.get(), vm))));
        }
        return waiting.isEmpty() || checks.isBroken()
                ? checks.violations()
                : List.of(new Violation(
                        NAME, kernel.now(), waiting + " were called safe, and have not run since " + host + " died"));
    }

    private static boolean hasStartOrder(ClusterView view, VmId vm) {
        return !view.vm(vm).orElseThrow().spec().startAfter().isEmpty();
    }

    private static void fail(SimCluster cluster, NodeId host, long seed) {
        int manner = new Dice(seed).of("last loss").below(6);
        if (manner == 0) {
            cluster.machine(host).blueScreen();
        } else if (manner == 1) {
            cluster.kill(host);
        } else {
            cluster.machine(host).powerOff("somebody pulls the plug");
        }
    }
}
