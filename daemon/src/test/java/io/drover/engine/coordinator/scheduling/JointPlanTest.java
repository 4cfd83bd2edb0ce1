package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.MoveScript;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Room is made for VMs that fit nowhere. */
class JointPlanTest extends AffinityRulesFixture {
    private static final PlacementPolicy PREEMPTING = PlacementPolicy.DEFAULTS.withPreempt(true);

    /** The VM on hv3 fits nowhere, although the others have 48 GiB free together. */
    private static ClusterModel fragmented() {
        return ClusterModel.of(3)
                .running(Specs.fixed(Specs.of("anchor", 20)), "hv1")
                .running("light", "hv1", 20)
                .running("heavy", "hv2", 40)
                .running("wide", "hv3", 40);
    }

    @Test
    void aDrainMakesRoomAsPlannedEvenUnderANewCoordinator() {
        ClusterModel cluster = fragmented().roundsOfMove(40);
        Plan plan = ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv3")))).plan();
        assertThat(plan.moves())
                .extracting(move -> move.vm() + " to " + move.target() + ": " + move.why())
                .containsExactly(
                        "light to hv2: it makes room for wide",
                        "wide to hv1: the only host that fits, with 44 GiB free");

        OperationId drain = cluster.begin(Requests.drain("hv3"));
        assertThat(cluster.ticks(5).step(drain, "wide").message())
                .isEqualTo("waiting for capacity: other VMs are moving to free capacity on hv1");
        cluster.newCoordinator();

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(nodesOf(cluster.quiet(), "wide", "light")).containsExactly("hv1", "hv2");
        assertThat(cluster.movesBegun()).isEqualTo(2);
    }

    @Test
    void aGroupLeavesBeforeASmallerVmThatWouldTakeItsOnlyPlace() {
        ClusterModel cluster = ClusterModel.of(3).host("hv1", 9).host("hv2", 16);
        cluster.running("alone", "hv3", 8).running("db", "hv3", 7).running("web", "hv3", 4);
        with(cluster, together("db", "web")).ticks(2);

        assertThat(cluster.end(cluster.begin(Requests.drain("hv3"))).state()).isEqualTo(OperationState.COMPLETED);
    }

    @Test
    void drainFillsTheHostsInTheOnlyWayThatFits() {
        ClusterModel cluster = ClusterModel.of(3).host("hv1", 10).host("hv2", 10);
        List.of(5, 4, 3, 3, 3, 2)
                .forEach(gib -> cluster.running("vm" + cluster.vms().size(), "hv3", gib));

        assertThat(cluster.end(cluster.begin(Requests.drain("hv3"))).message()).isEqualTo("6 of 6 moved");
        assertThat(cluster.movesBegun()).isEqualTo(6);
    }

    @Test
    void failoverMakesRoom() {
        ClusterModel cluster = fragmented().ticks(2);
        cluster.host("hv3").powerOff();

        assertThat(nodesOf(cluster.ticks(15).quiet(), "wide", "light")).containsExactly("hv1", "hv2");
        assertThat(cluster.movesBegun()).isOne();
    }

