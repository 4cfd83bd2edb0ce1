package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.MoveScript;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.OperationId;
import io.drover.model.node.HealthLevel;
import io.drover.model.operation.OperationState;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailbackMode;
import io.drover.platform.messages.RemedyText;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Memory use is evened out on request. */
class BalanceTest extends AffinityRulesFixture {
    private static final Request BALANCE = new Request.Balance(Requests.ADMIN);

    private static Plan plan(ClusterModel cluster) {
        return ((Verdict.Planned) cluster.ask(new Request.Balance(Requests.DRY_RUN))).plan();
    }

    private static ClusterModel crowded(int hosts, int vms) {
        ClusterModel cluster = ClusterModel.of(hosts);
        IntStream.rangeClosed(1, vms).forEach(i -> cluster.running("vm" + i, "hv1", 6));
        return cluster;
    }

    @Test
    void theDryRunMatchesTheDrainEvenUnderANewCoordinator() {
        ClusterModel cluster = crowded(3, 9);
        Plan plan = plan(cluster);
        assertThat(plan.moves()).hasSize(6);
        assertThat(plan.moves().get(0).why()).isEqualTo("memory use of hv1 84 % -> 75 %, of hv2 0 % -> 9 %");
        assertThat(cluster.operations()).isEmpty();

        OperationId id = cluster.begin(BALANCE);
        assertThat(RemedyText.of(cluster.refused(BALANCE).remedies()))
                .containsExactly("wait for it to finish: drover op watch " + id);
        cluster.ticks(2).newCoordinator();

        assertThat(cluster.end(id).message()).isEqualTo("6 of 6 moved");
        assertThat(plan.moves())
                .allMatch(move ->
                        cluster.nodeOf(move.vm().value()).equals(move.target().value()));
        assertThat(cluster.quiet().ask(BALANCE))
                .isInstanceOfSatisfying(
                        Verdict.Planned.class,
                        again -> assertThat(again.plan().notes())
                                .containsExactly(
                                        "the nodes that take VMs use 28 % to 28 % of their memory; a difference of up to 10 percentage points is not worth a move"));
    }

    @Test
    void nothingMovesForASmallDifferenceOrJustToTurnItAround() {
        assertThat(plan(ClusterModel.of(2).running("a", "hv1", 3).running("b", "hv1", 3))
                        .moves())
                .isEmpty();
        assertThat(plan(ClusterModel.of(2).running("a", "hv1", 30).running(Specs.fixed(Specs.of("b", 2)), "hv1"))
                        .moves())
                .isEmpty();
    }

    @Test
    void wishesAreGrantedEvenIfMemoryIsEven() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("dc1", "hv1", 1)
                .running("dc2", "hv1", 1)
                .running(Specs.prefers(Specs.of("fond", 1), "hv3"), "hv1")
                .running(Specs.prefers(Specs.of("settled", 1), "hv3").withFailback(FailbackMode.NONE), "hv1");
        with(cluster, rule(AffinityRule.Kind.SEPARATE, false, "dc1", "dc2")).ticks(2);

        assertThat(cluster.end(cluster.begin(BALANCE)).message()).isEqualTo("2 of 2 moved");

        assertThat(nodesOf(cluster, "dc1", "dc2")).doesNotHaveDuplicates();
        assertThat(nodesOf(cluster, "fond", "settled")).containsExactly("hv3", "hv1");
        assertThat(plan(cluster.quiet()).moves()).isEmpty();
    }

    @Test
    void ownersAndRulesHoldTheirVms() {
        ClusterModel cluster = ClusterModel.of(2)
                .running(Specs.onlyOn(Specs.of("bound", 6), "hv1"), "hv1")
                .running(Specs.prefers(Specs.of("fond", 6), "hv1"), "hv1")
                .running(Specs.fixed(Specs.of("fixed", 6)), "hv1")
                .running("left", "hv1", 6)
                .running("right", "hv1", 6)
                .running("rival", "hv1", 6)
                .running("shy", "hv1", 6)
                .running("free", "hv1", 1)
                .running("other", "hv2", 1);
        with(
                cluster,
                together("left", "right"),
                apart("rival", "other"),
                rule(AffinityRule.Kind.SEPARATE, false, "shy", "other"));

        Plan plan = plan(cluster);

        assertThat(plan.moves()).extracting(move -> move.vm().value()).containsExactly("free");
        assertThat(plan.blocked()).isEmpty();
        assertThat(plan.notes().get(0)).endsWith("limited by placement constraints or spare capacity");
    }

    @Test
    void pausedAndUnhealthyNodesTakeNothing() {
        ClusterModel cluster = crowded(4, 4);
        cluster.end(cluster.begin(Requests.drain("hv2")));
        cluster.host("hv3").health(HealthLevel.WARNING);
        cluster.hear();

        assertThat(plan(cluster).moves())
                .extracting(move -> move.target().value())
                .containsExactly("hv4", "hv4");
    }

    @Test
    void failedMoveLeavesItsVmWhereItIs() {
        ClusterModel cluster = crowded(3, 2).moves((vm, source, target, attempt) -> MoveScript.End.BREAKS);

        assertThat(cluster.end(cluster.begin(BALANCE)).state()).isEqualTo(OperationState.FAILED);
        assertThat(cluster.movesBegun()).isOne();
        assertThat(nodesOf(cluster, "vm1", "vm2")).containsExactly("hv1");
    }
}
