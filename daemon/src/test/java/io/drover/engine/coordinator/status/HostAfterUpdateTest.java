package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.VmFaults;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateWait;
import io.drover.model.vm.VmFailure;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The turn of hv1, which has the VM web and the role r1. The tests play the update's leader and the Windows cluster. */
class HostAfterUpdateTest {
    private static final NodeId HV1 = new NodeId("hv1");

    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster =
            windows.cluster.running("web", "hv1", 1).ticks(2);

    private void store(UnaryOperator<RollingUpdate> change) {
        RollingUpdate next =
                change.apply(new RollingUpdateState(cluster.view()).run()).revised();
        assertThat(cluster.ask(new Request.SetRollingUpdate(Requests.ADMIN, next)))
                .isInstanceOf(Verdict.Accepted.class);
    }

    private void drainAndUpdate(Immovable immovable) {
        store(run -> run.followedBy(List.of(HV1)).ledBy("me").withStage(RollingUpdate.Stage.DRAINING));
        OperationId drain = cluster.begin(Requests.drain("hv1", immovable).forUpdate());
        cluster.ticks(2);
        windows.role("r1", "HV2", RoleState.ONLINE);
        windows.node("HV1", WindowsNodeState.DRAINED);
        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        store(run -> run.withStage(RollingUpdate.Stage.RETURNING));
        UpdateHistory history = cluster.ticks(2).settings().updateHistory();
        TurnReport tested = history.turnOf(HV1).orElseThrow().withAfter(Optional.of(TestStart.STARTED));
        cluster.settings(cluster.settings().withUpdateHistory(history.withTurn(tested)));
    }

    private void resume() {
        cluster.begin(Requests.resume("hv1", FailbackMode.IMMEDIATE));
        cluster.ticks(2);
        assertThat(shortfall()).isPresent();
        windows.node("HV1", WindowsNodeState.UP);
        cluster.put(cluster.node("hv1").withWindowsPause(Optional.empty()));
    }

    private Optional<Finding<UpdateWait>> shortfall() {
        return HostAfterUpdate.shortfall(
                cluster.view(), cluster.view().node(HV1).orElseThrow());
    }

    private Optional<Finding<UpdateWait>> shortfallAfter(int seconds) {
        cluster.ticks(seconds);
        return shortfall();
    }

    private Optional<String> holdup(String host) {
        ClusterView view = cluster.ticks(2).view();
        return new WindowsHost(view, view.node(new NodeId(host)).orElseThrow()).updateHoldup();
    }

    @Test
    void aHostWorksOnceItHasRejoinedAndAVmHasMigratedBack() {
        drainAndUpdate(Immovable.FAIL);
        windows.node("HV1", WindowsNodeState.DOWN);
        assertThat(shortfallAfter(2)).contains(UpdateWait.RETURN.because("it is down in its Windows cluster"));
        windows.node("HV1", WindowsNodeState.DRAINED);
        assertThat(shortfallAfter(2)).isEmpty();

        resume();
        assertThat(shortfallAfter(30)).isEmpty();
    }

    @Test
    void aRoleThatWasStoppedDoesNotCountAndOneThatFailsOnTheHostFailsItAtOnce() {
        drainAndUpdate(Immovable.FAIL);
        resume();

        windows.role("r1", "HV2", RoleState.OFFLINE);
        assertThat(shortfallAfter(30)).isEmpty();
        windows.role("r1", "HV1", RoleState.FAILED);
        assertThat(shortfallAfter(3)).contains(UpdateWait.hostFailed("the role r1 has failed on it"));
    }

    @Test
    void aVmThatWasShutDownMustBeReadyUnlessAPersonStopsIt() {
        cluster.ask(Requests.set("web", "possibleOwners", "hv1"));
        cluster.ask(Requests.set("web", "readyAfter", "5m"));
        drainAndUpdate(Immovable.SHUT_DOWN);
        resume();
        windows.role("r1", "HV1", RoleState.ONLINE);

        assertThat(shortfallAfter(60)).contains(UpdateWait.RETURN.because("VM web has not run for 5m yet"));
        cluster.begin(Requests.stop("web"));
        assertThat(HostAfterUpdate.ofGuests(
                        TurnQuestions.of(cluster.ticks(2).view()).orElseThrow()))
                .isEmpty();
    }

    @Test
    void aSlowStartIsNoNewsOfItsOwnWhileTheHostStillRetriesIt() {
        cluster.ask(Requests.set("web", "possibleOwners", "hv1"));
        drainAndUpdate(Immovable.SHUT_DOWN);
        resume();
        for (int i = 0; i < 15; i++) {
            cluster.ticks(10);
            store(UnaryOperator.identity());
        }
        VmId web = new VmId("web");
        List<Fault> slow = List.of(VmFaults.vmStuckInStart(web, "").affecting(List.of(HV1), List.of()));
        assertThat(PlannedFaults.marked(slow, cluster.view())).noneMatch(Fault::isPlanned);

        ClusterView view = cluster.view();
        cluster.put(view.vm(web).orElseThrow().withFailure(new VmFailure(view.now(), HV1, "no worker process")));

        assertThat(PlannedFaults.marked(slow, cluster.view())).allMatch(Fault::isPlanned);
    }

    @Test
    void aHostThatFailsInServiceBlocksLaterUpdatesUntilItIsDismissed() {
        cluster.hosts().values().forEach(FakeHost::updatesItself);
        cluster.ask(Requests.set("web", "possibleOwners", "hv1"));
        drainAndUpdate(Immovable.SHUT_DOWN);
        cluster.startFails("web", "hv1", 99);
        resume();
        cluster.until(() -> shortfall().filter(Finding::isLasting).isPresent(), Duration.ofMinutes(2));
        String why = shortfall().orElseThrow().text();
        assertThat(why).startsWith("VM web has failed on it");
        store(run -> run.after(new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, why))
                .withRunner(""));

        assertThat(cluster.refused(start(List.of(new NodeId("hv2")))).why())
                .startsWith("hv1 did not work after its last update");
        assertThat(cluster.ask(start(List.of(HV1)))).isNotInstanceOf(Verdict.Refused.class);
        cluster.ask(new Request.DismissMissedUpdates(Requests.ADMIN, List.of(HV1)));
        assertThat(cluster.ask(start(List.of(new NodeId("hv2"))))).isNotInstanceOf(Verdict.Refused.class);
    }

    private static Request start(List<NodeId> hosts) {
        return new Request.StartRollingUpdate(
                Requests.DRY_RUN,
                hosts,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty());
    }

    @Test
    void aNodeHoldsAnUpdateUpIfItIsOutOrSomebodyElseHasPausedIt() {
        drainAndUpdate(Immovable.FAIL);
        assertThat(holdup("hv2")).as("Drover has paused HV1").isEmpty();

        windows.node("HV3", WindowsNodeState.PAUSED);
        assertThat(holdup("hv2")).contains("node HV3 of its Windows cluster was paused outside Drover");
        windows.node("HV3", WindowsNodeState.UP);
        windows.node("HV9", WindowsNodeState.JOINING);
        assertThat(holdup("hv2")).contains("node HV9 of its Windows cluster is joining");
    }

    @Test
    void aHostOutsideTheWindowsClusterDoesNotWaitForIt() {
        windows.node("HV3", WindowsNodeState.DOWN);
        cluster.host("hv4", 64);

        assertThat(holdup("hv4")).isEmpty();
    }
}
