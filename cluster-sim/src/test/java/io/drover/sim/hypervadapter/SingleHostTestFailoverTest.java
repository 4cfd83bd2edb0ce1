package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.cli.command.HostServices.SelfTestPart;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.assumptions.AssumptionResult.Status;
import io.drover.hyperv.assumptions.AssumptionTable;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.testfailover.AgentUnderTest;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The self-test's Java parts. deploy/windows/check/Run-SelfTest.ps1 runs the whole test, with a real agent. */
@Tag("integration")
@Tag("extended")
class SingleHostTestFailoverTest {
    private static final Map<Misbehaviour, Assumption> REVEALED_BY = Map.of(
            Misbehaviour.DEFINITION_EXCLUSIVE, Assumption.DEFINITION_READABLE,
            Misbehaviour.MISSING_DEFINITION_UNLISTED, Assumption.STALE_LISTED,
            Misbehaviour.CRITICAL_REMOVAL_REFUSED, Assumption.STALE_REMOVABLE,
            Misbehaviour.CRITICAL_REMOVAL_MERGES, Assumption.REMOVAL_SPARES_DISKS,
            Misbehaviour.GUEST_STATE_KEEPS_PATH, Assumption.COPY_STARTS,
            Misbehaviour.REFERENCE_POINTS_LOST, Assumption.COPY_KEEPS_REFERENCE_POINTS,
            Misbehaviour.UNAUTHORIZED, Assumption.WINRM_LOGIN,
            Misbehaviour.VMS_HIDDEN, Assumption.WINRM_LOGIN);

