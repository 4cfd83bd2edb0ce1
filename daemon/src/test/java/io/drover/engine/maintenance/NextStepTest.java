package io.drover.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.maintenance.MaintenanceStep.Drain;
import io.drover.engine.maintenance.MaintenanceStep.End;
import io.drover.engine.maintenance.MaintenanceStep.Ending;
import io.drover.engine.maintenance.MaintenanceStep.Execute;
import io.drover.engine.maintenance.MaintenanceStep.Follow;
import io.drover.engine.maintenance.MaintenanceStep.Resume;
import io.drover.engine.maintenance.MaintenanceStep.Store;
import io.drover.engine.maintenance.MaintenanceStep.TryDrain;
import io.drover.engine.maintenance.MaintenanceStep.Wait;
import io.drover.engine.maintenance.MaintenanceTerms.Reboots;
import io.drover.model.Cause;
import io.drover.model.DrainPolicy;
import io.drover.model.Maintenance;
import io.drover.model.Maintenance.Setback;
import io.drover.model.Maintenance.Stage;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.OperationId;
import io.drover.platform.messages.MaintenanceCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The steps of a run over hv1 and hv2, which are the voters together with hv3. */
class NextStepTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final NodeId HV2 = new NodeId("hv2");
    private static final NodeId HV3 = new NodeId("hv3");
    private static final OperationId DRAIN = new OperationId("1-1");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Map<NodeId, ClusterSight.Node> nodes = new TreeMap<>();
    private final List<ClusterSight.Vm> vms = new ArrayList<>();
    private Maintenance stored = Maintenance.NONE.followedBy(List.of(HV1, HV2)).ledBy("me");
    private boolean isSeen = true;
    private long now;
    private MaintenanceRun run;

    NextStepTest() {
        List.of(HV1, HV2, HV3).forEach(node -> is(node, NodeState.UP, 1));
    }

    private void is(NodeId node, NodeState state, long incarnation) {
        is(node, state, incarnation, false, List.of());
    }

    private void is(NodeId node, NodeState state, long incarnation, boolean isDraining, List<String> others) {
        nodes.put(
                node,
                new ClusterSight.Node(
                        node,
                        false,
                        state,
                        incarnation,
                        true,
                        "",
                        new ClusterSight.Pause(Optional.of(DRAIN), isDraining, "ada", ""),
                        others));
    }

    private MaintenanceStep takeUp(Stage stage, Reboots reboots) {
        stored = stored.withStage(stage).withIncarnation(1);
        run = MaintenanceRun.of(new MaintenanceTerms(DrainPolicy.DEFAULT, reboots, 0, LIMIT), stored);
        return after(StepResult.NONE);
    }

    private void runCommand(Reboots reboots) {
        is(HV1, NodeState.PAUSED, 1);
        assertThat(takeUp(Stage.WORKING, reboots)).isEqualTo(new Execute(HV1, Chore.COMMAND));
    }

    private MaintenanceStep decide(StepResult result) {
        ClusterSight.Quorum quorum = new ClusterSight.Quorum(3, Set.of(HV1, HV2, HV3), 1, "");
        ClusterSight sight = isSeen
                ? new ClusterSight.Seen(true, quorum, List.copyOf(nodes.values()), vms, Set.of())
                : new ClusterSight.Unseen("silence");
        NextStep.Decided next = NextStep.next(run, new MaintenanceFacts(now, result, sight));
        run = next.run();
        return next.step();
    }

    /** Stores what is to be stored, and returns the first other step. */
    private MaintenanceStep after(StepResult result) {
        MaintenanceStep step = decide(result);
        if (step instanceof Store store) {
            stored = store.onto(stored);
            return after(new StepResult.Stored(stored));
        }
        return step;
    }

    private static StepResult exit(int code) {
        return new StepResult.Exited(code, "");
    }

    private static StepResult stays(String vm) {
        return new StepResult.Tried(List.of(new StepResult.Staying(vm, "")));
    }

    @Test
    void eachStageIsStoredBeforeItBegins() {
        assertThat(takeUp(Stage.WAITING, Reboots.ALWAYS)).isEqualTo(new Drain(HV1, DrainPolicy.DEFAULT));
        assertThat(stored.stage()).isEqualTo(Stage.DRAINING);
        is(HV1, NodeState.PAUSED, 4);
        assertThat(after(new StepResult.Begun(DRAIN))).isEqualTo(new Follow(DRAIN));
        assertThat(after(new StepResult.Finished(true, ""))).isEqualTo(new Execute(HV1, Chore.COMMAND));
        assertThat(stored.stage()).isEqualTo(Stage.WORKING);
        assertThat(after(exit(0))).isEqualTo(new Wait());
        assertThat(stored.stage()).isEqualTo(Stage.RETURNING);
        is(HV1, NodeState.PAUSED, 5);
        assertThat(after(StepResult.NONE)).isEqualTo(new Resume(HV1));
        assertThat(after(StepResult.NONE)).isEqualTo(new Drain(HV2, DrainPolicy.DEFAULT));
        assertThat(stored.done()).containsExactly(HV1);
    }

    @Test
    void aNewLeaderFollowsTheDrainThatRunsAndGivesTheHostBackIfItFails() {
        is(HV1, NodeState.PAUSED, 1, true, List.of());

        assertThat(takeUp(Stage.DRAINING, Reboots.NEVER)).isEqualTo(new Follow(DRAIN));
        assertThat(after(new StepResult.Finished(false, ""))).isEqualTo(new Resume(HV1));
        assertThat(after(StepResult.NONE)).isEqualTo(new End(Ending.TOO_MANY_FAILURES, ""));
    }

    @Test
    void aHostWhoseCommandFailsIsNotResumed() {
        runCommand(Reboots.NEVER);

        assertThat(after(exit(3010))).isEqualTo(new End(Ending.TOO_MANY_FAILURES, ""));
        assertThat(stored.failed()).containsOnlyKeys(HV1);
    }

    @Test
    void anAgentThatTheUpdateRestartsIsNoReboot() {
        runCommand(Reboots.ON_REQUEST);
        is(HV1, NodeState.PAUSED, 2);

        assertThat(after(exit(194))).isEqualTo(new Execute(HV1, Chore.REBOOT_COMMAND));
        assertThat(after(exit(0))).isEqualTo(new Wait());
    }

    @Test
    void aWaitHasTheWholeLimitHoweverLongTheCommandTook() {
        runCommand(Reboots.ALWAYS);
        now += LIMIT.toNanos();
        assertThat(after(exit(0))).isEqualTo(new Wait());
        now += LIMIT.toNanos() - 1;
        assertThat(after(StepResult.NONE)).isEqualTo(new Wait());
        now++;
        assertThat(after(StepResult.NONE)).isEqualTo(new End(Ending.TOO_MANY_FAILURES, ""));
    }

    @Test
    void whileAHostIsMissingOnlyAVmThatCouldMoveHoldsTheRunUp() {
        is(new NodeId("hv4"), NodeState.DOWN, 1);
        vms.add(new ClusterSight.Vm("web", Optional.empty(), true, Cause.NONE));
        vms.add(new ClusterSight.Vm("dongle", Optional.empty(), false, Cause.NONE));

        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
        assertThat(after(stays("web"))).isEqualTo(new Wait());
        assertThat(after(StepResult.NONE)).isInstanceOf(TryDrain.class);
        assertThat(after(stays("dongle"))).isInstanceOf(Drain.class);
    }

    @Test
    void nothingMovesIfAVmOutsideTheClusterWouldStay() {
        is(HV1, NodeState.UP, 1, false, List.of("stranger"));

        assertThat(takeUp(Stage.DRAINING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
        assertThat(after(stays("stranger"))).isEqualTo(new End(Ending.TOO_MANY_FAILURES, ""));
    }

    @Test
    void aHostThatWasLeftAloneIsNoFailureInAnyWords() {
        stored = MaintenanceCodec.fromProto(
                MaintenanceCodec.toProto(stored.after(new Setback(Setback.Kind.LEFT_ALONE, "other words"))));

        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isEqualTo(new Drain(HV2, DrainPolicy.DEFAULT));
    }

    @Test
    void aPauseDuringTheWaitKeepsTheDrainFromBeginning() {
        isSeen = false;
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isEqualTo(new Wait());
        stored = stored.withIsPaused(true).revised();
        isSeen = true;

        assertThat(after(StepResult.NONE)).isEqualTo(new End(Ending.PAUSED, ""));
    }

    @Test
    void aLeaderWritesNothingToARunThatWasTakenOver() {
        runCommand(Reboots.NEVER);
        Maintenance theirs = stored.ledBy("another").revised();
        stored = theirs;

        assertThat(after(exit(0))).isEqualTo(new End(Ending.TAKEN_AWAY, ""));
        assertThat(stored).isEqualTo(theirs);
    }

    @Test
    void aWriteWhoseAnswerWasLostWaitsForACoordinatorAndCountsOnce() {
        runCommand(Reboots.NEVER);
        Maintenance written = ((Store) decide(exit(1))).onto(stored);
        stored = written;
        isSeen = false;
        assertThat(after(new StepResult.Unanswered(""))).isEqualTo(new Wait());
        isSeen = true;

        assertThat(after(StepResult.NONE)).isEqualTo(new End(Ending.TOO_MANY_FAILURES, ""));
        assertThat(stored).isEqualTo(written);
    }

    @Test
    void aWriteIsTriedThreeTimes() {
        runCommand(Reboots.NEVER);
        MaintenanceStep write = decide(exit(0));

        assertThat(decide(new StepResult.Refused("no"))).isEqualTo(write);
        assertThat(decide(new StepResult.Refused("no"))).isEqualTo(write);
        assertThat(decide(new StepResult.Refused("no"))).isEqualTo(new End(Ending.CALL_FAILED, "no"));
    }
}