    @Test
    void additionMakesRoom() {
        ClusterModel cluster = fragmented();

        assertThat(cluster.ask(Requests.add(Specs.of("late", 40), DesiredState.RUNNING)))
                .isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.quiet().host("hv1").isExecuting(new VmId("late"))).isTrue();
    }

    @Test
    void roomIsMadeForARule() {
        ClusterModel cluster = fragmented();
        cluster.ask(Requests.set("wide", "possibleOwners", "hv1"));

        assertThat(nodesOf(cluster.ticks(15).quiet(), "wide")).containsExactly("hv1");
        assertThat(cluster.movesBegun()).isEqualTo(2);
    }

    @Test
    void aRuleIsRepairedOnAHostThatMayHaveOneMoreVm() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("a", "hv1", 1)
                .running("b", "hv1", 1)
                .running("c", "hv2", 1)
                .running("d", "hv2", 1)
                .running("e", "hv3", 40);
        with(with(cluster, PlacementPolicy.DEFAULTS.withVmsPerNode(2)), apart("a", "b"))
                .quiet();

        assertThat(nodesOf(cluster, "a", "b")).containsExactlyInAnyOrder("hv1", "hv3");
    }

    @Test
    void drainFailsIfTheVmThatShouldMakeRoomCannotMove() {
        ClusterModel cluster = fragmented().moves((vm, source, target, attempt) -> MoveScript.End.BREAKS);

        assertThat(cluster.end(cluster.begin(Requests.drain("hv3"))).state()).isEqualTo(OperationState.FAILED);
        assertThat(nodesOf(cluster.quiet(), "light", "wide")).containsExactly("hv1", "hv3");
    }

    @Test
    void suspendedClusterMovesNothingAside() {
        ClusterModel cluster = fragmented();
        cluster.ask(new Request.SuspendFailover(Requests.ADMIN, Optional.empty()));

        assertThat(cluster.end(cluster.begin(Requests.drain("hv3"))).state()).isEqualTo(OperationState.FAILED);
        assertThat(cluster.movesBegun()).isZero();
    }

    private static ClusterModel full() {
        return ClusterModel.of(3)
                .running(Specs.priority(Specs.of("low1", 20), Priority.LOW), "hv1")
                .running(Specs.priority(Specs.of("low2", 20), Priority.LOW), "hv1")
                .running("middle1", "hv1", 20)
                .running("middle2", "hv2", 60)
                .running(Specs.priority(Specs.of("high", 40), Priority.HIGH), "hv3")
                .ticks(2);
    }

    @Test
    void onlyTheLeastImportantVmsGiveWayAndTheyReturnWithTheRoom() {
        ClusterModel cluster = with(full(), PREEMPTING);
        cluster.host("hv3").powerOff();

        assertThat(cluster.ticks(15).quiet().nodeOf("high")).isEqualTo("hv1");
        assertThat(cluster.operations().values())
                .extracting(operation -> operation.vm().orElseThrow() + " " + operation.state())
                .containsExactly("low1 COMPLETED", "low2 COMPLETED");

        cluster.host("hv3").powerOn();
        assertThat(nodesOf(cluster.ticks(15).quiet(), "low1", "low2")).containsExactly("hv3");
    }

    @Test
    void aVmThatCouldNotStartAgainBesideItsCopyIsNotPreempted() {
        ClusterModel cluster = with(full(), PREEMPTING);
        cluster.host("hv3").powerOff();
        OtherCopy copy = new OtherCopy(new NodeId("hv3"), OtherCopy.State.CONFLICTING, cluster.now());
        cluster.put(cluster.vm("low1").withOtherCopies(List.of(copy)));

        assertThat(cluster.ticks(15).quiet().operations().values())
                .noneMatch(operation -> operation.vm().equals(Optional.of(new VmId("low1"))));
    }

    @Test
    void nothingIsPreemptedByDefaultOrByAnEqual() {
        ClusterModel cluster = full();
        cluster.host("hv3").powerOff();
        assertThat(cluster.ticks(15).quiet().operations()).isEmpty();

        cluster.ask(Requests.set("high", "priority", "low"));
        assertThat(with(cluster, PREEMPTING).quiet().operations()).isEmpty();
    }

    @Test
    void limitsOnVmsAndProcessorsAreKeptAndNamed() {
        ClusterModel cluster =
                with(ClusterModel.of(1).running("one", "hv1", 1), PlacementPolicy.DEFAULTS.withVmsPerNode(1));
        assertThat(cluster.refused(Requests.add(Specs.of("two", 1), DesiredState.RUNNING))
                        .why())
                .contains("more than 1 VMs");

        with(cluster, PlacementPolicy.DEFAULTS.withCpuRatio(2));
        int left = 2 * cluster.host("hv1").report().resources().cpus() - 1;
        VmSpecBuilder two = VmSpecBuilder.builder(Specs.of("two", 1));
        assertThat(cluster.refused(Requests.add(two.cpus(left + 1).build(), DesiredState.RUNNING))
                        .why())
                .contains("placement.cpuRatio");
        assertThat(cluster.ask(Requests.add(two.cpus(left).build(), DesiredState.RUNNING)))
                .isInstanceOf(Verdict.Accepted.class);
    }

    /** Preemption is on, and a VM of low priority that cannot move takes 30 of the 64 GiB of hv1. */
    private static ClusterModel withLowPriorityVm() {
        return with(ClusterModel.of(3), PREEMPTING).running(onlyOnHv1("low", 30, Priority.LOW), "hv1");
    }

    private static VmSpec onlyOnHv1(String name, long gib, Priority priority) {
        return Specs.onlyOn(Specs.of(name, gib), "hv1").withPriority(priority);
    }

    private static List<String> preempted(ClusterModel cluster) {
        return cluster.operations().values().stream()
                .filter(operation -> operation.purpose() == Purpose.PREEMPTION)
                .map(operation -> operation.vm().orElseThrow().value())
                .toList();
    }

    @Test
    void nothingIsPreemptedForMemoryOfAVmThatIsOffButNotYetRecordedAsStopped() {
        ClusterModel cluster = withLowPriorityVm().running("stopping", "hv1", 30);
        cluster.begin(Requests.stop("stopping"));
        cluster.round();
        cluster.host("hv1").guest("stopping", GuestState.OFF, 30);
        cluster.hear();

        cluster.waiting(onlyOnHv1("high", 30, Priority.HIGH)).round();

        assertThat(preempted(cluster.quiet())).isEmpty();
        assertThat(cluster.host("hv1").guest("high")).contains(GuestState.RUNNING);
    }

    @Test
    void nothingIsPreemptedForMemoryThatAFailingMigrationHoldsOnItsTarget() {
        ClusterModel cluster = withLowPriorityVm()
                .failback(FailbackMode.IMMEDIATE)
                .moves((vm, source, target, attempt) -> MoveScript.End.BREAKS)
                .running(Specs.prefers(Specs.of("moving", 30), "hv1"), "hv2");
        cluster.until(() -> cluster.host("hv1").guest("moving").isPresent(), Duration.ofMinutes(1));

        cluster.waiting(onlyOnHv1("high", 30, Priority.HIGH)).quiet();

        assertThat(preempted(cluster)).isEmpty();
        assertThat(cluster.host("hv1").guest("high")).contains(GuestState.RUNNING);
    }

    @Test
    void nothingIsPreemptedForMemoryThatTheSourceOfAMigrationStillReportsAsUsed() {
        ClusterModel cluster = withLowPriorityVm().running("moving", "hv1", 30);
        cluster.host("hv1").staleMemoryReport(true);
        cluster.end(cluster.begin(Requests.migrateTo("moving", "hv2")));

        cluster.waiting(onlyOnHv1("high", 30, Priority.HIGH)).tick();
        cluster.host("hv1").staleMemoryReport(false);

        assertThat(preempted(cluster.quiet())).isEmpty();
        assertThat(cluster.host("hv1").guest("high")).contains(GuestState.RUNNING);
    }

    @Test
    void aHostStaysReservedAfterAPreemptionUntilItReportsTheFreedMemory() {
        ClusterModel cluster = withLowPriorityVm().waiting(onlyOnHv1("high", 60, Priority.HIGH));
        cluster.host("hv1").staleMemoryReport(true);
        cluster.until(() -> !cluster.host("hv1").isExecutingAnything(), Duration.ofMinutes(1))
                .tick();

        cluster.host("hv1").staleMemoryReport(false);

        assertThat(preempted(cluster.quiet())).containsExactly("low");
        assertThat(cluster.host("hv1").guest("high")).contains(GuestState.RUNNING);
    }

    @Test
    void theDependencyOfARunningVmIsNotPreemptedForALessImportantVm() {
        ClusterModel cluster = withLowPriorityVm().running(Specs.priority(Specs.of("web", 4), Priority.HIGH), "hv2");
        cluster.ask(Requests.set("web", "startAfter", "low"));

        cluster.waiting(onlyOnHv1("medium", 60, Priority.MEDIUM));
        assertThat(preempted(cluster.quiet())).isEmpty();

        cluster.ask(Requests.set("web", "priority", "medium"));
        assertThat(preempted(cluster.quiet())).containsExactly("low");
    }
}
