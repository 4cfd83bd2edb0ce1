package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.MoveScript;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.RuleStates;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.RequestError;
import io.drover.model.settings.AffinityRule;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GiveUp;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Starts obey affinity rules, and broken rules are repaired. */
class RulesTest extends AffinityRulesFixture {

    @Test
    void vmsThatAreApartAreStartedOnDifferentNodes() {
        ClusterModel cluster = with(ClusterModel.of(3), apart("vm1", "vm2", "vm3"))
                .off(Specs.of("vm1", 4))
                .off(Specs.of("vm2", 4))
                .off(Specs.of("vm3", 4))
                .running("big", "hv3", 50);
        for (String vm : List.of("vm1", "vm2", "vm3")) {
            cluster.end(cluster.begin(Requests.start(vm)));
        }

        assertThat(nodesOf(cluster, "vm1", "vm2", "vm3")).hasSize(3);
    }

    @Test
    void aVmThatFindsNoNodeApartFromTheOthersWaitsAndSaysWhy() {
        ClusterModel cluster = with(ClusterModel.of(2), apart("vm1", "vm2", "vm3"))
                .running("vm1", "hv1", 4)
                .running("vm2", "hv2", 4)
                .waiting(Specs.of("vm3", 4));
        cluster.ticks(20);

        VmStates.Condition condition = VmStates.of(cluster.vm("vm3"), cluster.view());
        assertThat(condition.waits()).isTrue();
        assertThat(condition.message())
                .isEqualTo("waiting for capacity: "
                        + "hv1: has vm1, from which rule 'SEPARATE-vm1-vm2-vm3' keeps it apart; "
                        + "hv2: has vm2, from which rule 'SEPARATE-vm1-vm2-vm3' keeps it apart");
        assertThat(cluster.operations()).isEmpty();
    }

    @Test
    void aGroupIsStartedOnTheNodeThatHoldsAllOfIt() {
        ClusterModel cluster = with(ClusterModel.of(0), together("vm1", "vm2", "vm3"))
                .host("small", 20)
                .host("large", 64)
                .running("load", "large", 30)
                .waiting(Specs.of("vm1", 8))
                .waiting(Specs.of("vm2", 8))
                .waiting(Specs.of("vm3", 8));
        cluster.ticks(10);

        assertThat(nodesOf(cluster, "vm1", "vm2", "vm3")).containsExactly("large");
    }

    @Test
    void roomIsKeptOnlyForMembersThatStartByThemselves() {
        ClusterModel cluster = with(ClusterModel.of(0), together("vm1", "manual", "failed"))
                .host("small", 20)
                .host("large", 64)
                .waiting(Specs.priority(Specs.of("manual", 20), Priority.NO_AUTO_START))
                .put(VmRecord.added(Specs.of("failed", 20), DesiredState.RUNNING)
                        .givenUp(new GiveUp(ClusterModel.START, false, 1)))
                .waiting(Specs.prefers(Specs.of("vm1", 8), "small"));
        cluster.ticks(10);

        assertThat(cluster.nodeOf("vm1")).isEqualTo("small");
    }

    @Test
    void aMemberOfAGroupStartsWhereTheGroupRunsOrWaits() {
        ClusterModel cluster = with(ClusterModel.of(2), together("vm1", "vm2"))
                .running("vm1", "hv1", 4)
                .running("load", "hv1", 50)
                .off(Specs.of("vm2", 8));
        cluster.end(cluster.begin(Requests.start("vm2")));

        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv1");
        RequestError problem = with(ClusterModel.of(2), together("vm1", "vm2"))
                .running(Specs.fixed(Specs.of("vm1", 4)), "hv1")
                .running(Specs.fixed(Specs.of("load", 58)), "hv1")
                .off(Specs.of("vm2", 8))
                .refused(Requests.start("vm2"));
        assertThat(problem.why())
                .isEqualTo("no node can take it: hv1: has 2 GiB of memory free, 8 GiB needed; hv2: is not hv1, "
                        + "where vm1 is, with which rule 'TOGETHER-vm1-vm2' keeps it together");
    }

    @Test
    void aGroupMakesRoomForAMemberThatWaits() {
        ClusterModel cluster = with(ClusterModel.of(2), together("vm1", "vm2"))
                .running("vm1", "hv1", 4)
                .running("load", "hv1", 58)
                .waiting(Specs.of("vm2", 8));
        cluster.quiet();

        assertThat(nodesOf(cluster, "vm1", "vm2")).containsExactly("hv2");
        assertThat(cluster.host("hv2").guest("vm2")).contains(GuestState.RUNNING);
        assertThat(cluster.movesBegun()).isEqualTo(1);
    }

