package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.status.Advice;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.UpdateHistory;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The update history, the problems that follow from it, and the preview of a window. */
class MissedUpdatesTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final String TONIGHT = "tue 01:00-02:00 UTC";

    /** Its clock begins on Tuesday, 2030-01-01, at midnight. */
    private final ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4);

    @BeforeEach
    void hostsCanUpdateThemselves() {
        cluster.settings(cluster.settings().upToDate());
        cluster.hosts().values().forEach(FakeHost::updatesItself);
        cluster.ticks(2);
    }

    private List<String> effects(Request request) {
        List<String> effects = ((Verdict.Accepted) cluster.ask(request)).effects();
        cluster.ticks(2);
        return effects;
    }

    private List<String> set(String key, String value) {
        return effects(new Request.Configure(Requests.ADMIN, settings -> settings.with(Map.of(key, value)), key));
    }

    private List<String> setWindow(String window) {
        return set("maintenance.window", window);
    }

    private List<String> startIn(Duration delay, String... hosts) {
        return effects(new Request.StartRollingUpdate(
                Requests.ADMIN,
                Stream.of(hosts).map(NodeId::new).toList(),
                Optional.of(cluster.view().now().plus(delay)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty()));
    }

    private RollingUpdate run() {
        return new RollingUpdateState(cluster.view()).run();
    }

    private void store(RollingUpdate next) {
        cluster.ask(new Request.SetRollingUpdate(Requests.ADMIN, next.revised()));
    }

    private void finishRun() {
        while (!run().pending().isEmpty()) {
            store(run().afterSuccess());
        }
        store(run().withRunner(""));
        cluster.ticks(2);
    }

    private void passHours(int hours) {
        cluster.skip(Duration.ofHours(hours)).ticks(3);
    }

    private List<Fault> problems() {
        return Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty())
                .problems();
    }

    @Test
    void aFailedHostIsAProblemAcrossOtherRunsUntilItIsUpdated() {
        startIn(Duration.ZERO);
        store(run().after(new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, "it was not drained")));
        finishRun();
        passHours(48);
        startIn(Duration.ZERO, "hv2");
        finishRun();
        assertThat(problems()).map(Fault::text).containsExactly("hv1 was not updated: it was not drained");
        assertThat(cluster.settings().updateHistory().of(HV1).updatedAt()).isEmpty();

        startIn(Duration.ZERO, "hv1");
        Instant finishedAt = cluster.view().now();
        finishRun();

        assertThat(problems()).isEmpty();
        assertThat(cluster.settings().updateHistory().of(HV1).updatedAt()).contains(finishedAt);
    }

    @Test
    void aHostThatARunOfAllHostsSkipsIsAProblem() {
        cluster.end(cluster.begin(Requests.drain("hv3")));
        startIn(Duration.ZERO);
        finishRun();

        assertThat(problems()).map(Fault::key).containsExactly("update_missed/hv3");
    }

    @Test
    void aHostThatAStoppedRunHadLeftStaysAProblemWhenAnotherRunReplacesIt() {
        startIn(Duration.ZERO);
        store(run().afterSuccess().withRunner(""));
        startIn(Duration.ZERO, "hv2");
        finishRun();

        assertThat(problems()).map(Fault::key).containsExactly("update_missed/hv3");
    }

    @Test
    void anUnusedWindowIsAProblemUntilDismissedAndAgainAfterTheNext() {
        cluster.host("hv4", 64).ticks(5);
        assertThat(setWindow(TONIGHT)).anyMatch(line -> line.endsWith("no update command is configured on hv4"));
        passHours(1);
        assertThat(problems()).isEmpty();
        passHours(1);
        assertThat(problems())
                .hasSize(4)
                .allMatch(each -> each.text().endsWith("no update command is configured on hv4"));

        assertThat(cluster.refused(new Request.DismissMissedUpdates(Requests.ADMIN, List.of(new NodeId("hv9"))))
                        .what())
                .contains("no node 'hv9'");
        effects(new Request.DismissMissedUpdates(Requests.ADMIN, List.of(HV1)));
        assertThat(problems()).map(Fault::subject).containsExactly("hv2", "hv3", "hv4");
        effects(new Request.DismissMissedUpdates(Requests.ADMIN, List.of()));
        assertThat(problems()).isEmpty();

        passHours(7 * 24);
        assertThat(problems()).hasSize(4);
    }

    @Test
    void aRunThatStartsBeforeTheWindowAndEndsAfterItMissesNothing() {
        setWindow(TONIGHT);
        startIn(Duration.ZERO);
        store(run().afterSuccess());
        passHours(3);
        assertThat(problems()).isEmpty();

        finishRun();
        assertThat(problems()).isEmpty();
    }

    @Test
    void thePastDatesOfANewWindowWereNotMissed() {
        setWindow("sat 01:00-02:00 UTC");
        passHours(24);
        setWindow(TONIGHT);

        assertThat(problems()).isEmpty();
    }

    @Test
    void aLaterRunThatBlocksAWindowIsReportedBeforeDuringAndAfterIt() {
        setWindow(TONIGHT);
        String warning = "blocks every maintenance window before it, starting with Tue 2030-01-01 01:00 UTC";
        assertThat(startIn(Duration.ofDays(30))).hasSize(2).last().asString().contains(warning);
        assertThat(RemedyText.of(Advice.of(cluster.view()))).anyMatch(line -> line.contains(warning));

        passHours(1);
        String cause = "another rolling update is planned for 2030-01-31";
        assertThat(cluster.refused(RollingUpdateOrders.ofWindow(cluster.view()).orElseThrow())
                        .why())
                .contains(cause);

        passHours(1);
        assertThat(problems()).hasSize(3).allMatch(each -> each.text().contains(cause));
    }

    @Test
    void aRunThatIsPlannedInsideTheWindowDoesNotConflictWithIt() {
        setWindow(TONIGHT);
        assertThat(startIn(Duration.ofMinutes(90))).hasSize(1);
        passHours(1);

        assertThat(RollingUpdateOrders.ofWindow(cluster.view())).isEmpty();
    }

    @Test
    void aRemovedHostIsForgotten() {
        cluster.settings(cluster.settings()
                .withUpdateHistory(UpdateHistory.NONE.withMiss(
                        new NodeId("gone"), cluster.view().now(), "it was down")));
        cluster.ticks(2);

        assertThat(cluster.settings().updateHistory().hosts()).isEmpty();
    }

    @Test
    void settingAWindowShowsTheOldOneThreeDatesAndWhatBlocksEachDrain() {
        effects(new Request.SetVm(Requests.ADMIN, new VmId("vm1"), new TreeMap<>(Map.of("possibleOwners", "hv1"))));
        setWindow(TONIGHT);

        assertThat(setWindow("2nd tue+4 01:00-05:00 Europe/Berlin"))
                .contains(
                        "cluster no longer uses the window " + TONIGHT,
                        "cluster opens the window for 4h on Sat 2030-01-12 01:00 CET, Sat 2030-02-16 01:00 CET, Sat 2030-03-16 01:00 CET (2nd tue+4 01:00-05:00 Europe/Berlin)")
                .last()
                .asString()
                .startsWith("hv1 could not be drained now: vm1 would stay");
        assertThat(set("maintenance.immovable", "save")).noneMatch(line -> line.startsWith("hv1"));
    }
}
