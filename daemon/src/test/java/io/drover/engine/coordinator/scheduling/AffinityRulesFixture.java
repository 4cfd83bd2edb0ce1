package io.drover.engine.coordinator.scheduling;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import java.util.List;
import java.util.stream.Stream;

/** Builds affinity rules and clusters that have them. */
public abstract class AffinityRulesFixture {
    static AffinityRule rule(AffinityRule.Kind kind, boolean enforced, String... vms) {
        List<VmId> names = Stream.of(vms).map(VmId::new).toList();
        return new AffinityRule(kind + "-" + String.join("-", vms), kind, names, enforced);
    }

    static AffinityRule together(String... vms) {
        return rule(AffinityRule.Kind.TOGETHER, true, vms);
    }

    public static AffinityRule apart(String... vms) {
        return rule(AffinityRule.Kind.SEPARATE, true, vms);
    }

    public static ClusterModel with(ClusterModel cluster, AffinityRule... rules) {
        return cluster.settings(cluster.settings().withRules(List.of(rules)));
    }

    public static ClusterModel with(ClusterModel cluster, PlacementPolicy policy) {
        return cluster.settings(cluster.settings().withPlacement(policy));
    }

    static Rack rack(String name, String site, String... nodes) {
        return new Rack(name, site, Stream.of(nodes).map(NodeId::new).toList(), 0, 0);
    }

    static Request add(AffinityRule rule) {
        return new Request.Configure(
                Requests.ADMIN,
                settings -> settings.withRules(Stream.concat(settings.rules().stream(), Stream.of(rule))
                        .toList()),
                rule.name());
    }

    static List<String> nodesOf(ClusterModel cluster, String... vms) {
        return Stream.of(vms).map(cluster::nodeOf).distinct().toList();
    }
}
