package io.drover.engine.placement;

import io.drover.model.Grade;
import io.drover.model.vm.VmSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Ranks the hosts that one group of VMs may use. Used by one thread. The first difference decides:
 *
 * <ol>
 * <li>better health;
 * <li>a better {@link #suitability};
 * <li>more of the group's companions already there;
 * <li>fewer VMs to move;
 * <li>a lower {@link #softRulePenalty};
 * <li>a higher rank among the preferred owners.
 * </ol>
 */
final class Preferences {

    private final PlacementGroup group;
    private final Affinity affinity;
    private final List<WideRule> wideRules;

    /** Notes where the group's partners are among all hosts. */
    Preferences(PlacementGroup group, Collection<Host> hosts, Affinity affinity) {
        this.group = group;
        this.affinity = affinity;
        this.wideRules = WideRule.of(group, hosts, affinity, false);
    }

    /**
     * Returns whether only health and {@link #suitability} rank the hosts for a group that is not placed yet: the group
     * is a single VM without companions, preferred owners or soft rules.
     */
    static boolean isIndifferent(PlacementGroup group, Affinity affinity) {
        VmSpec first = group.movers().get(0);
        return group.movers().size() == 1
                && group.companions().isEmpty()
                && first.preferredOwners().isEmpty()
                && !affinity.hasPreferences(first.id());
    }

    /** Sorts the hosts that suit the group better first. */
    Comparator<Host> order() {
        return Comparator.comparing(Host::health)
                .thenComparing(host -> suitability(group, host))
                .thenComparingLong(host -> -group.companions().stream()
                        .filter(host.vms()::contains)
                        .count())
                .thenComparingInt(host -> group.newTo(host).movers().size())
                .thenComparing(byOperatorsWishes());
    }

    /** Returns the worst grade that a host gets for the VMs that it does not have yet. */
    static Grade suitability(PlacementGroup group, Host host) {
        Grade worst = Grade.YES;
        for (VmSpec vm : group.newTo(host).movers()) {
            Grade grade = MoveRule.suitability(MoveQuestion.ofRecord(vm), host).grade();
            worst = grade.compareTo(worst) > 0 ? grade : worst;
        }
        return worst;
    }

    /** Sorts only by what an operator has set: the soft rules, and then the preferred owners. */
    Comparator<Host> byOperatorsWishes() {
        return Comparator.comparingInt(this::softRulePenalty)
                .thenComparingInt(host -> Placement.preferenceRank(group, host.id()));
    }

    /** Sorts by {@link #order}, then by the largest share of memory left afterwards, the fewest guests and the name. */
    Comparator<Host> spreading() {
        return order().thenComparingDouble(
                        host -> -host.freeShareAfter(group.newTo(host).memory()))
                .thenComparingInt(Host::guests)
                .thenComparing(Host::id);
    }

    /**
     * Scores a host against the soft rules, which are the affinity rules that are not enforced. Each partner that
     * should be apart, and each broken rule about racks or sites, adds one. Each partner that should be together
     * subtracts one.
     */
    int softRulePenalty(Host host) {
        int sum = 0;
        for (VmSpec vm : group.movers()) {
            sum += affinity.softRulePenalty(vm.id(), host.vms());
        }
        for (WideRule rule : wideRules) {
            sum += rule.objection(host.id()).isPresent() ? 1 : 0;
        }
        return sum;
    }
}
