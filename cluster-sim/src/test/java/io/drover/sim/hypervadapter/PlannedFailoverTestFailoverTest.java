package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.testfailover.FinishedStep.Verdict;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.sim.hyperv.host.ReplicaServer.Accepts;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test failover of a planned failover on emulated hosts. Whatever happens, nothing of it may be left. */
@Tag("integration")
@Tag("extended")
class PlannedFailoverTestFailoverTest {
    private TestFailoverStage stage;
    private Path folder;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        stage = new TestFailoverStage(folder);
        accept(Accepts.KERBEROS, Accepts.KERBEROS);
    }

    @AfterEach
    void nothingIsLeft() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(stage.changes()).isEmpty();
            assertThat(files.map(file -> folder.relativize(file).toString()))
                    .noneMatch(name -> name.contains("drover-rehearsal") || name.contains("scratch.vhdx"));
            assertThat(stage.hosts.losses()).isEmpty();
            assertThat(stage.hosts.truth().doubles()).isEmpty();
        } finally {
            stage.close();
        }
    }

    private void accept(Accepts first, Accepts second) {
        stage.hosts.host("HV1").replicaServer().accept(first);
        stage.hosts.host("HV2").replicaServer().accept(second);
    }

    private void passes() {
        stage.testPlannedFailover(() -> false);
        assertThat(stage.stepsThat(Verdict.FAILED)).isEmpty();
        assertThat(stage.hasPassedPlannedFailover()).containsExactly(true, true);
    }

    @Test
    void aPassOutlastsTheAgents() {
        assertThat(stage.hasPassedPlannedFailover()).containsExactly(false, false);
        passes();
        assertThat(stage.stepsThat(Verdict.PASSED))
                .anyMatch(step -> step.startsWith("cancellation on HV1"))
                .containsSubsequence(
                        "planned failover on HV2: it runs on HV2, and replicates to HV1",
                        "planned failover on HV1: it runs on HV1, and replicates to HV2");

        TestFailoverStage.HOSTS.forEach(stage::startAgent);
        assertThat(stage.hasPassedPlannedFailover()).containsExactly(true, true);
    }

    @ParameterizedTest
    @EnumSource(names = {"CANCEL_NEEDS_REVERT", "PLANNED_TYPE_LATE"})
    void itPassesWithEachVariantOfHyperV(Misbehaviour variant) {
        stage.misbehave(variant, true);
        passes();
    }

    @Test
    void itUsesTheAuthenticationThatBothHostsAccept() {
        accept(Accepts.CERTIFICATE, Accepts.BOTH);
        passes();
        assertThat(stage.stepsThat(Verdict.PASSED)).anyMatch(step -> step.endsWith("port 443, with certificates"));
    }

    @Test
    void hostsThatCannotReplicateBothWaysAreRefused() {
        accept(Accepts.NONE, Accepts.KERBEROS);
        assertThatThrownBy(() -> stage.testPlannedFailover(() -> false))
                .isInstanceOf(TestFailoverFailure.class)
                .hasMessageStartingWith("HV1: it is not enabled as a Replica server");

        accept(Accepts.CERTIFICATE, Accepts.KERBEROS);
        assertThatThrownBy(() -> stage.testPlannedFailover(() -> false))
                .hasMessageContaining("no common authentication");
    }

    @Test
    void aMissingAuthorizationIsNamedAndLeavesAnEarlierPass() {
        passes();
        stage.hosts.misbehave("HV1", Misbehaviour.REPLICATION_REFUSED, true);
        stage.testPlannedFailover(() -> false);

        assertThat(stage.stepsThat(Verdict.FAILED)).singleElement().asString().contains("not authorized");
        assertThat(stage.hasPassedPlannedFailover()).containsExactly(true, true);
    }

    @Test
    void aFailedReversalWithdrawsAnEarlierPass() {
        passes();
        stage.misbehave(Misbehaviour.REVERSAL_FAILS_HALFWAY, true);
        stage.testPlannedFailover(() -> false);

        assertThat(stage.stepsThat(Verdict.FAILED)).singleElement().asString().contains("cannot reverse replication");
        assertThat(stage.hasPassedPlannedFailover()).containsExactly(false, false);
    }

    /** The leader asks before each step and each act whether to stop. The numbers reach each pair of states. */
    @ParameterizedTest
    @ValueSource(ints = {2, 6, 11, 19, 20, 21, 29})
    void anInterruptionProvesNothing(int questions) {
        AtomicInteger asked = new AtomicInteger();
        stage.testPlannedFailover(() -> asked.incrementAndGet() > questions);

        assertThat(stage.stepsThat(Verdict.FAILED)).singleElement().asString().contains("interrupted");
        assertThat(stage.hasPassedPlannedFailover()).containsExactly(false, false);
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 20})
    void newAgentsCleanUpAfterACrash(int questions) {
        AtomicInteger asked = new AtomicInteger();
        stage.testPlannedFailover(() -> {
            if (asked.incrementAndGet() <= questions) {
                return false;
            }
            assertThat(stage.hosts.host("HV2").vms()).hasSize(1);
            TestFailoverStage.HOSTS.forEach(stage::startAgent);
            List.copyOf(stage.agents.values()).forEach(HostTestFailovers::tend);
            assertThat(stage.hosts.host("HV1").vms()).hasSize(1);
            assertThat(stage.hosts.host("HV2").vms()).isEmpty();
            return true;
        });
        passes();
    }
}
