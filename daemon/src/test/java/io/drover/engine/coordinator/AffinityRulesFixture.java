package io.drover.engine.coordinator;

import io.drover.model.AffinityRule;
import io.drover.model.VmId;
import java.util.List;
import java.util.stream.Stream;

/** Builds affinity rules and clusters that have them. */
abstract class AffinityRulesFixture {
    static AffinityRule rule(AffinityRule.Kind kind, boolean enforced, String... vms) {
        List<VmId> names = Stream.of(vms).map(VmId::new).toList();
        return new AffinityRule(kind + "-" + String.join("-", vms), kind, names, enforced);
    }

    static AffinityRule together(String... vms) {
        return rule(AffinityRule.Kind.TOGETHER, true, vms);
    }

    static AffinityRule apart(String... vms) {
        return rule(AffinityRule.Kind.SEPARATE, true, vms);
    }

    static ClusterModel with(ClusterModel cluster, AffinityRule... rules) {
        return cluster.settings(cluster.settings().withRules(List.of(rules)));
    }

    static List<String> nodesOf(ClusterModel cluster, String... vms) {
        return Stream.of(vms).map(cluster::nodeOf).distinct().toList();
    }
}
