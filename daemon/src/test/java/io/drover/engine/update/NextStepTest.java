package io.drover.engine.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.update.RollingUpdateStep.Drain;
import io.drover.engine.update.RollingUpdateStep.End;
import io.drover.engine.update.RollingUpdateStep.Execute;
import io.drover.engine.update.RollingUpdateStep.Follow;
import io.drover.engine.update.RollingUpdateStep.Resume;
import io.drover.engine.update.RollingUpdateStep.Store;
import io.drover.engine.update.RollingUpdateStep.TryDrain;
import io.drover.engine.update.RollingUpdateStep.Wait;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeState;
import io.drover.model.problem.Cause;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdate.Setback;
import io.drover.model.update.RollingUpdate.Stage;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateWait;
import io.drover.platform.messages.RollingUpdateCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a run over hv1 and hv2, which are the voters together with hv3. */
class NextStepTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final NodeId HV2 = new NodeId("hv2");
    private static final NodeId HV3 = new NodeId("hv3");
    private static final OperationId DRAIN = new OperationId("1-1");
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final StepResult ALL_LEAVE = new StepResult.Tried(List.of());
    private static final RollingUpdateStep RESUME = new Resume(HV1, FailbackMode.IMMEDIATE);
    private static final RollingUpdateStep FAILED = new End(Ending.TOO_MANY_FAILURES, "");

    private final List<ClusterSnapshot.Node> others =
            new ArrayList<>(List.of(other(HV2, NodeState.UP), other(HV3, NodeState.UP)));
    private final List<ClusterSnapshot.Vm> vms = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> blocking = new ArrayList<>();
    private RollingUpdate stored =
            RollingUpdate.NONE.followedBy(List.of(HV1, HV2)).ledBy("me");
    private Optional<DrainStatus> drain = Optional.empty();
    private Optional<Boolean> hasRebooted = Optional.empty();
    private Optional<Finding<UpdateWait>> shortfall = Optional.empty();
    private Optional<OperationId> failback = Optional.empty();
    private Optional<Finding<UpdateWait>> windowsHoldup = Optional.empty();
    private Optional<String> futility = Optional.empty();
    private Optional<String> repair = Optional.empty();
    private Optional<String> windowsRefusal = Optional.empty();
    private Set<NodeId> withoutStorage = Set.of();
    private boolean ownsPause = true;
    private long incarnation = 1;

    private boolean isEnabled = true;
    private boolean isLate;
    private UpdateHistory history = UpdateHistory.NONE;
    private long now;
    private RollingUpdateRun run;

    private static ClusterSnapshot.Node other(NodeId node, NodeState state) {
        return new ClusterSnapshot.Node(
                node,
                false,
                state,
                1,
                true,
                false,
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                ClusterSnapshot.InWindows.NONE);
    }

    private ClusterSnapshot snapshot() {
        List<ClusterSnapshot.Node> nodes = new ArrayList<>(others);
        nodes.add(new ClusterSnapshot.Node(
                HV1,
                false,
                drain.isPresent() ? NodeState.PAUSED : NodeState.UP,
                incarnation,
                true,
                false,
                "",
                drain.map(status ->
                        new ClusterSnapshot.Pause(DRAIN, status, Optional.of(Immovable.FAIL), false, "", "ada", "")),
                drain.isPresent() || shortfall.isPresent()
                        ? Optional.of(new ClusterSnapshot.Update(
                                ownsPause && drain.isPresent(), blocking, hasRebooted, shortfall))
                        : Optional.empty(),
                failback,
                List.of(),
                new ClusterSnapshot.InWindows(windowsHoldup, futility, windowsRefusal, repair, List.of())));
        ClusterSnapshot.Quorum quorum = new ClusterSnapshot.Quorum(3, Set.of(HV1, HV2, HV3), 1, "");
        return new ClusterSnapshot(
                isEnabled,
                false,
                stored,
                quorum,
                nodes,
                vms,
                withoutStorage,
                new UpdateGate(history, formerAgents),
                answers);
    }

    private TurnAnswers answers = TurnAnswers.NONE;
    private List<NodeId> formerAgents = List.of();

    private RollingUpdateStep takeUp(Stage stage, Reboots reboots) {
        stored = stored.withStage(stage);
        run = RollingUpdateRun.of(new RollingUpdateTerms(DrainPolicy.DEFAULT, reboots, 0, LIMIT), stored);
        return poll();
    }

    private void runCommand(Reboots reboots) {
        drain = Optional.of(DrainStatus.COMPLETED);
        assertThat(takeUp(Stage.DRAINING, reboots)).isEqualTo(new Execute(HV1, RollingUpdateTask.COMMAND, true));
    }

    private RollingUpdateStep decide(StepResult result) {
        NextStep.Decided next = NextStep.next(run, new RollingUpdateFacts(now, result, snapshot(), isLate));
        run = next.run();
        notes.addAll(next.notes());
        return next.step();
    }

    /** Carries out stores and resumes, and returns the first step that is not a store. */
    private RollingUpdateStep after(StepResult result) {
        RollingUpdateStep step = decide(result);
        if (step instanceof Store store) {
            stored = store.next();
            return poll();
        } else if (step instanceof Resume) {
            drain = Optional.empty();
        }
        return step;
    }

    private RollingUpdateStep poll() {
        return after(StepResult.NONE);
    }

    private static StepResult exit(int code) {
        return StepResult.Exited.with(code);
    }

    private static StepResult stays(String vm) {
        return new StepResult.Tried(List.of(new StepResult.Staying(vm, "")));
    }

    @Test
    void eachStageIsStoredBeforeItBegins() {
        assertThat(takeUp(Stage.WAITING, Reboots.ALWAYS)).isInstanceOf(TryDrain.class);
        assertThat(after(ALL_LEAVE)).isInstanceOf(TryDrain.class);
        assertThat(after(ALL_LEAVE)).isEqualTo(new Drain(HV1, DrainPolicy.DEFAULT));
        assertThat(stored.stage()).isEqualTo(Stage.DRAINING);
        drain = Optional.of(DrainStatus.IN_PROGRESS);
        assertThat(after(new StepResult.Begun(DRAIN))).isEqualTo(new Follow(DRAIN));
        drain = Optional.of(DrainStatus.COMPLETED);
        assertThat(poll()).isEqualTo(new Execute(HV1, RollingUpdateTask.COMMAND, true));
        assertThat(stored.stage()).isEqualTo(Stage.WORKING);
        assertThat(after(exit(0))).isEqualTo(new Wait());
        assertThat(stored.stage()).isEqualTo(Stage.RETURNING);
        incarnation++;
        assertThat(poll()).isEqualTo(RESUME);
        assertThat(poll()).isEqualTo(new TryDrain(HV2, DrainPolicy.DEFAULT));
        assertThat(stored.done()).containsExactly(HV1);
    }

    @Test
    void aNewLeaderFollowsTheDrainThatRunsAndGivesTheHostBackIfItFails() {
        drain = Optional.of(DrainStatus.IN_PROGRESS);
        assertThat(takeUp(Stage.DRAINING, Reboots.NEVER)).isEqualTo(new Follow(DRAIN));
        drain = Optional.of(DrainStatus.FAILED);
        assertThat(poll()).isEqualTo(RESUME);
        assertThat(poll()).isEqualTo(FAILED);
    }

    @Test
    void aNewLeaderDoesNotResumeAHostThatAnAdministratorHasDrained() {
        drain = Optional.of(DrainStatus.COMPLETED);
        ownsPause = false;
        assertThat(takeUp(Stage.RETURNING, Reboots.NEVER)).isEqualTo(new TryDrain(HV2, DrainPolicy.DEFAULT));
    }

    @Test
    void noTurnBeginsWhileAnotherHostMayHaveABadPatch() {
        history = UpdateHistory.NONE.withTurn(
                TurnReport.begun(HV3, 0, Instant.EPOCH).withIsTouched(true));
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER))
                .isInstanceOfSatisfying(
                        End.class, end -> assertThat(end.ending()).isEqualTo(Ending.GATE_CLOSED));
        history = UpdateHistory.NONE.withTurn(
                TurnReport.begun(HV1, 0, Instant.EPOCH).withIsTouched(true));
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
    }

    @Test
    void noTurnBeginsWhileAnAgentOfTheFormerReleaseIsInTheCluster() {
        formerAgents = List.of(HV3);
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isInstanceOf(Wait.class);
        formerAgents = List.of();
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
    }

    @Test
    void anEmptyHostIsRebootedAfterTheEndTime() {
        runCommand(Reboots.ON_REQUEST);
        isLate = true;
        assertThat(after(exit(194))).isEqualTo(new Execute(HV1, RollingUpdateTask.REBOOT_COMMAND, true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostThatIsNotEmptyAtTheEndTimeReturnsToServiceAndStaysFirst(boolean hasDrainFailed) {
        runCommand(Reboots.ON_REQUEST);
        blocking.add("web");
        drain = Optional.of(hasDrainFailed ? DrainStatus.FAILED : DrainStatus.COMPLETED);
        isLate = true;
        assertThat(after(exit(194))).isEqualTo(RESUME);
        assertThat(poll()).isEqualTo(new End(Ending.TOO_LATE, "hv1 still needs its reboot"));
        assertThat(stored.pending()).containsExactly(HV1, HV2);
    }

    @Test
    void aHostWhoseCommandFailsIsNotResumed() {
        runCommand(Reboots.NEVER);
        assertThat(after(exit(3010))).isEqualTo(FAILED);
        assertThat(stored.failed()).containsOnlyKeys(HV1);
    }

    @Test
    void aHostIsResumedOnlyOnceItIsBackAndIsDoneOnlyOnceItWorks() {
        runCommand(Reboots.NEVER);
        shortfall = Optional.of(UpdateWait.RETURN.because("it is joining in its Windows cluster"));
        assertThat(after(exit(0))).isEqualTo(new Wait());
        shortfall = Optional.empty();
        assertThat(poll()).isEqualTo(RESUME);
        shortfall = Optional.of(UpdateWait.RETURN.because("VM dc1 is starting"));
        assertThat(poll()).isEqualTo(new Wait());
        assertThat(stored.done()).isEmpty();
        shortfall = Optional.empty();
        assertThat(poll()).isEqualTo(new TryDrain(HV2, DrainPolicy.DEFAULT));
        assertThat(stored.done()).containsExactly(HV1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostThatDoesNotWorkFailsWithTheCause(boolean isFinal) {
        shortfall =
                Optional.of(UpdateWait.RETURN.because("VM dc1 does not start").lasting(isFinal));
        RollingUpdateStep step = takeUp(Stage.RETURNING, Reboots.NEVER);
        if (!isFinal) {
            assertThat(step).isEqualTo(new Wait());
            now += LIMIT.toNanos();
            step = poll();
        }
        assertThat(step).isEqualTo(FAILED);
        assertThat(stored.failed().get(HV1).why()).isEqualTo("VM dc1 does not start");
    }

    @Test
    void aFailbackThatBringsNoVmBackWithinTheLimitFailsTheHost() {
        failback = Optional.of(new OperationId("1-2"));
        shortfall = Optional.of(UpdateWait.RETURN.because("none of its VMs has migrated back to it"));
        assertThat(takeUp(Stage.RETURNING, Reboots.NEVER)).isEqualTo(new Wait());
        now += LIMIT.toNanos();
        assertThat(poll()).isEqualTo(new RollingUpdateStep.Cancel(failback.get()));
        failback = Optional.empty();
        shortfall = Optional.empty();
        assertThat(poll()).isEqualTo(FAILED);
    }

    @Test
    void noTurnBeginsWhileTheWindowsClusterNeedsTheHost() {
        windowsHoldup = Optional.of(UpdateWait.QUORUM.because("node HV4 of its Windows cluster is down"));
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isEqualTo(new Wait());
        now += LIMIT.toNanos();
        assertThat(poll())
                .isEqualTo(new End(Ending.HOST_IS_NEEDED, windowsHoldup.get().text()));
    }

    @Test
    void aDrainedHostWaitsQuietlyForAReadingAndThenGoesBackIntoService() {
        drain = Optional.of(DrainStatus.COMPLETED);
        windowsHoldup = Optional.of(UpdateWait.READING.because("it is being read"));
        assertThat(takeUp(Stage.DRAINING, Reboots.NEVER)).isEqualTo(new Wait());
        now += Duration.ofSeconds(30).toNanos();
        assertThat(poll()).isEqualTo(new Wait());
        assertThat(notes).isEmpty();

        now += Duration.ofMinutes(5).toNanos();
        poll();
        assertThat(notes).containsExactly("hv1 goes back into service, because it is being read");
    }

    @Test
    void aRefusedPauseIsToldOnceAndSoIsItsEnd() {
        drain = Optional.of(DrainStatus.IN_PROGRESS);
        windowsRefusal = Optional.of("it refuses");
        assertThat(List.of(takeUp(Stage.DRAINING, Reboots.NEVER), poll())).containsOnly(new Follow(DRAIN));
        windowsRefusal = Optional.empty();
        assertThat(List.of(poll(), poll())).containsOnly(new Follow(DRAIN));
        assertThat(notes).containsExactly("hv1: waiting, because it refuses", "hv1: draining");
    }

    @Test
    void aRestartOfTheAgentIsNoReboot() {
        runCommand(Reboots.ON_REQUEST);
        incarnation++;
        assertThat(after(exit(194))).isEqualTo(new Execute(HV1, RollingUpdateTask.REBOOT_COMMAND, true));
        assertThat(after(exit(0))).isEqualTo(new Wait());
        incarnation++;
        hasRebooted = Optional.of(false);
        assertThat(poll()).isEqualTo(new Wait());
        hasRebooted = Optional.of(true);
        assertThat(poll()).isEqualTo(RESUME);
    }

    @Test
    void aNewLeaderRepeatsNoCommandAfterTheReboot() {
        stored = stored.withIncarnation(incarnation++);
        drain = Optional.of(DrainStatus.COMPLETED);
        hasRebooted = Optional.of(true);
        assertThat(takeUp(Stage.WORKING, Reboots.ON_REQUEST))
                .isEqualTo(new Execute(HV1, RollingUpdateTask.REBOOT_COMMAND, false));
        assertThat(after(new StepResult.NotStarted())).isEqualTo(RESUME);
    }

    @Test
    void aHostThatTookAVmDuringTheUpdateIsDrainedAgainBeforeItsReboot() {
        runCommand(Reboots.ON_REQUEST);
        blocking.add("web");
        assertThat(after(exit(194))).isInstanceOf(TryDrain.class);
        assertThat(after(ALL_LEAVE)).isInstanceOf(Drain.class);
        blocking.clear();
        assertThat(after(new StepResult.Begun(DRAIN)))
                .isEqualTo(new Execute(HV1, RollingUpdateTask.REBOOT_COMMAND, true));
    }

    @Test
    void aSuspendedClusterGetsItsHostBackOnceTheCommandHasEnded() {
        runCommand(Reboots.ON_REQUEST);
        isEnabled = false;
        assertThat(after(new StepResult.Running())).isEqualTo(new Execute(HV1, RollingUpdateTask.COMMAND, false));
        assertThat(after(exit(194))).isEqualTo(new Resume(HV1, FailbackMode.NONE));
        assertThat(poll()).isEqualTo(new Wait());
        isEnabled = true;
        assertThat(poll()).isEqualTo(new TryDrain(HV1, DrainPolicy.DEFAULT));
    }

    @Test
    void aWaitHasTheWholeLimitHoweverLongTheCommandTook() {
        runCommand(Reboots.ALWAYS);
        now += LIMIT.toNanos();
        assertThat(after(exit(0))).isEqualTo(new Wait());
        now += LIMIT.toNanos() - 1;
        assertThat(poll()).isEqualTo(new Wait());
        now++;
        assertThat(poll()).isEqualTo(FAILED);
    }

    @Test
    void whileAHostIsMissingOnlyAVmThatCouldMoveHoldsTheRunUp() {
        others.add(other(new NodeId("hv4"), NodeState.DOWN));
        vms.add(new ClusterSnapshot.Vm("web", Optional.empty(), true, false, false, true, Cause.NONE));
        vms.add(new ClusterSnapshot.Vm("dongle", Optional.empty(), false, true, false, true, Cause.NONE));
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
        assertThat(after(stays("web"))).isEqualTo(new Wait());
        assertThat(poll()).isInstanceOf(TryDrain.class);
        assertThat(after(stays("dongle"))).isEqualTo(FAILED);
    }

    @Test
    void aVmThatCannotLeaveDuringAStorageOutageIsWaitedFor() {
        withoutStorage = Set.of(HV2, HV3);
        vms.add(new ClusterSnapshot.Vm("web", Optional.empty(), true, false, false, true, Cause.NONE));
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
        assertThat(after(stays("web"))).isEqualTo(new Wait());
    }

    @Test
    void nothingMovesIfAWatchedVmWouldStay() {
        vms.add(new ClusterSnapshot.Vm("lab", Optional.of(HV1), true, false, false, true, Cause.NONE));
        assertThat(takeUp(Stage.DRAINING, Reboots.NEVER)).isInstanceOf(TryDrain.class);
        assertThat(after(stays("lab"))).isEqualTo(FAILED);
    }

    @Test
    void aHostThatWasLeftAloneIsNoFailureInAnyWords() {
        stored = RollingUpdateCodec.fromProto(
                RollingUpdateCodec.toProto(stored.after(new Setback(Setback.Kind.LEFT_ALONE, "other words"))));
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isEqualTo(new TryDrain(HV2, DrainPolicy.DEFAULT));
    }

    @Test
    void aPauseDuringTheWaitKeepsTheDrainFromBeginning() {
        isEnabled = false;
        assertThat(takeUp(Stage.WAITING, Reboots.NEVER)).isEqualTo(new Wait());
        stored = stored.withIsPaused(true).revised();
        isEnabled = true;
        assertThat(poll()).isEqualTo(new End(Ending.PAUSED, ""));
    }

    @Test
    void aLeaderWritesNothingToARunThatWasTakenOver() {
        runCommand(Reboots.NEVER);
        stored = stored.ledBy("another").revised();
        assertThat(decide(exit(0))).isEqualTo(new End(Ending.TAKEN_AWAY, ""));
    }

    @Test
    void aWriteWhoseAnswerWasLostCountsOnce() {
        runCommand(Reboots.NEVER);
        RollingUpdate written = ((Store) decide(exit(1))).next();
        stored = written;
        assertThat(after(new StepResult.Unanswered(""))).isEqualTo(new Wait());
        assertThat(poll()).isEqualTo(FAILED);
        assertThat(stored).isEqualTo(written);
    }

    @Test
    void aChangeIsTriedFiveTimes() {
        runCommand(Reboots.NEVER);
        stored = stored.withStage(Stage.RETURNING);
        for (int attempt = 1; attempt <= 5; attempt++) {
            assertThat(decide(StepResult.NONE)).isEqualTo(RESUME);
            assertThat(decide(new StepResult.Refused("no")))
                    .isEqualTo(attempt < 5 ? new Wait() : new End(Ending.CALL_FAILED, "no"));
        }
    }

    @Test
    void eachNewReasonForAWaitIsToldOnceAndKeepsTheLimit() {
        stored = stored.withIncarnation(incarnation);
        drain = Optional.of(DrainStatus.COMPLETED);
        hasRebooted = Optional.of(false);
        assertThat(takeUp(Stage.RETURNING, Reboots.ON_REQUEST)).isEqualTo(new Wait());
        now = LIMIT.toNanos() / 2;
        assertThat(List.of(poll(), poll())).containsOnly(new Wait());
        incarnation++;
        assertThat(List.of(poll(), poll())).containsOnly(new Wait());

        assertThat(notes).hasSize(2).last().asString().endsWith("the host has not rebooted");
        now = LIMIT.toNanos();
        assertThat(poll()).isEqualTo(FAILED);
    }
}
