package io.drover.engine.coordinator.view;

import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RuleScope;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds whether the VMs of a rule are where it wants them. Pure. */
public final class RuleBreaches {
    private RuleBreaches() {}

    /** Returns where the VMs of a broken rule are, such as "dc1, dc2 on hv1". Empty if it holds. */
    public static Optional<String> of(ClusterView view, AffinityRule rule) {
        Map<String, SortedSet<VmId>> places = places(view, rule);
        boolean holds = rule.kind() == AffinityRule.Kind.TOGETHER
                ? places.size() <= 1
                : places.values().stream().allMatch(vms -> vms.size() == 1);
        return holds
                ? Optional.empty()
                : Optional.of(places.entrySet().stream()
                        .map(place -> text(place.getValue())
                                + (rule.scope() == RuleScope.HOST ? " on " : " in ")
                                + place.getKey())
                        .collect(Collectors.joining("; ")));
    }

    private static Map<String, SortedSet<VmId>> places(ClusterView view, AffinityRule rule) {
        Racks racks = view.settings().placement().racks();
        Map<String, SortedSet<VmId>> places = new TreeMap<>();
        for (VmId name : rule.vms()) {
            VmRecord vm = view.vms().get(name);
            if (vm != null && !(vm.phase() instanceof Phase.Stopped)) {
                String place = racks.place(rule.scope(), vm.phase().node().orElseThrow());
                places.computeIfAbsent(place, _ -> new TreeSet<>()).add(name);
            }
        }
        return places;
    }

    private static String text(Set<VmId> vms) {
        return vms.stream().map(VmId::value).collect(Collectors.joining(", "));
    }
}
