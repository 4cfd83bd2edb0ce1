package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.Limits;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The largest cluster is accepted, and one step beyond it is refused in words. */
class LimitsTest {
    private final ClusterModel cluster = ClusterModel.of(2).ticks(1);

    @Test
    void aFullClusterTakesNoMoreVms() {
        IntStream.range(1, Limits.VMS).forEach(i -> cluster.off(small("vm" + i)));
        assertThat(cluster.ask(Requests.add(small("last"), DesiredState.OFF))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.refused(Requests.add(small("extra"), DesiredState.OFF))
                        .why())
                .isEqualTo("the cluster has reached its limit of 40000 VMs");
    }

    @Test
    void aFullNodeIsGivenNoMoreVms() {
        IntStream.range(1, Limits.VMS_PER_NODE).forEach(i -> cluster.running(small("vm" + i), "hv1"));
        assertThat(cluster.ask(Requests.addTo(small("last"), "hv1"))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.refused(Requests.addTo(small("extra"), "hv1")).why()).contains("more than 1024 VMs");
    }

    @Test
    void rulesAreLimitedInNumberAndInNames() {
        assertThat(cluster.refused(rules(1_001, 2)).why()).isEqualTo("rules: 1001 (expected: at most 1000)");
        assertThat(cluster.refused(rules(1, 8_001)).why())
                .isEqualTo("names of VMs in all rules: 8001 (expected: at most 8000)");
        assertThat(cluster.ask(rules(1_000, 8))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void rulesThatExceedTheLimitAlreadyCanBeReduced() {
        cluster.settings(rules(1_005, 2).change().apply(cluster.settings()));
        assertThat(cluster.ask(rules(1_004, 2))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aDrainOfAFullClusterTellsEachReasonOnce() {
        ClusterModel full = ClusterModel.of(6).host("large", 1_000);
        IntStream.range(0, 5).forEach(i -> full.running("vm" + i, "large", 100));
        assertThat(full.end(full.begin(Requests.drain("large"))).message())
                .isEqualTo("0 of 5 moved; left: vm0, vm1, vm2 and 2 more (waiting for capacity:"
                        + " hv1, hv2, hv3 and 3 more: each has too little memory free, 100 GiB needed)");
    }

    private static VmSpec small(String name) {
        return VmSpec.of(new VmId(name), 1 << 20);
    }

    private static Request.Configure rules(int count, int names) {
        List<VmId> vms =
                IntStream.range(0, names).mapToObj(i -> new VmId("vm" + i)).toList();
        List<AffinityRule> rules = IntStream.range(0, count)
                .mapToObj(i -> new AffinityRule("rule" + i, AffinityRule.Kind.SEPARATE, vms, true))
                .toList();
        return new Request.Configure(Requests.ADMIN, settings -> settings.withRules(rules), "rules");
    }
}
