package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.OperationId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeState;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.ErrorKind;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What becomes of a request to drain: refusals, dry runs and repeats. */
class DrainRequestsTest {
    private static ClusterModel threeWithFour() {
        return ClusterModel.of(3)
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 8)
                .running("vm3", "hv1", 2)
                .running("vm4", "hv2", 4);
    }

    @Test
    void dryRunShowsThePlanAndChangesNothing() {
        ClusterModel cluster = threeWithFour().running(Specs.fixed(Specs.of("vm5", 1)), "hv1");
        Verdict verdict = cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")));

        Plan plan = ((Verdict.Planned) verdict).plan();
        assertThat(plan.moves().stream().map(move -> move.vm() + " to " + move.target()))
                .containsExactly("vm2 to hv3", "vm1 to hv2", "vm3 to hv3");
        assertThat(plan.blocked().stream().map(blocked -> blocked.vm().orElseThrow() + ": " + blocked.why()))
                .containsExactly("vm5: it cannot be live migrated");
        assertThat(cluster.operations()).isEmpty();
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.ACTIVE);
        assertThat(cluster.round()).isEmpty();
    }

    @Test
    void theDrainDoesWhatItsDryRunShowed() {
        ClusterModel cluster = threeWithFour().running(Specs.fixed(Specs.of("vm5", 1)), "hv1");
        Plan plan = ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();

        List<OperationStep> steps =
                cluster.end(cluster.begin(Requests.drain("hv1"))).steps();

        assertThat(steps.stream()
                        .filter(step -> step.state() == StepState.DONE)
                        .map(step -> step.vm() + " to " + step.target().orElseThrow()))
                .hasSize(3)
                .isEqualTo(plan.moves().stream()
                        .map(move -> move.vm() + " to " + move.target())
                        .toList());
        assertThat(steps.stream()
                        .filter(step -> step.state() == StepState.FAILED)
                        .map(step -> List.of(step.vm(), step.message(), RemedyText.of(step.remedy()))))
                .hasSize(1)
                .isEqualTo(plan.blocked().stream()
                        .map(left -> List.of(left.vm().orElseThrow(), left.why(), RemedyText.of(left.remedy())))
                        .toList());
    }

    @Test
    void aRepeatedRequestHasOneEffect() {
        ClusterModel cluster = threeWithFour();
        Request.Drain request = Requests.as(Requests.repeatable("r-1"), Requests.drain("hv1"));

        OperationId first = cluster.begin(request);
        OperationId second = cluster.begin(request);
        cluster.end(first);
        OperationId third = cluster.begin(request);

        assertThat(second).isEqualTo(first);
        assertThat(third).isEqualTo(first);
        assertThat(cluster.operations()).hasSize(1);
    }

    @Test
    void drainOfAnUnknownNodeIsAnErrorOfUse() {
        var problem = ClusterModel.of(2).refused(Requests.drain("hv9"));

        assertThat(problem.kind()).isEqualTo(ErrorKind.USAGE);
        assertThat(problem.what()).isEqualTo("there is no node 'hv9'");
        assertThat(problem.why()).isEqualTo("the cluster's nodes are hv1, hv2, did you mean 'hv1'?");
        assertThat(RemedyText.of(problem.remedies())).containsExactly("drover node list");
    }

    @Test
    void drainToAnUnknownNodeIsAnErrorOfUse() {
        var problem = ClusterModel.of(2).refused(Requests.drainTo("hv1", "hv9"));

        assertThat(problem.kind()).isEqualTo(ErrorKind.USAGE);
        assertThat(problem.what()).isEqualTo("there is no node 'hv9'");
    }

    @Test
    void drainToItselfIsRefused() {
        var problem = ClusterModel.of(2).refused(Requests.drainTo("hv1", "hv1"));

        assertThat(problem.kind()).isEqualTo(ErrorKind.REFUSED);
        assertThat(problem.what()).isEqualTo("node 'hv1' is not drained");
        assertThat(problem.why()).isEqualTo("its VMs cannot be sent to the node itself");
    }

    @Test
    void drainWithADeadlineThatIsNotAheadIsAnErrorOfUse() {
        ClusterModel cluster = ClusterModel.of(2);
        var problem = cluster.refused(Requests.drainWithin("hv1", Duration.ZERO));

        assertThat(problem.kind()).isEqualTo(ErrorKind.USAGE);
        assertThat(problem.why()).isEqualTo("drain deadline: it is not after now (expected: more than 0s)");
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.ACTIVE);
    }

    @Test
    void drainOfTheLastNodeIsRefused() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4);
        cluster.end(cluster.begin(Requests.drain("hv2")));
        cluster.host("hv3").inContact(false);
        cluster.ticks(7);

        var problem = cluster.refused(Requests.drain("hv1"));

        assertThat(problem.kind()).isEqualTo(ErrorKind.REFUSED);
        assertThat(problem.why()).isEqualTo("it is the last node that is up: no other host could take its VMs");
        assertThat(RemedyText.of(problem.remedies())).isNotEmpty();
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.ACTIVE);
    }

    @Test
    void refusedDrainSaysWhyAHostThatIsUpTakesNoVms() {
        ClusterModel cluster = ClusterModel.of(2).running("vm1", "hv1", 4);
        cluster.host("hv2").closedFor("has no watchdog process");
        cluster.ticks(1);

        assertThat(cluster.refused(Requests.drain("hv1")).why())
                .isEqualTo("no other host could take its VMs: hv2 has no watchdog process");
    }

    @Test
    void drainOfTheOnlyNodeIsRefusedEvenWhileItJoins() {
        ClusterModel cluster = ClusterModel.of(1).running("vm1", "hv1", 4).newCoordinator();

        assertThat(cluster.refused(Requests.drain("hv1")).why()).startsWith("it is the last node that is up");
    }

    @Test
    void drainOfAnIsolatedNodeIsRefused() {
        ClusterModel cluster = threeWithFour();
        cluster.host("hv1").inContact(false);
        cluster.ticks(7);

        var problem = cluster.refused(Requests.drain("hv1"));

        assertThat(NodeStates.of(cluster.view().nodes().get(cluster.host("hv1").id()), cluster.view()))
                .isEqualTo(NodeState.ISOLATED);
        assertThat(problem.kind()).isEqualTo(ErrorKind.REFUSED);
        assertThat(problem.why()).isEqualTo("it is unresponsive, so its VMs cannot be live migrated");
    }

    @Test
    void aSecondDrainOfTheSameNodeIsRefusedAndNamesTheFirst() {
        ClusterModel cluster = threeWithFour();
        OperationId drain = cluster.begin(Requests.drain("hv1"));

        var problem = cluster.refused(Requests.drain("hv1"));

        assertThat(problem.kind()).isEqualTo(ErrorKind.REFUSED);
        assertThat(problem.why()).isEqualTo("operation " + drain + " is already draining it");
        assertThat(RemedyText.of(problem.remedies())).containsExactly("drover op watch " + drain);
    }

    @Test
    void aFailedDrainCanBeAskedForAgain() {
        ClusterModel cluster = threeWithFour().running(Specs.fixed(Specs.of("vm5", 1)), "hv1");
        assertThat(cluster.end(cluster.begin(Requests.drain("hv1"))).state()).isEqualTo(OperationState.FAILED);

        assertThat(cluster.end(cluster.begin(Requests.forcedDrain("hv1"))).state())
                .isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.node("hv1").drainStatus()).isEqualTo(DrainStatus.COMPLETED);
    }
}
