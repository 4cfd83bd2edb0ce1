package io.drover.sim.fuzz;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.shell.ClusterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Generates small Hyper-V clusters in which most VMs replicate from the first host to the second. */
final class ReplicaClusters {
    private static final long GIB = 1L << 30;
    private static final List<StartAction> START_ACTIONS =
            List.of(StartAction.NOTHING, StartAction.START_IF_RUNNING, StartAction.START_IF_RUNNING, StartAction.START);

    private ReplicaClusters() {}

    /** Plans at least two nodes, whatever the count. */
    static ClusterPlan plan(Dice dice, OptionalInt wanted, ClusterSettings settings, int driftPpm) {
        int count = Math.max(2, wanted.orElseGet(() -> dice.chance(0.2) ? 2 : 3));
        boolean hasWitness = count > 2 && dice.chance(0.7);
        boolean hasFencing = dice.chance(0.4);
        List<ClusterPlan.Node> nodes = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            boolean isWitness = hasWitness && number == count;
            nodes.add(new ClusterPlan.Node(
                    new NodeId("node" + number), 64 * GIB, 16, true, hasFencing && !isWitness, isWitness, 0));
        }
        List<NodeId> hosts = nodes.stream()
                .filter(node -> !node.isWitness())
                .map(ClusterPlan.Node::id)
                .toList();
        return new ClusterPlan(
                nodes,
                vms(dice, hosts, count > 2),
                settings,
                Math.max(2, ClusterPlan.usualServers(count)),
                driftPpm,
                true,
                Optional.empty(),
                true,
                false);
    }

    private static List<ClusterPlan.Vm> vms(Dice dice, List<NodeId> hosts, boolean hasThirdVoter) {
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        long count = dice.between(1, 4);
        for (int number = 1; number <= count; number++) {
            int owner = number == 1 || dice.chance(0.85) ? 0 : 1;
            int replica = hosts.size() > 2 && dice.chance(0.2) ? 2 : 1 - owner;
            VmSpec vm = VmSpec.of(new VmId("vm" + number), GIB)
                    .withProtectionLevel(ProtectionLevel.MOVED)
                    .withPrepareReplica(hasThirdVoter && dice.chance(0.6))
                    .withStartAfter(
                            number > 1 && dice.chance(0.6)
                                    ? List.of(vms.get(dice.below(vms.size()))
                                            .spec()
                                            .id())
                                    : List.of());
            vms.add(new ClusterPlan.Vm(
                    vm,
                    Optional.of(hosts.get(owner)),
                    dice.chance(0.9),
                    Optional.of(new ClusterPlan.Replica(
                            hosts.get(replica),
                            START_ACTIONS.get(dice.below(START_ACTIONS.size())),
                            dice.chance(0.4),
                            Duration.ZERO))));
        }
        if (hasThirdVoter && dice.chance(0.15)) {
            // For a highly available VM, the cluster powers hosts off and on by itself.
            vms.add(new ClusterPlan.Vm(VmSpec.of(new VmId("shared"), GIB), Optional.of(hosts.get(0)), true));
        }
        return vms;
    }
}
