package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.operation.OperationState;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which live migrations run at the same time. */
class MoveScheduleTest extends AffinityRulesFixture {
    private static final long GIB = 1L << 30;

    private static List<String> moving(ClusterModel cluster) {
        return cluster.vms().values().stream()
                .map(VmRecord::phase)
                .filter(Phase.Migrating.class::isInstance)
                .map(Phase.Migrating.class::cast)
                .map(move -> move.source() + " to " + move.target())
                .toList();
    }

    private static ClusterModel loaded(int hosts, int... vms) {
        ClusterModel cluster = ClusterModel.of(hosts).roundsOfMove(10);
        for (int host = 1; host <= vms.length; host++) {
            for (int i = 0; i < vms[host - 1]; i++) {
                cluster.running("vm" + host + i, "hv" + host, 2);
            }
        }
        return cluster;
    }

    /** Notes a past migration in which the VM changed this many bytes a second. */
    private static void dirties(ClusterModel cluster, String name, long rate) {
        VmRecord vm = cluster.vm(name);
        Duration time = Duration.ofSeconds(10);
        cluster.put(vm.withLastMigration(new MigrationResult(
                new OperationId("0-1"),
                1,
                new NodeId("hv2"),
                new NodeId("hv1"),
                MigrationResult.Outcome.SUCCEEDED,
                "",
                "",
                true,
                Duration.ZERO,
                time,
                time,
                vm.spec().memory() + rate * time.toSeconds())));
    }

    @Test
    void everyDrainGetsASlotBeforeAnyGetsTwo() {
        ClusterModel cluster = loaded(6, 3, 4, 3);
        cluster.settings(ClusterSettingsBuilder.builder(cluster.settings())
                .migrationsPerCluster(4)
                .build());
        Stream.of("hv1", "hv2", "hv3").forEach(node -> cluster.begin(Requests.drain(node)));

        assertThat(moving(cluster.ticks(2)))
                .extracting(move -> move.substring(0, 3))
                .containsExactly("hv1", "hv2", "hv2", "hv3");
    }

    @Test
    void aTargetInTheRackIsWorthMoreThanAnEmptierOneBehindASlowUplink() {
        ClusterModel cluster = loaded(3, 1, 5);
        Rack rack = new Rack("r1", "", List.of(new NodeId("hv1"), new NodeId("hv2")), GIB, GIB / 10);
        with(cluster, PlacementPolicy.DEFAULTS.withRacks(Racks.of(List.of(rack))))
                .begin(Requests.drain("hv1"));

        assertThat(moving(cluster.ticks(2))).containsExactly("hv1 to hv2");
    }

    @Test
    void aBusyVmGetsTheLinkToItself() {
        ClusterModel cluster = with(loaded(3, 2), PlacementPolicy.DEFAULTS.withLink(GIB));
        dirties(cluster, "vm10", GIB / 3);
        OperationId drain = cluster.begin(Requests.drain("hv1"));

        assertThat(moving(cluster.ticks(2))).hasSize(1);
        assertThat(cluster.step(drain, "vm11").message()).endsWith("needs the link to itself");
        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
    }

    @Test
    void dryRunNamesAVmThatMayNotConvergeWithTheChoices() {
        ClusterModel cluster = with(loaded(2, 2), PlacementPolicy.DEFAULTS.withLink(125_000_000));
        dirties(cluster, "vm10", 250_000_000);

        Plan plan = ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();

        assertThat(plan.moves().get(0).why()).contains("may not converge", "2 Gbit/s", "1 Gbit/s", "quick migration");
        assertThat(plan.moves().get(1).why()).doesNotContain("converge");
    }
}