    @Test
    void aStartIsAcceptedIfOthersMakeRoomForIt() {
        ClusterModel cluster = with(ClusterModel.of(2), apart("vm1", "vm2"))
                .running("vm1", "hv1", 4)
                .off(Specs.priority(Specs.onlyOn(Specs.of("vm2", 4), "hv1"), Priority.NO_AUTO_START));
        OperationId start = cluster.begin(Requests.start("vm2"));

        assertThat(cluster.end(start).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv2");
        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv1");
    }

    @Test
    void rulesThatShareAVmAreOneGroup() {
        ClusterModel cluster = with(ClusterModel.of(3), together("vm1", "vm2"), together("vm2", "vm3"))
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 4)
                .running("vm3", "hv1", 4);
        cluster.end(cluster.begin(Requests.migrateTo("vm3", "hv2")));

        assertThat(nodesOf(cluster, "vm1", "vm2", "vm3")).containsExactly("hv2");
    }

    @Test
    void brokenRulesAreRepairedWithTheFewestMoves() {
        ClusterModel cluster = with(
                        ClusterModel.of(4),
                        together("vm101", "vm102", "vm103"),
                        together("vm201", "vm202", "vm203"),
                        apart("vm101", "vm201"))
                .running("vm101", "hv1", 4)
                .running("vm102", "hv2", 4)
                .running("vm103", "hv1", 4)
                .running("vm201", "hv1", 4)
                .running("vm202", "hv2", 4)
                .running("vm203", "hv1", 4);
        cluster.quiet();

        assertThat(nodesOf(cluster, "vm101", "vm102", "vm103")).hasSize(1);
        assertThat(nodesOf(cluster, "vm201", "vm202", "vm203")).hasSize(1);
        assertThat(nodesOf(cluster, "vm101", "vm201")).hasSize(2);
        assertThat(cluster.movesBegun()).isEqualTo(3);
        assertThat(RuleStates.broken(cluster.view())).isEmpty();
        cluster.ticks(120);
        assertThat(cluster.movesBegun()).isEqualTo(3);
    }

    @Test
    void aGroupThatFitsNowhereStaysAndSaysWhy() {
        ClusterModel cluster = with(ClusterModel.of(2), together("vm1", "vm2"))
                .running("vm1", "hv1", 40)
                .running("vm2", "hv2", 40);
        cluster.ticks(60);

        assertThat(cluster.operations()).isEmpty();
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv1");
        VmStates.Condition condition = VmStates.of(cluster.vm("vm1"), cluster.view());
        assertThat(condition.state()).isEqualTo(VmState.RUNNING);
        assertThat(condition.message()).isEqualTo("rule 'TOGETHER-vm1-vm2' is violated");
        List<RuleStates.Broken> broken = RuleStates.broken(cluster.view());
        assertThat(broken).hasSize(1);
        assertThat(broken.get(0).where()).isEqualTo("vm1 on hv1; vm2 on hv2");
        assertThat(broken.get(0).why()).isEqualTo("no placement satisfies it, so its VMs stay where they are");
    }

    @Test
    void rulesThatContradictEachOtherMoveNothingAndAreNamed() {
        ClusterModel cluster = with(ClusterModel.of(3), together("vm1", "vm2"), apart("vm1", "vm2"))
                .running("vm1", "hv1", 4)
                .running("vm2", "hv2", 4);
        cluster.ticks(60);

        assertThat(cluster.operations()).isEmpty();
        assertThat(RuleStates.broken(cluster.view()).get(0).why())
                .isEqualTo("rule 'SEPARATE-vm1-vm2' keeps vm1 and vm2 apart, "
                        + "and rule 'TOGETHER-vm1-vm2' keeps them together");
    }

    @Test
    void aContradictionIsNotBlamedForAVmWhoseNameItMerelyContains() {
        ClusterModel cluster = with(
                        ClusterModel.of(1), apart("vm1", "vm2"), together("vm10", "vm20"), apart("vm10", "vm20"))
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 4);
        cluster.ticks(60);