    private SelfTestStage stage;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        stage = new SelfTestStage(folder);
    }

    @AfterEach
    void hostIsAsItWas() throws IOException {
        try {
            assertThat(stage.contents()).containsExactly("web");
            assertThat(stage.isAgentFrozen).isFalse();
            assertThat(stage.isWinRmRunning).isTrue();
        } finally {
            stage.close();
        }
    }

    private List<Assumption> contradicted() throws IOException {
        return stage.testHost().table().with(Status.CONTRADICTED);
    }

    private String report() {
        return String.join("\n", stage.lines);
    }

    @Test
    void aUsualHostConfirmsEverythingAndIsNotNamedInTheRecording() throws IOException {
        AssumptionTable table = stage.testHost().table();

        assertThat(table.with(Status.CONFIRMED))
                .as(this::report)
                .containsAll(EnumSet.range(Assumption.STATE_FILE_SIZE, Assumption.DISK_LOCKED))
                .containsAll(EnumSet.range(Assumption.WINRM_LOGIN, Assumption.DISK_COUNTERS))
                .contains(Assumption.WORKER_FOUND, Assumption.CRASH_EVENT)
                .containsAll(EnumSet.range(Assumption.DEFINITION_READABLE, Assumption.COPY_KEEPS_REFERENCE_POINTS));
        assertThat(report()).contains("Measured: 3 VMs paused in").doesNotContain("Warning:");
        assertThat(table.passed()).as("without the installer and the agent").isFalse();
        String records = Files.readString(stage.output.resolve("records.jsonl"));
        assertThat(Pattern.compile("(?i)\\bhv1\\b.{0,40}|drover\\.test")
                        .matcher(records)
                        .results()
                        .map(MatchResult::group))
                .isEmpty();
        assertThat(Pattern.compile("<\\w+:(?:SigningCertificate|uValue)>([^<]+)")
                        .matcher(records)
                        .results()
                        .map(match -> match.group(1))
                        .distinct())
                .isNotEmpty()
                .isSubsetOf("0", "AAAA");
    }

    static Stream<Misbehaviour> revealedForms() {
        return Stream.of(Misbehaviour.values()).filter(form -> form.isHostile() || REVEALED_BY.containsKey(form));
    }

    /** Long, like the next test, because each form takes a whole self-test. */
    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("revealedForms")
    void aHostileFormContradictsExactlyItsAssumption(Misbehaviour form) throws IOException {
        stage.hosts.misbehave(SelfTestStage.HOST, form, true);

        assertThat(contradicted()).as(this::report).containsExactly(REVEALED_BY.get(form));
    }

    static Stream<Misbehaviour> harmlessForms() {
        return Misbehaviour.forms().stream().filter(form -> !REVEALED_BY.containsKey(form));
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("harmlessForms")
    void aHarmlessFormContradictsNothing(Misbehaviour form) throws IOException {
        stage.hosts.misbehave(SelfTestStage.HOST, form, true);

        AssumptionTable table = stage.testHost().table();

        assertThat(table.with(Status.CONTRADICTED)).as(this::report).isEmpty();
        assertThat(table.with(Status.CONFIRMED)).as(this::report).contains(Assumption.COPY_KEEPS_CHECKPOINTS);
    }

    @Test
    void aHiddenEventLogAndAMissingClassAreContradictedAndTheTestContinues() throws IOException {
        new WindowsSetup(stage.hosts.host(SelfTestStage.HOST)).showLog(false);
        stage.hosts.host(SelfTestStage.HOST).misbehaviours().setMissing(Set.of("MSFT_PhysicalDisk"));

        AssumptionTable table = stage.testHost().table();

        assertThat(table.with(Status.CONTRADICTED)).containsExactly(Assumption.PROBES, Assumption.CRASH_EVENT);
        assertThat(table.with(Status.CONFIRMED)).contains(Assumption.COPY_STARTS);
    }

    /** The stage's clock runs 20 times as fast as the one that times the pause. */
    @ParameterizedTest
    @CsvSource({"50, CONFIRMED, true", "140, CONTRADICTED, false"})
    void aPauseThatUsesAThirdOfItsTimeIsWarnedOfAndOneThatExceedsItIsContradicted(
            int seconds, Status expected, boolean warns) throws IOException {
        stage.hosts.host(SelfTestStage.HOST).setPauseTime(Duration.ofSeconds(seconds));

        assertThat(stage.testHost().table().with(expected)).as(this::report).contains(Assumption.PAUSE_SPEED);

        assertThat(report()).containsPattern("3 VMs paused in \\d{4,} ms, of 6100 ms.*32 reads at once took");
        assertThat(report().contains("Warning: a pause uses a third")).isEqualTo(warns);
        assertThat(Files.readString(stage.output.resolve("report.md")).contains("**Warning:**"))
                .isEqualTo(warns);
    }

    /** Plays the watchdog process while the agent is frozen and then the agent, with one change of state every ten seconds. */
    @ParameterizedTest
    @CsvSource({
        "PAUSED, RUNNING, CONFIRMED, resumed with its memory",
        "PAUSED SAVED, RUNNING, CONFIRMED, resumed with its memory",
        "PAUSED OFF, RUNNING, CONTRADICTED, was turned off",
        "PAUSED RUNNING, '', CONTRADICTED, ran again without a lease",
        "PAUSED, OFF RUNNING, CONTRADICTED, was turned off",
        "PAUSED, RESET, CONTRADICTED, restarted instead of resumed",
        "PAUSED, '', CONTRADICTED, does not resume"
    })
    void theWatchdogsPauseCountsOnlyIfItLastsAndTheVmResumesWithItsMemory(
            String whileFrozen, String afterwards, Status expected, String detail) throws IOException {
        IdleAgent agent = new IdleAgent();
        Deque<String> ofWatchdog = new ArrayDeque<>(List.of(whileFrozen.split(" ", -1)));
        Deque<String> ofAgent = new ArrayDeque<>(afterwards.isEmpty() ? List.of() : List.of(afterwards.split(" ", -1)));
        AtomicReference<Instant> last = new AtomicReference<>(Instant.EPOCH);
        stage.onTick = () -> {
            Instant now = stage.now();
            Deque<String> steps = stage.isAgentFrozen ? ofWatchdog : ofAgent;
            if (agent.deadlinesRead == 1
                    && now.isAfter(agent.pauseAt)
                    && now.isAfter(last.get().plusSeconds(10))
                    && !steps.isEmpty()) {
                last.set(now);
                bring(agent.guid, steps.remove());
            }
        };

        assertThat(stage.testAgent(agent).rows())
                .filteredOn(row -> row.assumption() == Assumption.GUARD_PAUSES)
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.detail()).contains(detail);
                    assertThat(row.status()).isEqualTo(expected);
                });
    }

    /** Brings a VM into a state, or resets it faster than any poll can see. */
    private void bring(String guid, String state) {
        EmulatedHost host = stage.hosts.host(SelfTestStage.HOST);
        if (state.equals("RESET")) {
            host.startNow(host.vm(guid).orElseThrow());
        } else {
            stage.hands(guid).request(EnabledState.valueOf(state));
        }
    }

    @Test
    void aWorkerThatCannotBeFoundIsContradicted() throws IOException {
        stage.findsWorkers = false;

        assertThat(contradicted()).as(this::report).containsExactly(Assumption.WORKER_FOUND);
    }

    @Test
    void aLackOfMemoryContradictsNothing() throws IOException {
        stage.hosts.misbehave(SelfTestStage.HOST, Misbehaviour.START_FAILS, true);

        assertThat(contradicted()).as(this::report).isEmpty();
    }

    @Test
    void aNodeOfARealClusterIsRefused() throws IOException {
        Files.writeString(
                stage.config, Files.readString(stage.config).replace("cluster: drover-self-test", "cluster: prod"));

        for (SelfTestPart part : EnumSet.range(SelfTestPart.CONFIGURE, SelfTestPart.CLEANUP)) {
            assertThatThrownBy(() -> stage.run(part)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(stage.hosts.calls(SelfTestStage.HOST)).isZero();
    }

    @Test
    void aHostWithARunningVmIsRefused() throws IOException {
        stage.hosts
                .host(SelfTestStage.HOST)
                .startNow(stage.hosts.host(SelfTestStage.HOST).vm(TwoHosts.GUID).orElseThrow());

        assertThat(stage.run(SelfTestPart.HOST)).isFalse();
        assertThat(report()).contains("VMs in memory: web");
    }

    @Test
    void aWatchdogThatDoesNothingAndAnAgentThatRestartsNothingAreContradicted() throws IOException {
        assertThat(stage.testAgent(new IdleAgent()).with(Status.CONTRADICTED))
                .containsExactly(Assumption.CRASH_RESTART, Assumption.GUARD_PAUSES, Assumption.GUARD_TERMINATES);
    }

    @ParameterizedTest
    @CsvSource({"2, CONFIRMED", "100, CONTRADICTED"})
    void theLogonEventsOfAnIdleMinuteAreCounted(int logons, Status expected) throws IOException {
        IdleAgent agent = new IdleAgent();
        AtomicInteger ticks = new AtomicInteger();
        stage.onTick = () -> {
            if (!agent.guid.isEmpty() && ticks.incrementAndGet() == 6) {
                for (int i = 0; i < logons; i++) {
                    stage.hosts.host(SelfTestStage.HOST).healthRecords().addLogon();
                }
            }
        };

        assertThat(stage.testAgent(agent).rows())
                .filteredOn(row -> row.assumption() == Assumption.LOGON_EVENTS)
                .singleElement()
                .satisfies(row -> assertThat(row.status()).isEqualTo(expected))
                .satisfies(row -> assertThat(row.detail()).startsWith(logons + " logon events"));
    }

    @Test
    void aWorkerThatComesBackIsContradicted() throws IOException {
        IdleAgent agent = new IdleAgent();
        AtomicInteger ticks = new AtomicInteger();
        stage.onTick = () -> {
            if (!stage.isWinRmRunning && agent.deadlinesRead == 2 && stage.now().isAfter(agent.pauseAt)) {
                int tick = ticks.incrementAndGet();
                if (tick == 1) {
                    stage.hands(agent.guid).endWorker();
                } else if (tick == 4) {
                    stage.hosts
                            .host(SelfTestStage.HOST)
                            .startNow(stage.hosts
                                    .host(SelfTestStage.HOST)
                                    .vm(agent.guid)
                                    .orElseThrow());
                }
            }
        };

        assertThat(stage.testAgent(agent).rows())
                .contains(new AssumptionResult(
                        Assumption.GUARD_TERMINATES, Status.CONTRADICTED, "Hyper-V started a new worker process"));
    }

    /** Protects a VM, and then does nothing for it. */
    private final class IdleAgent implements AgentUnderTest {
        String guid = "";
        Instant pauseAt = Instant.MAX;
        int deadlinesRead;

        @Override
        public void protect(String vm) {
            guid = vm;
            Optional<Long> nothing = Optional.of((long) AutomaticAction.NOTHING);
            new WindowsSetup(stage.hosts.host(SelfTestStage.HOST)).change(vm, nothing, nothing, Optional.empty());
        }

        @Override
        public boolean runsVm() {
            return true;
        }

        @Override
        public void releaseVms() {}

        @Override
        public WatchdogTimes fixWatchdogTimes() {
            deadlinesRead++;
            pauseAt = stage.now().plusSeconds(20);
            return new WatchdogTimes(pauseAt, pauseAt.plusSeconds(30));
        }
    }
}
