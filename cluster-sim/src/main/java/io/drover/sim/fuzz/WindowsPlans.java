package io.drover.sim.fuzz;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.ClusterPlanBuilder;
import io.drover.sim.world.WindowsStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Generates Windows clusters of two to four nodes, with only roles, or with VMs of Drover's own beside them. */
final class WindowsPlans {
    private static final long GIB = 1L << 30;

    private WindowsPlans() {}

    /** Plans at least two nodes, whatever the count. Two hosts have a Drover witness only sometimes. */
    static ClusterPlan plan(Dice dice, OptionalInt wanted, ClusterSettings settings, int driftPpm) {
        int count = Math.max(2, wanted.orElseGet(() -> dice.chance(0.3) ? 2 : dice.chance(0.85) ? 3 : 4));
        boolean hasWitness = count == 3 && dice.chance(0.25);
        List<ClusterPlan.Node> nodes = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            boolean isWitness = hasWitness && number == count;
            nodes.add(new ClusterPlan.Node(new NodeId("node" + number), 64 * GIB, 16, true, false, isWitness, 0));
        }
        List<NodeId> hosts = nodes.stream()
                .filter(node -> !node.isWitness())
                .map(ClusterPlan.Node::id)
                .toList();
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        for (long left = dice.chance(0.5) ? 0 : dice.between(1, 4); left > 0; left--) {
            VmSpec vm = VmSpec.of(new VmId("vm" + (vms.size() + 1)), GIB);
            vms.add(new ClusterPlan.Vm(vm, Optional.of(hosts.get(dice.below(hosts.size()))), true));
        }
        List<NodeId> members = hosts.size() > 2 && dice.chance(0.15) ? hosts.subList(0, hosts.size() - 1) : hosts;
        return new ClusterPlan(
                nodes,
                vms,
                settings,
                Math.max(2, ClusterPlan.usualServers(count)),
                driftPpm,
                true,
                Optional.empty(),
                true,
                false,
                Optional.of(windows(dice, members)));
    }

    /** Returns a cluster of Hyper-V hosts that also form a Windows cluster. */
    static ClusterPlan addedTo(ClusterPlan plan, Dice dice) {
        List<NodeId> hosts = plan.nodes().stream().map(ClusterPlan.Node::id).toList();
        return ClusterPlanBuilder.builder(plan)
                .windows(Optional.of(windows(dice, hosts)))
                .build();
    }

    private static ClusterPlan.Windows windows(Dice dice, List<NodeId> nodes) {
        List<ClusterPlan.Role> roles = new ArrayList<>();
        double monitored = dice.share();
        for (long left = dice.between(1, 2L * nodes.size()); left > 0; left--) {
            // An empty host shows little of a bad patch, and the first host decides most updates.
            NodeId owner = nodes.get(roles.isEmpty() && dice.chance(0.8) ? 0 : dice.below(nodes.size()));
            roles.add(new ClusterPlan.Role(
                    new VmId("role" + (roles.size() + 1)), owner, GIB, dice.chance(monitored), List.of()));
        }
        List<WindowsStorage.Kind> kinds = List.of(WindowsStorage.Kind.values());
        WindowsStorage.Kind storage = kinds.get(dice.below(kinds.size()));
        Duration repair =
                Duration.ofSeconds(storage != WindowsStorage.Kind.SAN && dice.chance(0.6) ? dice.between(20, 150) : 0);
        return new ClusterPlan.Windows(nodes, dice.chance(0.85), Optional.of(storage), repair, roles);
    }
}