        assertThat(RuleStates.broken(cluster.view()))
                .singleElement()
                .satisfies(broken -> assertThat(broken.why()).isNotEmpty().doesNotContain("vm10"));
    }

    @Test
    void aVmOnANodeThatMayNotOwnItAnyMoreMovesAway() {
        ClusterModel cluster = ClusterModel.of(2).running("vm1", "hv1", 4);
        cluster.ask(Requests.set("vm1", "possibleOwners", "hv2"));
        cluster.quiet();

        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv2");
    }

    @Test
    void aRepairThatFailsRestsLongerEachTime() {
        ClusterModel cluster = with(ClusterModel.of(2), apart("vm1", "vm2"))
                .moves((vm, source, target, attempt) -> MoveScript.End.BREAKS)
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 4);
        cluster.ticks(600);

        // Rests of 1, 2, 4 and 8 minutes, and three tries each time.
        assertThat(cluster.operations()).hasSizeBetween(3, 5);
        assertThat(cluster.movesBegun()).isEqualTo(3L * cluster.operations().size());
    }

    @Test
    void aWishIsFollowedWhereThatIsPossibleAndMovesNothing() {
        ClusterModel cluster = with(
                        ClusterModel.of(2),
                        rule(AffinityRule.Kind.SEPARATE, false, "vm1", "vm2"),
                        rule(AffinityRule.Kind.TOGETHER, false, "vm1", "vm3"))
                .running("vm1", "hv1", 4)
                .running("load", "hv2", 20)
                .off(Specs.of("vm2", 4))
                .off(Specs.of("vm3", 4))
                .running("vm4", "hv1", 4);
        cluster.end(cluster.begin(Requests.start("vm2")));
        cluster.end(cluster.begin(Requests.start("vm3")));
        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv2");
        assertThat(cluster.nodeOf("vm3")).isEqualTo("hv1");

        cluster.end(cluster.begin(Requests.drain("hv2")));
        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv1");
        cluster.quiet();
    }

    @Test
    void aMemberWhoseStartFailsStaysWithItsGroup() {
        ClusterModel cluster = with(ClusterModel.of(2), together("vm1", "vm2", "vm3"))
                .startFails("vm3", "hv1", 2)
                .startFails("vm3", "hv2", 2);
        for (String vm : List.of("vm1", "vm2", "vm3")) {
            cluster.waiting(Specs.limits(Specs.of(vm, 4), 1, 1));
        }
        cluster.until(
                () -> cluster.vm("vm3").phase() instanceof Phase.Placed placed
                        && cluster.host(placed.owner()).isExecuting(new VmId("vm3")),
                Duration.ofMinutes(1));

        assertThat(nodesOf(cluster, "vm1", "vm2", "vm3")).hasSize(1);
        assertThat(cluster.vm("vm3").failures()).hasSize(2);
        assertThat(cluster.movesBegun()).isZero();
    }

    @Test
    void aVmWhoseStartFailsStaysApartFromTheOthers() {
        ClusterModel cluster = with(ClusterModel.of(2), apart("vm1", "vm2"))
                .running("vm1", "hv2", 4)
                .startFails("vm2", "hv1", 2)
                .waiting(Specs.limits(Specs.of("vm2", 4), 1, 1));
        cluster.until(() -> cluster.host("hv1").isExecuting(new VmId("vm2")), Duration.ofMinutes(1));

        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(new NodeId("hv2"), 1));
    }

    /** Memory is reserved for web, which waits ten seconds for its dependency. */
    private static ClusterModel withDelayedStart() {
        return ClusterModel.of(3)
                .waiting(Specs.onlyOn(Specs.of("db", 4), "hv3").withReadyAfter(Duration.ofSeconds(10)))
                .waiting(Specs.onlyOn(Specs.of("web", 24), "hv1", "hv2").withStartAfter(List.of(new VmId("db"))))
                .running("bystander", "hv1", 20);
    }

    @Test
    void noRuleIsRepairedForAWaitingVmWhoseMemoryIsReserved() {
        ClusterModel cluster = with(withDelayedStart(), apart("web", "rival")).running("rival", "hv2", 4);

        assertThat(cluster.ticks(20).movesBegun()).isZero();
        assertThat(cluster.host("hv1").guest("web")).contains(GuestState.RUNNING);
    }

    @Test
    void noVmMovesAsideForAGroupMemberWhoseMemoryIsReserved() {
        ClusterModel cluster = with(withDelayedStart(), together("app", "web"), apart("app", "rival"))
                .running(Specs.fixed(Specs.of("app", 4)), "hv1")
                .running(Specs.fixed(Specs.of("rival", 4)), "hv1");

        assertThat(cluster.ticks(20).movesBegun()).isZero();
        assertThat(cluster.host("hv1").guest("web")).contains(GuestState.RUNNING);
    }
}
