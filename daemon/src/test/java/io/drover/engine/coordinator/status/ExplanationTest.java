package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.AffinityRulesFixture;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StopRequest;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.LeaseState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the cluster says about VMs and nodes is what happened. */
class ExplanationTest extends AffinityRulesFixture {
    private static String why(ClusterModel cluster, String vm) {
        return Explanation.of(cluster.vm(vm), cluster.view()).sentences().get(1);
    }

    private static GetStatusResponse.Builder status(ClusterModel cluster) {
        return StatusResponses.of(cluster.view(), key -> Optional.empty());
    }

    private static ClusterModel failedOver() {
        ClusterModel cluster = ClusterModel.of(3).running(Specs.limits(Specs.of("vm1", 4), 0, 0), "hv1");

        cluster.end(cluster.begin(Requests.migrateTo("vm1", "hv2")));
        cluster.host("hv2").powerOff();
        return cluster.until(() -> cluster.nodeOf("vm1").equals("hv1"), Duration.ofMinutes(1))
                .quiet();
    }

    @Test
    void failoverReplacesTheOldMoveAndCountsAsARestartButAgainstNoLimit() {
        ClusterModel cluster = failedOver();

        assertThat(why(cluster, "vm1")).startsWith("it failed over to hv1, because hv2 was lost at 2030");
        assertThat(Explanation.of(cluster.vm("vm1"), cluster.view()).sentences())
                .noneMatch(text -> text.contains("move"));
        assertThat(status(cluster).getVms(0).getRestarts()).isOne();
        assertThat(cluster.vm("vm1").failed()).isFalse();
    }

    @Test
    void laterMoveReplacesTheFailover() {
        ClusterModel cluster = failedOver();

        cluster.end(cluster.begin(Requests.drainTo("hv1", "hv3")));

        assertThat(why(cluster, "vm1"))
                .startsWith("it moved live from hv1 to hv3 at ")
                .contains("because admin drained hv1: maintenance");
        cluster.end(cluster.begin(Requests.resume("hv1", FailbackMode.IMMEDIATE)));
        assertThat(why(cluster, "vm1")).contains("from hv3 to hv1", "because admin resumed hv1 with failback");
    }

    @Test
    void automaticFailbackIsNamed() {
        ClusterModel cluster = ClusterModel.of(2)
                .failback(FailbackMode.IMMEDIATE)
                .running(Specs.prefers(Specs.of("vm1", 4), "hv1"), "hv2");
        assertThat(why(cluster, "vm1")).startsWith("it came to hv2 when it was added or last started");

        cluster.quiet();

        assertThat(why(cluster, "vm1")).contains("from hv2 to hv1", "because it prefers that node to hv2");
    }

    @Test
    void ruleIsNamed() {
        ClusterModel cluster = ClusterModel.of(2).running("a", "hv1", 4).running(Specs.fixed(Specs.of("b", 4)), "hv1");

        with(cluster, apart("a", "b")).quiet();

        assertThat(why(cluster, "a")).contains("from hv1 to hv2", "because the cluster's rules require it");
        assertThat(Explanation.of(cluster.vm("a"), cluster.view()).sentences())
                .contains("rule 'SEPARATE-a-b' keeps it apart from b");
    }

    @Test
    void relocationIsNamed() {
        ClusterModel cluster = ClusterModel.of(2).off(Specs.prefers(Specs.limits(Specs.of("vm1", 4), 0, 1), "hv1"));
        cluster.end(cluster.begin(Requests.start("vm1")));
        cluster.ticks(2).startFails("vm1", "hv1", 9).host("hv1").guest("vm1", GuestState.OFF, 4);

        cluster.quiet();

        assertThat(why(cluster, "vm1")).startsWith("it was relocated to hv2, because it failed too often on hv1");
    }

    @Test
    void newCoordinatorReadsSinceFromTheRecords() {
        ClusterModel cluster = failedOver();
        Instant lost = cluster.vm("vm1").failures().get(0).at();

        cluster.newCoordinator().ticks(30);

        assertThat(Times.fromProto(status(cluster).getVms(0).getSince())).isEqualTo(lost);
    }

    @Test
    void deadNodeHasNeitherHealthNorLease() {
        GetStatusResponse.Builder status = status(failedOver());

        assertThat(status.getNodes(0).getHealth()).isEqualTo(HealthLevel.HEALTH_LEVEL_HEALTHY);
        assertThat(status.getNodes(1).getHealth()).isEqualTo(HealthLevel.HEALTH_LEVEL_UNSPECIFIED);
        assertThat(status.getNodes(1).getLease()).isEqualTo(LeaseState.LEASE_STATE_NONE);
    }

    @Test
    void quickMoveIsCalledARestartWhereSavedGuestsCannotLeave() {
        ClusterModel cluster = ClusterModel.of(2).running("vm1", "hv1", 4);
        cluster.host("hv1").keepsSavedGuests();
        cluster.hear();

        Verdict.Accepted accepted = (Verdict.Accepted) cluster.ask(Requests.migrateTo("vm1", "hv2", MoveKind.QUICK));

        assertThat(accepted.plan().moves().get(0).why()).contains("it restarts");
        assertThat(cluster.vm("vm1").stopRequest().map(StopRequest::way))
                .as("a save whose memory is then discarded would be a power cut")
                .contains(StopRequest.Way.SHUT_DOWN);
        assertThat(cluster.end(accepted.operation().orElseThrow())
                        .steps()
                        .get(0)
                        .message())
                .isEqualTo("stopped and started again");
        assertThat(cluster.told()).noneMatch(text -> text.contains("saved"));
    }

    @Test
    void nodeWithoutALeaseIsNotCalledFull() {
        ClusterModel cluster = ClusterModel.of(3).off(Specs.onlyOn(Specs.of("vm1", 4), "hv1"));
        NodeView node = cluster.view().nodes().get(new NodeId("hv1"));
        NodeReport report = NodeReportBuilder.builder(node.report().orElseThrow())
                .lease(node.report().orElseThrow().lease().withState(io.drover.model.node.LeaseState.NONE))
                .build();

        Optional<Remedy> remedy = Remedies.toOpen(
                new NodeView(node.record(), node.live(), Optional.of(new NodeView.Heard(report, cluster.now()))),
                cluster.view());

        assertThat(remedy.map(RemedyText::of))
                .contains("wait until hv1 has a lease; that requires quorum: drover quorum show");
    }
}
