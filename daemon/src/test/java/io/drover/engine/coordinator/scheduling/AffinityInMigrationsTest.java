package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.MoveScript;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.model.OperationId;
import io.drover.model.node.HealthLevel;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import org.junit.jupiter.api.Test;

/** Drains, evacuations and requested migrations obey affinity rules. */
class AffinityInMigrationsTest extends AffinityRulesFixture {

    @Test
    void aDrainKeepsGroupsTogetherAndOthersApart() {
        ClusterModel cluster = with(ClusterModel.of(4), together("vm1", "vm2", "vm3"), apart("vm4", "vm5"))
                .roundsOfMove(3)
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 16)
                .running("vm3", "hv1", 4)
                .running("vm4", "hv1", 4)
                .running("vm5", "hv2", 4)
                .running("load3", "hv3", 10)
                .running("load4", "hv4", 12);
        Operation ended = cluster.end(cluster.begin(Requests.drain("hv1")));

        assertThat(ended.state()).isEqualTo(OperationState.COMPLETED);
        assertThat(nodesOf(cluster, "vm1", "vm2", "vm3")).hasSize(1);
        assertThat(nodesOf(cluster, "vm4", "vm5")).hasSize(2);
        long moves = cluster.movesBegun();
        cluster.quiet();
        assertThat(cluster.movesBegun()).isEqualTo(moves);
    }

    @Test
    void aDrainLeavesAGroupThatNoNodeCanHoldAndSaysWhy() {
        ClusterModel cluster = with(ClusterModel.of(3), together("vm1", "vm2"))
                .running("vm1", "hv1", 20)
                .running("vm2", "hv1", 20)
                .running(Specs.fixed(Specs.of("load2", 30)), "hv2")
                .running(Specs.fixed(Specs.of("load3", 30)), "hv3");
        Verdict.Planned plan = (Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")));
        assertThat(plan.plan().moves()).isEmpty();
        Operation ended = cluster.end(cluster.begin(Requests.drain("hv1")));

        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.message())
                .contains("hv2: has 34 GiB of memory free, 40 GiB needed for vm1, vm2, which belong together");
        assertThat(nodesOf(cluster, "vm1", "vm2")).containsExactly("hv1");
    }

    @Test
    void aDrainDoesNotTearAGroupOfWhichOneCannotMoveLive() {
        ClusterModel cluster = with(ClusterModel.of(2), together("vm1", "vm2"))
                .running("vm1", "hv1", 4)
                .running(Specs.fixed(Specs.of("vm2", 4)), "hv1");
        Operation ended = cluster.end(cluster.begin(Requests.drain("hv1")));

        assertThat(ended.message())
                .contains("vm1 (waiting for its group: a rule keeps it with vm2, which cannot be live migrated)");
        assertThat(nodesOf(cluster, "vm1", "vm2")).containsExactly("hv1");
        cluster.ask(Requests.resume("hv1", io.drover.model.settings.FailbackMode.NONE));
        assertThat(cluster.end(cluster.begin(Requests.forcedDrain("hv1"))).state())
                .isEqualTo(OperationState.COMPLETED);
        assertThat(nodesOf(cluster, "vm1", "vm2")).containsExactly("hv2");
    }

    @Test
    void aGroupGoesToAnotherNodeTogetherIfOneOfItIsRefused() {
        ClusterModel cluster = with(ClusterModel.of(3), together("vm1", "vm2"))
                .moves((vm, source, target, attempt) ->
                        vm.value().equals("vm2") && target.value().equals("hv2")
                                ? MoveScript.End.REFUSES
                                : MoveScript.End.ARRIVES)
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 4)
                .running("load", "hv3", 20);
        cluster.begin(Requests.drain("hv1"));
        cluster.quiet();

        assertThat(nodesOf(cluster, "vm1", "vm2")).containsExactly("hv3");
    }

    @Test
    void anUnhealthyNodesGroupsLeaveTogether() {
        ClusterModel cluster = with(ClusterModel.of(3), together("vm1", "vm2"))
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 4);
        cluster.host("hv1").health(HealthLevel.CRITICAL);
        cluster.quiet();

        assertThat(nodesOf(cluster, "vm1", "vm2")).hasSize(1).doesNotContain("hv1");
    }

    @Test
    void aMigrateThatWouldBreakARuleIsRefused() {
        ClusterModel cluster = with(ClusterModel.of(3), apart("vm1", "vm2", "vm3"))
                .running("vm1", "hv1", 4)
                .running("vm2", "hv2", 4)
                .running("vm3", "hv3", 4);

        assertThat(cluster.refused(Requests.migrateTo("vm1", "hv3")).why())
                .isEqualTo("hv3: has vm3, from which rule 'SEPARATE-vm1-vm2-vm3' keeps it apart");
        assertThat(cluster.operations()).isEmpty();
    }

    @Test
    void aMigrateOfAGroupThatDoesNotFitIsRefused() {
        ClusterModel cluster = with(ClusterModel.of(2), together("vm1", "vm2"))
                .running("vm1", "hv1", 20)
                .running("vm2", "hv1", 20)
                .running("load", "hv2", 30);

        assertThat(cluster.refused(Requests.migrateTo("vm1", "hv2")).why()).contains("which belong together");
    }

    @Test
    void aMigrateMovesTheWholeGroupAndItsMembersMoveOnTogether() {
        String[] all = {"vm1", "vm2", "vm3", "vm4", "vm5", "vm6", "vm7", "vm8", "vm9"};
        ClusterModel cluster = with(
                ClusterModel.of(3),
                together("vm1", "vm2", "vm3"),
                together("vm3", "vm4", "vm5"),
                together("vm5", "vm6", "vm7"),
                together("vm5", "vm8", "vm9"));
        for (String vm : all) {
            cluster.running(vm, "hv1", 4);
        }
        OperationId first = cluster.begin(Requests.migrateTo("vm3", "hv2"));
        cluster.ticks(3);
        assertThat(cluster.refused(Requests.migrateTo("vm9", "hv3")).why()).contains("is working on it");

        assertThat(cluster.end(first).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(nodesOf(cluster, all)).containsExactly("hv2");
        cluster.end(cluster.begin(Requests.migrateTo("vm1", "hv3")));
        assertThat(nodesOf(cluster, all)).containsExactly("hv3");
        cluster.end(cluster.begin(Requests.migrate("vm9")));
        assertThat(nodesOf(cluster, all)).hasSize(1).doesNotContain("hv3");
        assertThat(cluster.movesBegun()).isEqualTo(27);
    }
}
