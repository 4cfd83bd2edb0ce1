package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.status.Explanation;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.NodeId;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The roomiest host, hv2, has died once, and still has a registration of the VM that runs on hv1 since. */
class ReturnedHostTest {
    private static final VmSpec DB = Specs.of("db", 8);
    private static final VmSpec ON_TWO_HOSTS = Specs.onlyOn(DB, "hv1", "hv2");

    private final ClusterModel cluster = ClusterModel.of(3).host("hv2", 32).host("hv3", 10);

    private void returned(VmSpec vm) {
        cluster.hosts().forEach((name, host) -> host.offers(HostAbilities.UNKNOWN.withComputer(name.value())));
        cluster.host("hv2").guest("db", GuestState.OFF, 0);
        cluster.running(vm, "hv1").ticks(2);
    }

    private Validation.Outlook failover() {
        return Validation.of(cluster.view()).failovers().get(DB.id());
    }

    private ClusterModel loseHv1() {
        cluster.host("hv1").powerOff();
        return cluster.ticks(30);
    }

    @Test
    void noForecastCountsOnIt() {
        returned(ON_TWO_HOSTS);
        Plan dryRun = ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();

        assertThat(failover().finding()).isEqualTo(Validation.Finding.HOSTS_LACK);
        assertThat(List.of(
                        failover().obstacle().orElseThrow().parts().get(0),
                        dryRun.blocked().get(0).parts().get(0),
                        Explanation.of(cluster.vm("db"), cluster.view())
                                .candidates()
                                .get(1)
                                .obstacle()
                                .orElseThrow()))
                .extracting(Obstacle::kind)
                .containsOnly(ObstacleKind.STALE_REGISTRATION);
        assertThat(SpareCapacity.worstLosses(cluster.view()).get(0).barred()).containsExactly(ON_TWO_HOSTS);
    }

    @Test
    void itCountsAgainOnceTheRegistrationIsRemoved() {
        returned(ON_TWO_HOSTS);

        cluster.host("hv2").forget("db");
        cluster.ticks(1);

        assertThat(failover().target()).contains(new NodeId("hv2"));
    }

    @Test
    void aHypervisorWithoutRegistrationsHasNoStaleOnes() {
        cluster.host("hv2").keepsSavedGuests();
        returned(ON_TWO_HOSTS);

        assertThat(failover().isPossible()).isTrue();
    }

    @Test
    void aRunningVmIsNotStoppedForIt() {
        returned(Specs.fixed(ON_TWO_HOSTS));

        assertThat(cluster.end(cluster.begin(Requests.forcedDrain("hv1"))).state())
                .isEqualTo(OperationState.FAILED);
        assertThat(cluster.host("hv1").isExecuting(DB.id())).isTrue();
    }

    @Test
    void aFailoverPassesItOver() {
        returned(DB);

        assertThat(loseHv1().nodeOf("db")).isEqualTo("hv3");
    }

    @Test
    void aFailoverLeavesTheOtherHostToTheVmThatNeedsIt() {
        cluster.running(Specs.prefers(Specs.of("web", 9), "hv1", "hv3"), "hv1");
        returned(DB);

        assertThat(loseHv1().nodeOf("db")).isEqualTo("hv3");
        assertThat(cluster.nodeOf("web")).isEqualTo("hv2");
    }

    @Test
    void aVmThatIsDownTriesItIfThereIsNoOtherHost() {
        returned(ON_TWO_HOSTS);

        assertThat(loseHv1().host("hv2").isExecuting(DB.id())).isTrue();
    }

    @Test
    void roomIsMadeForThatTry() {
        cluster.running("large", "hv2", 20).running("small", "hv2", 6);
        returned(ON_TWO_HOSTS);

        assertThat(loseHv1().host("hv2").isExecuting(DB.id())).isTrue();
    }

    @Test
    void aVmThatFailsOnTheOtherHostTriesItToo() {
        returned(DB.withLimits(0, 1));
        cluster.startFails("db", "hv3", 100);

        assertThat(loseHv1().host("hv2").isExecuting(DB.id())).isTrue();
    }
}
