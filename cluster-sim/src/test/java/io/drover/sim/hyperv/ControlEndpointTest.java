package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.sim.hyperv.host.EnabledState;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The emulated estate as scripts drive it, in time that the test advances. */
class ControlEndpointTest extends ControlFixture {
    private EnabledState state() {
        return hosts.host("HV1").vm(VM).orElseThrow().state();
    }

    @ParameterizedTest
    @CsvSource({
        "vm/move?vm=nobody&to=hv2, no VM 'nobody'",
        "vm/move?vm=vm01, the parameter 'to' is missing",
        "vm/move?vm=vm01&to=hv1, cannot move",
        "vm/state?vm=vm01&to=running, vm01 is RUNNING",
        "vm/create?vm=vm01&host=hv1, a new VM",
        "vm/create?vm=x&host=hv1&with=wings, no fitting 'wings'",
        "cluster/role?vm=vm01, on a node of the cluster",
        "delay?ms=-1, expected: 0 to",
        "queue?calls=0&ms=27, expected: at least 1",
        "queue?calls=2&ms=-1, expected: 0 to",
        "queue?calls=2, the parameter 'ms' is missing",
        "pause-time?ms=-1, expected: from 0",
        "stop-time?ms=1&host=hv9, no emulated host",
        "vm, /vm/create"
    })
    void aBadRequestIsRefusedWithTheReason(String request, String why) throws Exception {
        HttpResponse<String> answer = send("POST", request);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(why);
    }

    @Test
    void aBackupByCheckpointKeepsTheVmFromMigratingUntilItsMergeHasEnded() throws Exception {
        post("vm/backup?vm=vm01&seconds=60");
        advance(63);
        assertThat(hv1.migration("MigrateVirtualSystemToHost", migrationParameters(VM, "hv2", "32768"))
                        .returnValue())
                .isEqualTo(32775);

        advance(2);
        var _ = migrate(VM);
        advance(10);

        assertThat(get("truth")).contains(VM + " restarts 0 hosts HV1>HV2");
        assertThat(get("touches")).isEqualTo("vm01 CALLER MigrateVirtualSystemToHost 2\n");
    }

    @Test
    void theTruthTellsOfACheckpointThatIsGone() throws Exception {
        post("vm/checkpoint?vm=vm01");
        assertThat(get("truth")).doesNotContain("LOST");

        Path folder = hosts.resolve("HV1", EmulatedHosts.spec(1).folder() + "\\Snapshots");
        Files.move(folder, folder.resolveSibling("elsewhere"));

        assertThat(get("truth")).contains("\nLOST VM " + VM + " (vm01): its checkpoint ");
    }

    @Test
    void changesAndTheirJobsAreAddedUpAndStatesAreDated() throws Exception {
        Instant begun = hosts.now();
        var _ = hv1.requestState(VM, 9);
        assertThat(hv2.enabledState(OTHER)).contains("2");
        advance(2);

        assertThat(get("effort")).startsWith("HV1 changes 1 job-ms 500\nHV2 changes 0 job-ms 0\n");
        assertThat(get("states")).startsWith("HV1 PAUSED " + begun.plusMillis(500) + " vm01\nHV2 RUNNING ");
    }

    @ParameterizedTest
    @CsvSource({"pause-time, 9, PAUSING, PAUSED", "stop-time, 3, STOPPING, OFF"})
    void aGuestExecutesUntilItsSlowPauseOrTurnOffEnds(
            String setting, int requested, EnabledState between, EnabledState end) throws Exception {
        post(setting + "?ms=5000&host=hv1");
        Instant begun = hosts.now();
        var unused = hv1.requestState(VM, requested);
        unused = hv2.requestState(OTHER, requested);

        advance(4);
        assertThat(get("states")).startsWith("HV1 " + between + " " + begun + " vm01\nHV2 " + end + " ");
        advance(4);
        assertThat(state()).isEqualTo(end);
        assertThat(hosts.truth().ticks(VM))
                .last()
                .satisfies(tick -> assertThat(tick.at()).isBetween(begun.plusSeconds(4), begun.plusSeconds(5)));
    }

    @Test
    void delayedCallsAreCountedAndWaitSideBySide() throws Exception {
        post("delay?ms=600000&host=hv1");
        ExecutorService callers = Executors.newCachedThreadPool();
        List<Future<Caller.Answer>> answers = IntStream.range(0, 20)
                .mapToObj(_ -> callers.submit(() -> hv1.requestState(VM, 3)))
                .toList();

        await().until(() -> get("calls").equals("HV1 20\nHV2 0\nHV3 0\n"));

        advance(2);
        assertThat(hv2.enabledState(OTHER)).contains("2");
        assertThat(state()).isEqualTo(EnabledState.RUNNING);
        assertThat(answers).noneMatch(Future::isDone);
        callers.shutdownNow();
    }

    @Test
    void aBackupBySavedStateRestoresTheVmItself() throws Exception {
        post("vm/backup?vm=vm01&saved-state=true&seconds=60");
        advance(60);
        assertThat(state()).isEqualTo(EnabledState.SAVED);

        advance(5);

        assertThat(state()).isEqualTo(EnabledState.RUNNING);
        assertThat(hosts.truth().restarts(VM)).isZero();
    }

    @Test
    void aVmWithoutStorageIsPausedForHalfAnHourAndThenTurnedOff() throws Exception {
        post("vm/stall?vm=vm01");
        advance(1000);
        post("vm/stall?vm=vm01&on=false");
        assertThat(state()).isEqualTo(EnabledState.RUNNING);

        post("vm/stall?vm=vm01");
        advance(1799);
        assertThat(state()).isEqualTo(EnabledState.PAUSED);
        advance(1);
        assertThat(state()).isEqualTo(EnabledState.OFF);
    }

    @Test
    void aWindowsClusterFailsARoleOverAfterFourMinutesAndBalancesEveryHalfHour() throws Exception {
        post("cluster?nodes=hv1,hv2,hv3", "cluster/role?vm=vm01&preferred=hv1,hv3", "file-server?seconds=3600");
        advance(2);

        post("power-off?host=hv1");
        advance(239);
        assertThat(get("roles")).contains("vm01 HV1");
        advance(2);
        assertThat(get("roles")).contains("vm01 HV3");
        post("power-on?host=hv1");
        assertThat(hosts.host("HV1").vm(VM)).isEmpty();
        advance(1800);

        assertThat(get("truth")).contains(VM + " restarts 1 hosts HV1>HV3>HV1");
        assertThat(get("touches")).isEqualTo("vm01 CLUSTER failover 1\nvm01 CLUSTER move 1\n");
    }

    @ParameterizedTest
    @CsvSource({"false, 32770", "true, 4096"})
    void aCallerThatMigratesARoleIsRecordedWhetherOrNotHypervLetsIt(boolean isLet, int code) throws Exception {
        post("cluster?nodes=hv1,hv2,hv3", "cluster/role?vm=vm01", "misbehave?name=roles-migrate&on=" + isLet);

        assertThat(hv1.migration("MigrateVirtualSystemToHost", migrationParameters(VM, "hv2", "32768"))
                        .returnValue())
                .isEqualTo(code);

        assertThat(get("touches")).startsWith("vm01 CALLER_OF_ROLE MigrateVirtualSystemToHost");
    }
}
