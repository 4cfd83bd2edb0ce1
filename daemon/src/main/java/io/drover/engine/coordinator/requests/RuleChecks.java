package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.Affinity;
import io.drover.model.VmId;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses new rules that no placement can satisfy. */
final class RuleChecks {

    private RuleChecks() {}

    static Optional<Verdict> refusal(ClusterView view, String what, List<AffinityRule> rules) {
        List<AffinityRule> known = view.settings().rules();
        List<AffinityRule> added =
                rules.stream().filter(rule -> !known.contains(rule)).toList();
        // Earlier versions stored contradictions, and their backups must still restore. That happens while disarmed.
        if (added.isEmpty() || !view.settings().failover().isEnabled(view.now())) {
            return Optional.empty();
        }
        Set<Affinity.Contradiction> old = Set.copyOf(Affinity.contradictions(known));
        return Stream.concat(
                        Affinity.contradictions(rules).stream()
                                .filter(found -> !old.contains(found))
                                .map(Affinity.Contradiction::text),
                        added.stream().flatMap(rule -> againstOwners(view, rule).stream()))
                .findFirst()
                .map(why -> Verdicts.refused(
                        what, why, Remedy.of("change or remove one of the two"), Remedy.of(ActionKind.LIST_RULES)));
    }

    /** Describes two VMs that a rule keeps together although their possible owners have no place in common. */
    private static Optional<String> againstOwners(ClusterView view, AffinityRule rule) {
        if (!rule.enforced() || rule.kind() != AffinityRule.Kind.TOGETHER) {
            return Optional.empty();
        }
        Racks racks = view.settings().placement().racks();
        Map<Set<String>, VmId> seen = new LinkedHashMap<>();
        for (VmId vm : rule.vms()) {
            Set<String> places = view.vm(vm).stream()
                    .flatMap(record -> record.spec().possibleOwners().stream())
                    .map(node -> racks.place(rule.scope(), node))
                    .collect(Collectors.toSet());
            if (places.isEmpty() || seen.containsKey(places)) {
                continue;
            }
            for (Map.Entry<Set<String>, VmId> other : seen.entrySet()) {
                if (Collections.disjoint(places, other.getKey())) {
                    return Optional.of("rule '" + rule.name() + "' keeps " + other.getValue() + " and " + vm
                            + " together" + rule.scopeText() + ", and their possibleOwners keep them apart");
                }
            }
            seen.put(places, vm);
        }
        return Optional.empty();
    }
}
