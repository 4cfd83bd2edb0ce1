package io.drover.sim.fuzz;

import io.drover.model.NodeId;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.sim.kernel.Dice;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.ClusterPlanBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Shrinks a cluster's hosts until the loss of one leaves VMs without room, so that VMs move aside, are preempted and
 * wait for each other while everything else goes wrong. With all hosts up, every VM fits wherever the others are.
 */
final class Crowding {

    private static final long GIB = 1L << 30;

    private Crowding() {}

    static ClusterPlan of(ClusterPlan plan, Dice dice) {
        Map<NodeId, Long> used = new TreeMap<>();
        plan.nodes().stream().filter(node -> !node.isWitness()).forEach(node -> used.put(node.id(), 0L));
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        Priority[] priorities = {Priority.HIGH, Priority.MEDIUM, Priority.LOW};
        for (ClusterPlan.Vm vm : plan.vms()) {
            VmSpecBuilder spec = VmSpecBuilder.builder(vm.spec()).priority(priorities[dice.below(priorities.length)]);
            if (!vms.isEmpty() && dice.chance(0.2)) {
                spec.startAfter(List.of(vms.get(dice.below(vms.size())).spec().id()));
            }
            NodeId emptiest = Collections.min(used.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            used.merge(emptiest, vm.spec().memory(), Long::sum);
            vms.add(new ClusterPlan.Vm(
                    spec.readyAfter(Duration.ofSeconds(dice.below(5))).build(), Optional.of(emptiest), vm.isRunning()));
        }
        // While a VM has no host, the emptiest host uses less than this minus the VM's memory.
        long largest = vms.stream().mapToLong(vm -> vm.spec().memory()).max().orElse(GIB);
        long total = used.values().stream().mapToLong(Long::longValue).sum();
        long memory = Math.max(Collections.max(used.values()), (total - largest) / used.size() / GIB * GIB + largest);
        PlacementPolicy policy =
                PlacementPolicy.DEFAULTS.withPreempt(dice.chance(0.5)).withLink(dice.chance(0.5) ? GIB : 0);
        return ClusterPlanBuilder.builder(plan)
                .nodes(plan.nodes().stream()
                        .map(node -> new ClusterPlan.Node(
                                node.id(),
                                memory,
                                node.cpus(),
                                node.isPowered(),
                                node.hasFencing(),
                                node.isWitness(),
                                node.disk()))
                        .toList())
                .vms(vms)
                .settings(plan.settings().withPlacement(policy))
                .build();
    }
}
