package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.settings.ClusterSettings;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AffinityKind;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.RequestContext;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the cluster works out itself, so that it is the same for the command, the page and scripts. */
class OneBehaviourTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("dc1", "hv1", 4).running("dc2", "hv2", 4).ticks(2);

    private Verdict addRule(AffinityKind kind, RequestContext.Builder context) {
        AddRuleRequest.Builder request = AddRuleRequest.newBuilder().setContext(context);
        request.getRuleBuilder().setName("dcs").setKind(kind).addVms("dc1").addVms("dc2");
        return cluster.ask(RequestCodec.read(ClusterServiceGrpc.getAddRuleMethod(), request.build()));
    }

    @Test
    void aDryRunSaysWhichRuleWouldBeReplaced() {
        addRule(AffinityKind.AFFINITY_KIND_SEPARATE, RequestContext.newBuilder());
        ClusterSettings before = cluster.settings();

        assertThat(addRule(
                        AffinityKind.AFFINITY_KIND_TOGETHER,
                        RequestContext.newBuilder().setDryRun(true)))
                .isEqualTo(new Verdict.Planned(
                        Plan.EMPTY,
                        List.of("cluster settings: rule dcs: together dc1, dc2, in place of: separate dc1, dc2")));
        assertThat(cluster.settings()).isEqualTo(before);
    }

    @Test
    void aHugeReasonIsRefusedWithoutBeingQuoted() {
        assertThatThrownBy(() -> addRule(
                        AffinityKind.AFFINITY_KIND_SEPARATE,
                        RequestContext.newBuilder().setReason("x".repeat(900_000))))
                .hasMessageContaining("reason: 900000 characters (expected: at most 2000)")
                .hasMessageNotContaining("xx");
    }
}
