package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.node.LiveNode;
import io.drover.model.problem.Fault;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.AppliedUpdate;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.UpdateHistoryCodec;
import io.drover.platform.update.Interruption;
import io.drover.proto.v1.UpdateHistoryRecord;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What becomes of an update command's result that arrives after its host's turn has ended. */
class UpdateResultsTest {
    private static final NodeId HV1 = new NodeId("hv1");

    private final ClusterModel cluster = ClusterModel.of(3);
    private long order;
    private boolean lacksTestVm;

    @BeforeEach
    void theCommandRunsOnTheFirstHost() {
        cluster.settings(cluster.settings().upToDate());
        cluster.hosts().values().forEach(FakeHost::updatesItself);
        cluster.ticks(2);
        cluster.ask(new Request.StartRollingUpdate(
                Requests.ADMIN,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty()));
        store(run().withStage(RollingUpdate.Stage.WORKING));
        order = cluster.settings().openOrder().orElseThrow().id();
    }

    private RollingUpdate run() {
        return new RollingUpdateState(cluster.view()).run();
    }

    private void store(RollingUpdate next) {
        cluster.ask(new Request.SetRollingUpdate(Requests.ADMIN, next.revised()));
        cluster.ticks(2);
    }

    private void cancel() {
        store(RollingUpdateCodec.fromProto(
                Interruption.cancel(RollingUpdateCodec.toProto(run())).next()));
    }

    /** Plays enough rounds for the host to be asked for its test VM, and to answer. */
    private void hostReports(String bootId, Optional<AppliedUpdate> applied) {
        for (int round = 0; round < 4; round++) {
            playRound(bootId, applied);
        }
    }

    private void playRound(String bootId, Optional<AppliedUpdate> applied) {
        ClusterView view = cluster.view();
        NodeView host = view.node(HV1).orElseThrow();
        NodeReport report = NodeReportBuilder.builder(host.report().orElseThrow())
                .updates(new UpdateFacts(
                        false,
                        lacksTestVm,
                        Optional.empty(),
                        Optional.empty(),
                        applied,
                        view.settings().updateHistory().of(HV1).turn().flatMap(TurnReport::question),
                        Optional.of(lacksTestVm ? TestStart.notChecked("none") : TestStart.STARTED)))
                .build();
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.put(
                HV1,
                new NodeView(
                        host.record(),
                        Optional.of(new LiveNode(HV1, host.record().incarnation(), "", "", "", "", bootId)),
                        Optional.of(new NodeView.Heard(report, view.now()))));
        Round round = new Round(view.with().nodes(nodes).build());
        TurnReports.advance(round, _ -> Optional.empty());
        round.proposals()
                .forEach(proposal -> cluster.settings(proposal.appliedTo(view).settings()));
    }

    private Diagnosis diagnosis() {
        return Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty());
    }

    private void assertIsUpdated() {
        assertThat(diagnosis().problems()).isEmpty();
        assertThat(run().done()).containsExactly(HV1);
        assertThat(cluster.settings().updateHistory().of(HV1).updatedAt()).isPresent();
        assertThat(diagnosis().news())
                .map(Fault::text)
                .singleElement()
                .asString()
                .contains("with 1 host updated");
    }

    @Test
    void aCommandThatSucceedsAfterACancellationHasUpdatedItsHost() {
        cancel();
        assertThat(run().counts()).isEqualTo("0 done, 0 failed, 1 cancelled, 0 left");

        hostReports("first", Optional.of(new AppliedUpdate(order - 1, false)));
        assertThat(run().done()).isEmpty();

        hostReports("first", Optional.of(new AppliedUpdate(order, false)));
        assertIsUpdated();
    }

    @Test
    void anUpdateThatNeedsARebootIsCompleteAfterIt() {
        cancel();
        hostReports("first", Optional.of(new AppliedUpdate(order, true)));
        hostReports("first", Optional.empty());
        assertThat(diagnosis().problems())
                .map(Fault::text)
                .containsExactly("hv1 has its update, and still needs its reboot");

        hostReports("second", Optional.empty());
        assertIsUpdated();
    }

    @Test
    void aHostThatCanBeGivenNeitherTrialStaysUnproven() {
        lacksTestVm = true;
        store(run().after(new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, "its agent does not answer")));

        hostReports("first", Optional.of(new AppliedUpdate(order, false)));

        assertThat(run().done()).isEmpty();
        assertThat(diagnosis().problems())
                .map(Fault::text)
                .singleElement()
                .asString()
                .startsWith("hv1 has its update, but it is unproven");
    }

    @Test
    void aLeaderThatCallsAHostDoneDoesNotProveIt() {
        store(run().afterSuccess());

        assertThat(cluster.settings().updateHistory().unprovenHosts()).containsExactly(HV1);
    }

    @Test
    void aFailureThatAnEarlierReleaseHasStoredIsNotUndoneByTrials() {
        cancel();
        UpdateHistoryRecord.Builder stored = UpdateHistoryRecord.newBuilder();
        stored.addHostsBuilder()
                .setNode("hv1")
                .getMissedBuilder()
                .setWhy("no VM starts")
                .setInstalled(true);
        cluster.settings(cluster.settings().withUpdateHistory(UpdateHistoryCodec.fromProto(stored.build())));

        hostReports("first", Optional.empty());

        assertThat(diagnosis().problems())
                .map(Fault::text)
                .containsExactly("hv1 does not work after its update: no VM starts");
    }
}
