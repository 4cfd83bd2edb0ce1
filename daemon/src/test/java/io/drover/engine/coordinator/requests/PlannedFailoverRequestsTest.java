package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationState;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlannedFailoverRequestsTest {
    private static final VmId DB = new VmId("db");

    private final ReplicaPairModel pair = new ReplicaPairModel(3);
    private final ClusterModel cluster = pair.cluster;

    private Plan drainPreview() {
        cluster.ticks(2);
        return ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();
    }

    private void permitAll() {
        for (String vm : List.of("app", "db")) {
            assertThat(cluster.ask(Requests.set(vm, "plannedFailover", "true"))).isInstanceOf(Verdict.Accepted.class);
        }
    }

    private void advanceTo(Stage stage) {
        cluster.until(
                () -> {
                    pair.obey();
                    return cluster.vm("db")
                            .replica()
                            .planned()
                            .filter(planned -> planned.stage() == stage)
                            .isPresent();
                },
                Duration.ofMinutes(2));
    }

    @Test
    void aDrainNeedsTheSettingAndThenATestOfTheHosts() {
        assertThat(drainPreview().blocked())
                .hasSize(2)
                .allMatch(each -> RemedyText.of(each.remedy()).contains("plannedFailover=true"));

        permitAll();
        assertThat(drainPreview().blocked())
                .hasSize(2)
                .allMatch(each ->
                        RemedyText.of(each.remedy()).endsWith("drover host test-failover hv1 hv2 --planned-failover"));

        pair.rehearse();
        assertThat(drainPreview().moves())
                .hasSize(2)
                .allMatch(move -> move.why().equals("restarts on hv2 from its replica; no data is lost"));
    }

    private Request.Drain savingDrain(Request.Context context, boolean prefersPlannedFailovers) {
        return new Request.Drain(
                context,
                cluster.host("hv1").id(),
                Optional.empty(),
                Optional.empty(),
                DrainPolicy.DEFAULT.withImmovable(Immovable.SAVE).preferringPlannedFailovers(prefersPlannedFailovers));
    }

    @Test
    void aVmThatHasToStayKeepsTheOthersFromTheirPlannedFailoversOnlyByDefault() {
        cluster.ask(Requests.set("db", "plannedFailover", "true"));
        pair.rehearse();
        assertThat(drainPreview().blocked())
                .anySatisfy(app -> assertThat(RemedyText.of(app.remedy()))
                        .contains(
                                "to save it, drain with --immovable save",
                                "--immovable save --prefer-planned-failover"));

        assertThat(((Verdict.Planned) cluster.ask(savingDrain(Requests.DRY_RUN, false)))
                        .plan()
                        .moves())
                .isEmpty();
        assertThat(((Verdict.Planned) cluster.ask(savingDrain(Requests.DRY_RUN, true)))
                        .plan()
                        .moves())
                .singleElement()
                .matches(move -> move.vm().value().equals("db"));
    }

    @Test
    void aLiveMigrationToTheReplicaIsStillRefusedAndNamesTheAlternative() {
        assertThat(RemedyText.of(cluster.refused(Requests.migrateTo("db", "hv2", MoveKind.LIVE))
                        .remedies()
                        .get(0)))
                .contains("drover vm migrate db --to hv2 --type restart");
    }

    @Test
    void aDiskThatIsNotReplicatedIsAnObstacle() {
        pair.primaryIs("db", primary -> primary.withExcludedDisks(List.of("D:\\logs.vhdx")));
        cluster.ticks(2);

        assertThat(cluster.refused(Requests.migrateTo("db", "hv2", MoveKind.RESTART))
                        .why())
                .contains("logs.vhdx");
    }

    @Test
    void aHealthThatHyperVRatesAsCriticalIsAnObstacleAndAWarningIsShown() {
        permitAll();
        pair.rehearse();
        pair.primaryIs("db", primary -> primary.withHypervisorHealth(ReplicationHealth.WARNING));
        assertThat(drainPreview().moves())
                .hasSize(2)
                .anyMatch(move -> move.why().endsWith("as Warning"));

        pair.primaryIs("db", primary -> primary.withHypervisorHealth(ReplicationHealth.FAILING));
        cluster.ticks(2);

        assertThat(cluster.refused(Requests.migrateTo("db", "hv2", MoveKind.RESTART))
                        .why())
                .contains("as Critical");
    }

    @Test
    void aVmIsNotRemovedWhileItIsPrepared() {
        pair.failOverAsPlanned("db");
        advanceTo(Stage.SYNCHRONIZING);

        assertThat(cluster.refused(Requests.remove("db")).what()).contains("is not removed");
    }

    @Test
    void theAdviceForALostTargetReturnsTheVmToItsSource() {
        OperationId move = pair.failOverAsPlanned("db");
        advanceTo(Stage.REVERSING);
        pair.leaveOldCopy("db");
        cluster.host("hv2").powerOff();
        cluster.ticks(60);
        assertThat(RemedyText.of(cluster.step(move, "db").remedy()))
                .contains(
                        "drover node confirm-dead hv2", "run on hv1", "Stop-VMFailover", "drover vm keep db --on hv1");

        assertThat(cluster.ask(Requests.confirmDead("hv2", true))).isInstanceOf(Verdict.Accepted.class);
        pair.primaryIs("db", primary -> primary.withState(ReplicationState.ERROR));
        cluster.ticks(2);
        assertThat(cluster.ask(new Request.KeepVm(Requests.ADMIN, DB, new NodeId("hv1"))))
                .isInstanceOf(Verdict.Accepted.class);

        assertThat(cluster.nodeOf("db")).isEqualTo("hv1");
        assertThat(cluster.vm("db").replica().planned()).isEmpty();
    }
}
