package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.RollingUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs that the cluster leads, and what the status says of runs that nobody leads. */
class RollingUpdateOrdersTest {
    private static final NodeId HV1 = new NodeId("hv1");

    /** Its clock begins on a Tuesday, at midnight. */
    private final ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4);

    @BeforeEach
    void hostsCanUpdateThemselves() {
        cluster.settings(cluster.settings().upToDate());
        cluster.hosts().values().forEach(FakeHost::updatesItself);
        cluster.ticks(2);
    }

    private static Request start(Request.Context context) {
        return start(context, Optional.empty());
    }

    private static Request start(Request.Context context, Optional<Instant> at) {
        return new Request.StartRollingUpdate(
                context, List.of(), at, Optional.empty(), Optional.empty(), Optional.empty(), 0, Optional.empty());
    }

    private RollingUpdate run() {
        return new RollingUpdateState(cluster.view()).run();
    }

    private void store(RollingUpdate next) {
        cluster.ask(new Request.SetRollingUpdate(Requests.ADMIN, next.revised()));
    }

    @Test
    void thePreviewOfARunFromATerminalNamesTheHostsThatWouldStayUnproven() {
        Request.Context dryRun = new Request.Context("admin", "", true, "");
        RollingUpdate first = run().followedBy(List.of(HV1)).ledBy("a terminal").revised();
        Request preview = new Request.TryTerminalRun(dryRun, first, DrainPolicy.DEFAULT);
        assertThat(((Verdict.Planned) Intake.answer(cluster.view(), preview)).effects())
                .isEmpty();

        cluster.end(cluster.begin(Requests.stop("vm1")));

        assertThat(((Verdict.Planned) Intake.answer(cluster.view(), preview)).effects())
                .singleElement()
                .asString()
                .contains("hv1", "would stay unproven");
    }

    private List<String> problems() {
        ClusterView view = cluster.view();
        return Diagnosis.of(view, Validation.NONE, vm -> Optional.empty()).problems().stream()
                .map(Fault::key)
                .toList();
    }

    @Test
    void aRepeatedRequestBeginsOneRunAndAnotherIsRefused() {
        cluster.ask(start(Requests.repeatable("one")));

        assertThat(cluster.ask(start(Requests.repeatable("one")))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.refused(start(Requests.repeatable("two"))).why()).contains("has not ended");
        assertThat(run().revision()).isOne();
        assertThat(run().pending()).hasSize(3);
    }

    @Test
    void aHostWithoutCommandsIsNamedBeforeAnythingIsDrained() {
        cluster.host("hv4", 64).ticks(5);

        assertThat(cluster.refused(start(Requests.ADMIN)).why()).isEqualTo("no update command is configured on hv4");
    }

    @Test
    void eachWindowHasOneRunThatBeginsWithTheHostsThatWereLeft() {
        cluster.settings(cluster.settings().with(Map.of("maintenance.window", "tue 01:00-02:00 UTC")));
        assertThat(RollingUpdateOrders.ofWindow(cluster.view())).isEmpty();

        cluster.skip(Duration.ofHours(1)).ticks(2);
        cluster.ask(RollingUpdateOrders.ofWindow(cluster.view()).orElseThrow());
        assertThat(cluster.settings().openOrder().orElseThrow().until())
                .contains(Instant.parse("2030-01-01T02:00:00Z"));
        store(run().afterSuccess().withRunner(""));
        assertThat(RollingUpdateOrders.ofWindow(cluster.view())).isEmpty();
        assertThat(problems()).containsExactly("maintenance_stopped/");

        cluster.skip(Duration.ofDays(7)).ticks(2);
        cluster.ask(RollingUpdateOrders.ofWindow(cluster.view()).orElseThrow());
        assertThat(run().pending()).map(NodeId::value).containsExactly("hv2", "hv3", "hv1");
        assertThat(problems()).containsExactly("update_missed/hv2", "update_missed/hv3");
    }

    @Test
    void aHostWhoseCommandHasFailedBarsTheOthersAlsoAfterItsResume() {
        cluster.ask(start(Requests.ADMIN));
        cluster.end(cluster.begin(Requests.drain("hv1")));
        store(run().withStage(RollingUpdate.Stage.WORKING));
        store(run().after(new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, "exited with 1"))
                .withRunner(""));
        Request resume = new Request.ResumeRollingUpdate(Requests.ADMIN, false);

        assertThat(problems()).containsExactly("maintenance_failed/hv1");
        assertThat(cluster.refused(start(Requests.ADMIN)).why()).startsWith("hv1 is unproven");

        cluster.ask(new Request.Resume(Requests.ADMIN, HV1, FailbackMode.NONE));
        cluster.ticks(2).ask(new Request.DismissMissedUpdates(Requests.ADMIN, List.of()));

        assertThat(problems()).containsExactly("maintenance_stopped/", "update_missed/hv1");
        assertThat(cluster.refused(resume).why()).startsWith("hv1 is unproven");

        cluster.ask(new Request.DismissMissedUpdates(Requests.ADMIN, List.of(HV1)));
        cluster.ask(resume);

        assertThat(cluster.settings().openOrder().orElseThrow().maxFailures()).isOne();
        assertThat(run().maxUnproven()).isZero();
    }

    private void failHv1InService(int maxUnproven) {
        cluster.ask(start(Requests.ADMIN));
        store(run().withMaxUnproven(maxUnproven).withStage(RollingUpdate.Stage.RETURNING));
        store(run().after(new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, "no VM starts")));
    }

    @Test
    void onlyARunThatBeginsWithTheUnprovenHostIsTakenUpUntilThatIsDismissed() {
        failHv1InService(0);
        store(run().withRunner(""));
        Request resume = new Request.ResumeRollingUpdate(Requests.ADMIN, true);
        RollingUpdate fresh = run().followedBy(run().pending());

        assertThat(List.of(
                        resume,
                        new Request.SetRollingUpdate(
                                Requests.ADMIN, run().ledBy("a terminal").revised()),
                        new Request.SetRollingUpdate(
                                Requests.DRY_RUN, fresh.ledBy("a terminal").revised())))
                .allSatisfy(
                        request -> assertThat(cluster.refused(request).why()).startsWith("hv1 is unproven"));
        assertThat(cluster.ask(start(Requests.DRY_RUN))).isNotInstanceOf(Verdict.Refused.class);

        cluster.ask(new Request.DismissMissedUpdates(Requests.ADMIN, List.of(HV1)));
        assertThat(cluster.ask(resume)).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aRunThatMayHaveFailuresGoesOnAndItsLastTurnCanBeFinished() {
        failHv1InService(1);
        store(run().withStage(RollingUpdate.Stage.DRAINING));
        store(run().withStage(RollingUpdate.Stage.WORKING).withRunner(""));

        cluster.ask(new Request.ResumeRollingUpdate(Requests.ADMIN, false));

        assertThat(run().runner()).isEqualTo(RollingUpdate.CLUSTER);
    }

    @Test
    void theCoordinatorPermitsNoCommandThatWouldSpreadAnEarlierPatch() {
        failHv1InService(0);
        store(run().followedBy(run().pending()).ledBy(RollingUpdate.CLUSTER));
        RollingUpdate begun = run().withStage(RollingUpdate.Stage.WORKING).revised();

        assertThat(cluster.refused(new Request.SetRollingUpdate(Requests.ADMIN, begun))
                        .why())
                .startsWith("hv1 is unproven");
    }

    @Test
    void aProcessThatFallsSilentIsAProblemWithinAMinuteAndTheClusterMayGoOn() {
        store(RollingUpdate.NONE.followedBy(List.of(HV1)).ledBy("a terminal"));
        cluster.skip(Duration.ofHours(1)).ticks(2);
        assertThat(problems()).as("an older command gives no signs").isEmpty();

        cluster.ask(new Request.RunnerLives(Requests.ADMIN, "a terminal", Optional.empty()));
        cluster.skip(Duration.ofSeconds(30)).ticks(2);
        assertThat(problems()).isEmpty();
        assertThat(cluster.refused(new Request.ResumeRollingUpdate(Requests.ADMIN, false))
                        .why())
                .contains("is orchestrated by a terminal");

        cluster.skip(Duration.ofSeconds(15)).ticks(2);
        assertThat(problems()).containsExactly("maintenance_stopped/");
        cluster.ask(new Request.ResumeRollingUpdate(Requests.ADMIN, false));
        assertThat(problems()).isEmpty();
    }

    @Test
    void aPastStartIsRefusedButTheCurrentTimeIsNot() {
        assertThat(cluster.refused(
                                start(Requests.ADMIN, Optional.of(cluster.now().minusSeconds(31))))
                        .why())
                .contains("has passed");
        assertThat(run().pending()).isEmpty();

        cluster.ask(start(Requests.ADMIN, Optional.of(cluster.now().minusSeconds(1))));
        assertThat(cluster.told()).anyMatch(text -> text.contains("starting now"));
    }

    @Test
    void aTerminalCannotTakeOverWhileAnAgentRunsTheUpdateCommand() {
        store(RollingUpdate.NONE
                .followedBy(List.of(HV1))
                .ledBy(RollingUpdate.CLUSTER)
                .withStage(RollingUpdate.Stage.WORKING));
        RollingUpdate forced = cluster.settings()
                .rollingUpdateRun()
                .orElseThrow()
                .ledBy("a terminal")
                .revised();

        assertThat(cluster.refused(new Request.SetRollingUpdate(Requests.ADMIN, forced))
                        .why())
                .contains("still be running the update command");
    }
}
