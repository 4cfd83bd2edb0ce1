package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.history.RecordedCluster;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.ProtectionLevel;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.FailoverSummary;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The summaries of failovers and the news tell the outages of the uptime report, whatever happens afterwards. */
class FailoverHistoryTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 1).running("db", "hv2", 1).running("mail", "hv2", 1);
    private final RecordedCluster watched = new RecordedCluster(cluster);

    @BeforeEach
    void watch() {
        cluster.settings(cluster.settings().upToDate());
        watched.pass(10);
    }

    private List<Object> told() {
        GetStatusResponse status = watched.status();
        return List.of(status.getFailoversList(), status.getNewsList(), status.getNewsDetailsList());
    }

    @Test
    void aFinishedFailoverStaysAsItWasTold() {
        Instant death = cluster.now();
        cluster.host("hv2").powerOff();
        watched.pass(90);
        assertThat(watched.status().getFailoversList()).singleElement().satisfies(failover -> {
            assertThat(List.of(failover.getVms(), failover.getDown())).containsExactly(3, 0);
            assertThat(Times.fromProto(failover.getAt())).isBetween(death.minusSeconds(1), death);
            assertThat(failover.getAt())
                    .isEqualTo(watched.uptimes().of("db", 1).getOutages(0).getSince());
        });
        assertThat(watched.status().getNewsList())
                .singleElement()
                .asString()
                .startsWith("hv2 is down: 3 VMs restarted");
        List<Object> told = told();

        List<Runnable> changes = List.of(
                () -> cluster.ask(Requests.stop("web")),
                () -> cluster.put(cluster.vm("db")
                        .forgiven()
                        .withSpec(cluster.vm("db").spec().withProtectionLevel(ProtectionLevel.MOVED))),
                () -> cluster.ask(Requests.migrateTo(
                        "db", cluster.host("hv1").isExecuting(new VmId("db")) ? "hv3" : "hv1", MoveKind.LIVE)),
                () -> cluster.ask(Requests.remove("mail")),
                cluster::newCoordinator);
        for (Runnable change : changes) {
            change.run();
            for (int tick = 0; tick < 20; tick++) {
                watched.pass(1);
                assertThat(told()).isEqualTo(told);
            }
        }
        assertThat(cluster.vms().keySet()).doesNotContain(new VmId("mail"));
        assertThat(cluster.vm("web").desired()).isEqualTo(DesiredState.OFF);
    }

    @Test
    void aCoordinatorThatDiesDuringAFailoverLeavesItOnRecord() {
        cluster.host("hv2").powerOff();
        watched.pass(5);
        while (cluster.vm("db").failovers().isEmpty()) {
            cluster.tick();
        }
        cluster.newCoordinator();
        watched.pass(120);

        assertThat(watched.status().getFailoversList())
                .singleElement()
                .satisfies(failover -> assertThat(List.of(failover.getVms(), failover.getDown()))
                        .containsExactly(3, 0));
    }

    @Test
    void replicasThatFailOverOneByOneAreOneFailoverWithTheLargestLoss() {
        ReplicaPairModel pair = new ReplicaPairModel(3);
        RecordedCluster history = new RecordedCluster(pair.cluster);
        pair.primaryIs("app", copy -> copy.withExcludedDisks(List.of("logs.vhdx")));
        history.pass(10);
        pair.cluster.host("hv1").powerOff();
        pair.cluster.newCoordinator();
        history.pass(60);
        pair.cluster.ask(Requests.confirmDead("hv1", true));
        history.pass(10);
        assertThat(history.status().getFailoversList()).isEmpty();

        assertThat(history.status().getVms(0).getReplicaRecovery().getWarningsList())
                .anyMatch(warning -> warning.contains("logs.vhdx"));

        List<FailoverSummary> told = new ArrayList<>();
        for (String vm : List.of("app", "db")) {
            pair.failOver(vm);
            history.pass(2);
            pair.promote(vm);
            history.pass(100);
            told.addAll(history.status().getFailoversList());
        }

        assertThat(told).map(FailoverSummary::getVms).containsExactly(1, 2);
        assertThat(history.status().getNewsList()).singleElement().asString().contains("the data on logs.vhdx");
        assertThat(told.get(0).getUnreplicatedDisksList()).containsExactly("app: logs.vhdx");
        assertThat(told.get(0).hasSafeUntil()).isTrue();
        assertThat(told.get(1)).isEqualTo(told.get(0).toBuilder().setVms(2).build());
    }
}
