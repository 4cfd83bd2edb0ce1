package io.drover.sim.hypervadapter;

import static io.drover.hyperv.testfailover.FinishedStep.Verdict.FAILED;
import static io.drover.hyperv.testfailover.FinishedStep.Verdict.NOT_TRIED;
import static io.drover.hyperv.testfailover.FinishedStep.Verdict.PASSED;
import static io.drover.sim.hypervadapter.TestFailoverStage.WITH_RESTARTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.testfailover.FinishedStep;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hyperv.testfailover.Scratch;
import io.drover.hyperv.testfailover.ScratchAct;
import io.drover.hyperv.testfailover.TestFailoverPlan;
import io.drover.hyperv.testfailover.TestFailoverSteps;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Equipment;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.wire.CallQueue;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a test failover and the part of each host, without the agents' network. */
@Tag("integration")
@Tag("extended")
class TestFailoverTest {
    private TestFailoverStage stage;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        stage = new TestFailoverStage(folder);
    }

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void usualHostsPassEverythingAndKeepThatUntilTheirBuildChanges() throws IOException {
        stage.hosts.host("HV2").equipment().copyKeysOf(stage.hosts.host("HV1"));

        stage.rehearse(WITH_RESTARTS);

        assertThat(stage.stepsThat(FAILED)).isEmpty();
        assertThat(stage.stepsThat(NOT_TRIED))
                .as("only a real file server closes handles")
                .hasSize(2)
                .allMatch(step -> step.startsWith("closing handles"));
        assertThat(stage.stepsThat(PASSED)).anyMatch(step -> step.matches("takeover on HV2: .*TPM and checkpoints"));
        assertThat(stage.changes()).isEmpty();
        assertThat(stage.hosts.losses()).isEmpty();
        assertThat(stage.known()).containsExactly(TestedAbility.PASSED_WITH_CHECKPOINTS, TestedAbility.PASSED);

        stage.hosts.host("HV2").equipment().install(Equipment.Release.SERVER_2025);
        TestFailoverStage.HOSTS.forEach(stage::startAgent);
        stage.agents.values().forEach(HostTestFailovers::tend);

        assertThat(stage.known()).containsExactly(TestedAbility.PASSED_WITH_CHECKPOINTS, TestedAbility.UNTESTED);
    }

    static Stream<Misbehaviour> hostileForms() {
        return Misbehaviour.forms().stream().filter(Misbehaviour::isHostile);
    }

    @ParameterizedTest
    @MethodSource("hostileForms")
    void aHostileFormFailsTheTestFailover(Misbehaviour form) throws IOException {
        stage.misbehave(form, true);

        stage.rehearse(WITH_RESTARTS);

        if (form == Misbehaviour.CRITICAL_REMOVAL_MERGES) {
            assertThat(stage.stepsThat(FAILED)).singleElement().asString().contains("has changed the VM's disks");
            assertThat(stage.known()).containsOnly(TestedAbility.PASSED);
        } else {
            assertThat(stage.stepsThat(FAILED)).isNotEmpty().allMatch(step -> step.matches("(takeover|retirement) .*"));
            assertThat(stage.known())
                    .contains(TestedAbility.FAILED)
                    .doesNotContain(TestedAbility.PASSED_WITH_CHECKPOINTS);
        }
        assertThat(stage.changes()).isEmpty();
    }

    static Stream<Misbehaviour> harmlessForms() {
        return Misbehaviour.forms().stream().filter(form -> !form.isHostile());
    }

    /** Long, because each form takes a whole test failover with restarts. */
    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("harmlessForms")
    void anotherFormPasses(Misbehaviour form) throws IOException {
        stage.misbehave(form, true);

        stage.rehearse(WITH_RESTARTS);

        assertThat(stage.stepsThat(FAILED)).isEmpty();
        assertThat(stage.known()).containsExactly(TestedAbility.PASSED_WITH_CHECKPOINTS, TestedAbility.PASSED);
        assertThat(stage.changes()).isEmpty();
    }

    @Test
    void aFailureOutlivesTheAgentUntilATestFailoverPasses() {
        stage.hosts.misbehave("HV2", Misbehaviour.GUEST_STATE_KEEPS_PATH, true);
        stage.rehearse(Optional.empty());
        stage.startAgent("HV2");
        assertThat(stage.known()).containsExactly(TestedAbility.UNTESTED, TestedAbility.FAILED);
        assertThat(stage.warning("HV2")).get().asString().contains("imports VMs in place");

        stage.misbehave(Misbehaviour.GUEST_STATE_KEEPS_PATH, false);
        stage.misbehave(Misbehaviour.REFERENCE_POINTS_LOST, true);
        stage.rehearse(Optional.empty());

        assertThat(stage.stepsThat(FAILED)).isEmpty();
        assertThat(stage.stepsThat(PASSED))
                .anyMatch(step -> step.contains("reference points are lost"))
                .anyMatch(step -> step.contains("share no guardian"));
        assertThat(stage.stepsThat(NOT_TRIED))
                .satisfiesExactly(
                        step -> assertThat(step).contains("HV1", "smbServers"),
                        step -> assertThat(step).contains("HV2", "smbServers"),
                        step -> assertThat(step).contains("--restart-service"),
                        step -> assertThat(step).contains("--restart-service"));
        assertThat(stage.known()).containsOnly(TestedAbility.PASSED);
        assertThat(stage.warning("HV2")).isEmpty();
    }

    @Test
    void failedMigrationsAndSlowPausesDoNotCountAgainstFailovers() throws IOException {
        stage.misbehave(Misbehaviour.MIGRATION_FAILS, true);
        stage.misbehave(Misbehaviour.PLANNED_VM_LEFT_BEHIND, true);

        stage.rehearse(
                TestFailoverPlan.of(
                        stage.agents.get("HV1"), stage.agents.get("HV2"), "", vms -> Duration.ZERO, Optional.empty()),
                () -> false);

        assertThat(stage.steps)
                .filteredOn(step -> step.verdict() == FAILED)
                .extracting(FinishedStep::name)
                .containsOnly("live migration", "pause in time", "way back");
        assertThat(stage.known()).containsOnly(TestedAbility.PASSED);
        assertThat(stage.changes()).isEmpty();
    }

    @Test
    void aHostThatServesCallsTooSlowlyForItsVmsPassesWithAWarningAndNoneOfThemIsTouched() {
        for (int i = 1; i < 200; i++) {
            var _ = stage.hosts.host("HV1").create(EmulatedHosts.spec(i));
        }
        stage.hosts.host("HV1").startNow(stage.hosts.host("HV1").vms().get(1));
        // At this stage's speed, a call takes 30 ms, and the 400 that would pause all VMs take 12 s.
        stage.hosts.queue("HV1", new CallQueue(1, Duration.ofMillis(600)));

        stage.rehearse(Optional.empty());

        assertThat(stage.stepsThat(FAILED)).isEmpty();
        assertThat(stage.steps)
                .filteredOn(step -> !step.warning().isEmpty())
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.name() + " on " + step.node()).isEqualTo("pause in time on HV1");
                    assertThat(step.detail()).contains("3 VMs paused in", "32 reads", "the host's 200 VMs");
                });
        assertThat(stage.hosts.site().touches().all().keySet())
                .allMatch(touch -> touch.vm().startsWith("drover-rehearsal"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "copy"})
    void aMissingRightProvesNothing(String denied) throws IOException {
        stage.shares = files -> (ShareFiles) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareFiles.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals(denied)) {
                        throw new AccessDeniedException((String) arguments[0]);
                    }
                    try {
                        return method.invoke(files, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        stage.startAgent("HV2");

        stage.rehearse(Optional.empty());

        assertThat(stage.stepsThat(FAILED)).singleElement().asString().contains("account may not use");
        assertThat(stage.known()).containsOnly(TestedAbility.UNTESTED);
        assertThat(stage.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9, 14, 18, 20})
    void anInterruptionLeavesNothingAndProvesNothing(int checks) throws IOException {
        AtomicInteger left = new AtomicInteger(checks);

        stage.rehearse(stage.plan(WITH_RESTARTS), () -> left.decrementAndGet() < 0);

        assertThat(stage.stepsThat(FAILED)).singleElement().asString().contains("interrupted");
        assertThat(stage.known()).containsOnly(TestedAbility.UNTESTED);
        assertThat(stage.changes()).isEmpty();
    }

    @Test
    void agentsClearAnAbandonedTestFailoverAwayAndStartTheServiceAgain() throws IOException {
        String tag = TestFailoverSteps.newTag();
        HostTestFailovers one = stage.agents.get("HV1");
        HostTestFailovers two = stage.agents.get("HV2");
        one.begin(tag, EmulatedHosts.SHARE);
        two.begin(tag, EmulatedHosts.SHARE);
        Scratch vm = one.act(
                        ScratchAct.CREATE, new Scratch(tag, 1, UUID.randomUUID().toString(), ""), "")
                .vm();
        one.act(ScratchAct.STOP_SERVICE, vm, "");
        two.act(ScratchAct.TAKE_OVER, vm, "");
        assertThatThrownBy(() -> stage.plan(Optional.empty())).hasMessageContaining("another test failover");

        stage.startAgent("HV1");

        assertThatThrownBy(() -> stage.agents.get("HV1").act(ScratchAct.START, vm, ""))
                .hasMessageContaining("restarted");
        await().atMost(OneMove.LIMIT).untilAsserted(() -> {
            stage.agents.values().forEach(HostTestFailovers::tend);
            assertThat(stage.changes()).isEmpty();
        });
        stage.agents.values().forEach(HostTestFailovers::tend);
        assertThat(stage.plan(WITH_RESTARTS).folder()).isEqualTo(EmulatedHosts.SHARE);
    }

    @Test
    void aHostTouchesNoOtherVmAndKeepsItsServiceWhileOneRuns() throws IOException {
        stage.hosts
                .host("HV1")
                .startNow(stage.hosts.host("HV1").vm(TwoHosts.GUID).orElseThrow());
        HostTestFailovers one = stage.agents.get("HV1");
        assertThatThrownBy(() -> stage.plan(WITH_RESTARTS)).hasMessageContaining("VMs in memory: web");
        for (String folder : List.of("C:\\VMs", EmulatedHosts.SHARE + "\\web\\..")) {
            assertThatThrownBy(() -> one.examine(folder, false)).hasMessageContaining("a full path on a share");
        }
        String tag = TestFailoverSteps.newTag();
        one.begin(tag, EmulatedHosts.SHARE);

        assertThatThrownBy(() -> one.act(ScratchAct.DESTROY, new Scratch(tag, 1, TwoHosts.GUID, ""), ""))
                .hasMessageContaining("does not belong to this test failover");
        assertThatThrownBy(() -> one.act(
                        ScratchAct.STOP_SERVICE,
                        new Scratch(tag, 1, UUID.randomUUID().toString(), ""),
                        ""))
                .hasMessageContaining("VMs in memory: web");

        one.end(tag, Optional.empty());
        assertThat(stage.changes()).isEmpty();
    }
}
