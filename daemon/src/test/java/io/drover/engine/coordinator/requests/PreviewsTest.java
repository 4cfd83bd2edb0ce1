package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.NodeHome;
import io.drover.model.operation.OperationState;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StoragePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A dry run names what a change replaces, and what will move because of it. */
class PreviewsTest {
    private final ClusterModel cluster =
            ClusterModel.of(2).running("web", "hv1", 1).running("db", "hv1", 1).ticks(20);

    private List<String> effects(Request dryRun) {
        return ((Verdict.Planned) cluster.ask(dryRun)).effects();
    }

    @Test
    void aListNamesWhatItDropsAndTakesNamesWithCommas() {
        cluster.settings(cluster.settings().upToDate()).running("ERP, Test", "hv2", 1);
        cluster.ask(Requests.set("web", "startAfter", "db"));

        assertThat(effects(new Request.SetVm(
                        Requests.DRY_RUN, new VmId("web"), new TreeMap<>(Map.of("startAfter", "\"ERP, Test\"")))))
                .containsExactly("web has new settings: startAfter=\"ERP, Test\" (in place of db): maintenance");
    }

    @Test
    void aStopIsRefusedInItsPreviewTooWhileTheClusterIsStartingAgain() {
        cluster.settings(cluster.settings().upToDate());
        OperationId stop = cluster.begin(new Request.StopCluster(Requests.ADMIN, Optional.empty()));
        cluster.ask(new Request.CancelOperation(Requests.ADMIN, stop));

        assertThat(cluster.refused(new Request.StopCluster(Requests.DRY_RUN, Optional.empty()))
                        .why())
                .isEqualTo("it is just starting again");
    }

    private Plan plan(Request dryRun) {
        return ((Verdict.Planned) cluster.ask(dryRun)).plan();
    }

    private void keepApart(String... vms) {
        List<VmId> names = Stream.of(vms).map(VmId::new).toList();
        cluster.settings(cluster.settings()
                .withRules(List.of(new AffinityRule("apart", AffinityRule.Kind.SEPARATE, names, false))));
    }

    @Test
    void aMigrationNamesTheRuleThatItBreaks() {
        cluster.running("app", "hv2", 1);
        keepApart("web", "app");

        assertThat(plan(new Request.MigrateVm(Requests.DRY_RUN, new VmId("web"), Optional.of(new NodeId("hv2"))))
                        .notes())
                .containsExactly("rule 'apart' no longer holds: app, web on hv2");
    }

    @Test
    void aMoveOfFilesToALocalDiskEndsHighUptime() {
        assertThat(plan(filesTo("D:\\VMs\\web")).notes())
                .containsExactly("web is no longer highly available, because its files are on its host's own disks");
        assertThat(plan(filesTo("\\\\files\\vms\\web")).notes()).isEmpty();
    }

    private static Request filesTo(String folder) {
        return new Request.MigrateVm(
                Requests.DRY_RUN,
                new VmId("web"),
                Optional.empty(),
                MoveKind.LIVE,
                new StoragePlan(folder, new TreeMap<>()));
    }

    @Test
    void aRemovedVmLeavesItsRulesAndLosesItsSettings() {
        cluster.settings(cluster.settings().upToDate()).running("app", "hv2", 1);
        keepApart("web", "db", "app");
        cluster.ask(Requests.set("db", "priority", "high"));
        cluster.ask(Requests.set("web", "startAfter", "db"));

        assertThat(effects(new Request.RemoveVm(Requests.DRY_RUN, new VmId("db"))))
                .contains(
                        "db leaves rule 'apart'",
                        "db loses the setting priority=high",
                        "web no longer waits for db when it starts");
        cluster.ask(Requests.remove("db"));
        assertThat(cluster.settings().rules())
                .flatMap(AffinityRule::vms)
                .containsExactly(new VmId("web"), new VmId("app"));

        assertThat(effects(new Request.RemoveVm(Requests.DRY_RUN, new VmId("app"))))
                .contains("app leaves rule 'apart' (separate web, app), which is removed with it");
        cluster.ask(Requests.remove("app"));
        assertThat(cluster.settings().rules()).isEmpty();
    }

    @Test
    void turningOffCostsTheMemoryAndAShutdownDoesNot() {
        String loss = "web loses its memory, as in a power failure";

        assertThat(effects(new Request.StopVm(Requests.DRY_RUN, new VmId("web"), true)))
                .contains(loss);
        assertThat(effects(new Request.StopVm(Requests.DRY_RUN, new VmId("web"), false)))
                .doesNotContain(loss);
    }

    @Test
    void aChangeNamesTheChosenSettingThatItReplaces() {
        cluster.settings(cluster.settings().with(Map.of("migrationsPerNode", "4")));

        assertThat(effects(new Request.Configure(
                        Requests.DRY_RUN,
                        settings -> settings.with(Map.of("migrationsPerNode", "3", "attemptsPerStep", "5")),
                        "two")))
                .endsWith("the cluster loses the setting migrationsPerNode=4");
    }

    @Test
    void aDrainKeepsToItsPreviewAlthoughFreeMemoryDriftsAndTheCoordinatorChanges() {
        ClusterModel three = ClusterModel.of(3).roundsOfMove(3);
        IntStream.rangeClosed(1, 8).forEach(i -> three.running("vm" + i, "hv1", 1));
        three.ticks(20);
        Plan preview = ((Verdict.Planned) three.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();

        OperationId drain = three.begin(Requests.drain("hv1"));
        three.running("newcomer", "hv2", 8).ticks(2).newCoordinator().end(drain);

        assertThat(preview.moves())
                .hasSize(8)
                .allMatch(move ->
                        three.nodeOf(move.vm().value()).equals(move.target().value()));
    }

    @Test
    void aDrainLeavesItsPreviewWhenAHostCloses() {
        ClusterModel three = ClusterModel.of(3).roundsOfMove(3);
        IntStream.rangeClosed(1, 8).forEach(i -> three.running("vm" + i, "hv1", 1));
        OperationId drain = three.ticks(20).begin(Requests.drain("hv1"));
        three.begin(Requests.drain("hv2"));

        assertThat(three.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(three.vms().keySet()).allMatch(vm -> three.nodeOf(vm.value()).equals("hv3"));
    }

    @Test
    void anIntegrationOfTheSameNameTellsWhatItReplaces() {
        assertThat(email("old@example.com").lostTo(email("new@example.com")))
                .containsExactly("email oncall exists already, and loses to=old@example.com");
    }

    private static Integration email(String to) {
        return new Integration(
                IntegrationType.EMAIL,
                "oncall",
                Map.of("to", to, "server", "mail"),
                Set.of(),
                "",
                NodeHome.UNKNOWN.asTested());
    }

    @Test
    void anEnforcedRuleNamesTheMoveThatFollows() {
        AffinityRule apart =
                new AffinityRule("apart", AffinityRule.Kind.SEPARATE, List.of(new VmId("web"), new VmId("db")), true);

        assertThat(effects(new Request.Configure(
                        Requests.DRY_RUN, settings -> settings.withRules(List.of(apart)), "a rule")))
                .anyMatch(effect -> effect.endsWith("would then move live to hv2"));
    }
}
