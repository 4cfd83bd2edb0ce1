package io.drover.engine.placement;

import io.drover.model.Grade;
import io.drover.model.vm.VmSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * What one group of VMs prefers, in this order: better health, a host that is known to suit it, more companions already
 * there, fewer VMs to move, the rules that are not enforced, and a higher rank among the preferred owners. Used by one
 * thread.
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

    /** Returns whether a group that no host has yet cares only about health and {@link #suitability}. */
    static boolean areNone(PlacementGroup group, Affinity affinity) {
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
                .thenComparing(asked());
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

    /** Sorts by what an operator has asked for alone: the rules that are not enforced, and then the preferred owners. */
    Comparator<Host> asked() {
        return Comparator.comparingInt(this::displeasure)
                .thenComparingInt(host -> Placement.preferenceRank(group, host.id()));
    }

    /** Sorts by {@link #order}, then by the largest share of memory left afterwards, the fewest guests and the name. */
    Comparator<Host> spreading() {
        return order().thenComparingDouble(
                        host -> -host.freeShareAfter(group.newTo(host).memory()))
                .thenComparingInt(Host::guests)
                .thenComparing(Host::id);
    }

    /** Scores a host against the rules that are not enforced. Lower is better. */
    int displeasure(Host host) {
        int sum = 0;
        for (VmSpec vm : group.movers()) {
            sum += affinity.displeasure(vm.id(), host.vms());
        }
        for (WideRule rule : wideRules) {
            sum += rule.objection(host.id()).isPresent() ? 1 : 0;
        }
        return sum;
    }
}
