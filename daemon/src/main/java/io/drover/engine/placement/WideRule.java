package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A rule about racks or sites, as one group of VMs sees it.
 *
 * @param partners the nodes of the rule's other VMs, each with one of the VMs on it
 */
record WideRule(AffinityRule rule, Racks racks, Map<NodeId, VmId> partners) {

    /** Returns the enforced or the other wide rules that name a member of the group. */
    static List<WideRule> of(PlacementGroup group, Collection<Host> hosts, Affinity affinity, boolean enforced) {
        if (!affinity.hasWideRules()) {
            return List.of();
        }
        return group.movers().stream()
                .flatMap(vm -> affinity.wideRules(vm.id()).stream())
                .filter(rule -> rule.enforced() == enforced)
                .distinct()
                .map(rule -> new WideRule(rule, affinity.racks(), partners(rule, group, hosts)))
                .toList();
    }

    /**
     * Returns the nodes of the rule's other VMs. A VM to keep away from counts wherever it may run, and a VM to stay
     * with counts only where it will remain.
     */
    private static Map<NodeId, VmId> partners(AffinityRule rule, PlacementGroup group, Collection<Host> hosts) {
        boolean separates = rule.kind() == AffinityRule.Kind.SEPARATE;
        Map<NodeId, VmId> found = new TreeMap<>();
        for (Host host : hosts) {
            for (VmId vm : rule.vms()) {
                boolean counts = separates
                        ? host.vms().contains(vm) || host.leaving().contains(vm)
                        : host.vms().contains(vm) && host.closed().isEmpty();
                if (counts && !group.has(vm)) {
                    found.putIfAbsent(host.id(), vm);
                }
            }
        }
        return found;
    }

    /** Returns how the group would break the rule on a node, or empty if it would not. */
    Optional<Obstacle> objection(NodeId node) {
        Optional<VmId> near = partners.entrySet().stream()
                .filter(partner -> racks.share(rule.scope(), node, partner.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();

        if (rule.kind() == AffinityRule.Kind.SEPARATE) {
            return near.map(vm -> Obstacles.tooNear(rule.name(), rule.scope(), vm));
        }
        return partners.values().stream()
                .filter(any -> near.isEmpty())
                .findFirst()
                .map(vm -> Obstacles.tooFar(rule.name(), rule.scope(), vm));
    }
}
