package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LadderTest extends HealthFixture {
    private static ProbeStatus signal(String probe, HealthLevel level) {
        return new ProbeStatus(probe, level, "it is bad", ClusterModel.START);
    }

    private static ProbeStatus fault(String evidence) {
        return new ProbeStatus(
                "hardware", HealthLevel.CRITICAL, evidence, ClusterModel.START, ProbeStatus.Finding.LASTING);
    }

    @Test
    void aFatalHostRestartsItsVmsElsewhereAtOnce() {
        cluster.host("hv1").health(HealthLevel.FATAL);
        cluster.ticks(10);

        assertThat(cluster.nodeOf("a")).isNotIn("hv1", "nowhere");
        assertThat(cluster.movesBegun()).isZero();
    }

    @Test
    void aCriticalHostRestartsWhatIsLeftOnlyAfterTheDeadline() {
        cluster.running(Specs.fixed(onShare("fixed")), "hv1").host("hv1").health(HealthLevel.CRITICAL);
        cluster.ticks(100);
        assertThat(cluster.nodeOf("a")).isNotEqualTo("hv1");
        assertThat(cluster.nodeOf("fixed")).isEqualTo("hv1");

        set("health.restartAfter", "3m");
        assertThat(cluster.ticks(70).nodeOf("fixed")).isEqualTo("hv1");
        assertThat(cluster.ticks(30).nodeOf("fixed")).isNotIn("hv1", "nowhere");
    }

    @Test
    void hostsBeyondTheBudgetWaitForTheirTurn() {
        set("health.budget", "1");
        cluster.host("hv1").probes(signal("fans", HealthLevel.CRITICAL));
        cluster.ticks(1).host("hv2").probes(signal("raid", HealthLevel.CRITICAL));
        cluster.ticks(20);
        assertThat(cluster.nodeOf("a")).isNotIn("hv1", "hv2");
        assertThat(cluster.nodeOf("b")).isEqualTo("hv2");
        assertThat(problems()).anyMatch(problem -> problem.contains("hv2") && problem.contains("health.budget is 1"));

        cluster.host("hv1").probes();
        assertThat(cluster.ticks(20).nodeOf("b")).isNotEqualTo("hv2");
    }

    @Test
    void aSignalThatMostHostsShowMovesNothing() {
        List.of("hv1", "hv2", "hv3").forEach(host -> cluster.host(host).health(HealthLevel.FATAL));
        cluster.ticks(60);

        assertThat(cluster.operations()).isEmpty();
        assertThat(problems())
                .hasSize(3)
                .allMatch(problem -> problem.contains("the same health check fails on most hosts"));
    }

    @Test
    void aHardwareFaultOutlastsItsSignalAndARebootUntilItIsCleared() {
        cluster.host("hv1").probes(fault("DIMM 2"));
        cluster.ticks(10).host("hv1").probes().powerOff().powerOn();
        cluster.newCoordinator().ticks(30);
        assertThat(problems()).singleElement().asString().contains("DIMM 2");
        assertThat(Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty())
                        .problems())
                .flatMap(fault -> fault.toDo().actions().toList())
                .contains(Action.of(ActionKind.CLEAR_FAULTS, "hv1"));
        assertThat(cluster.refused(Requests.migrateTo("a", "hv1")).toString()).contains("DIMM 2");

        cluster.ask(new Request.ClearFaults(Requests.ADMIN, new NodeId("hv1")));
        cluster.ticks(2);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aClearedFaultComesBackOnlyWithNewEvidence() {
        cluster.host("hv4").probes(fault("1 error"));
        cluster.ticks(2).ask(new Request.ClearFaults(Requests.ADMIN, new NodeId("hv4")));
        cluster.ticks(5);
        assertThat(problems()).isEmpty();

        cluster.host("hv4").probes(fault("2 errors"));
        cluster.ticks(2);
        assertThat(cluster.node("hv4").openFaults()).hasSize(1);
    }

    @Test
    void aHostOnWhichStartsKeepFailingIsAvoidedAndThenEmptied() {
        for (String vm : List.of("x", "y", "z")) {
            cluster.startFails(vm, "hv1", 99).ask(Requests.addTo(Specs.limits(Specs.of(vm, 1), 0, 3), "hv1"));
            cluster.round();
        }
        cluster.ticks(30);
        assertThat(problems()).singleElement().asString().contains("hv1", "x, y, z failed to start");
        assertThat(cluster.nodeOf("a")).isEqualTo("hv1");

        assertThat(cluster.ticks(120).nodeOf("a")).isNotEqualTo("hv1");
    }

    @Test
    void aFencingDeviceThatFailsItsTestIsOneProblem() {
        cluster.host("hv1").findsDeviceOf("hv3", "gives no answer: login refused");
        cluster.host("hv2").findsDeviceOf("hv3", "gives no answer: login refused");
        cluster.ticks(1);

        assertThat(faults()).containsExactly("fencing_device/hv3");
    }
}
