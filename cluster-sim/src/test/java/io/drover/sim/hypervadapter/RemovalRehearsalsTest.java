package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.sim.hyperv.host.Equipment;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host finds out by itself whether it may remove a stale registration with checkpoints. */
@Tag("integration")
@Tag("extended")
class RemovalRehearsalsTest {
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
    void aUsualHostPassesAndKeepsThatUntilItsBuildChanges() throws IOException {
        assertThat(stage.testRemoval(RemovalUrgency.ROUTINE)).last().asString().endsWith("has passed");

        assertThat(stage.changes()).isEmpty();
        assertThat(stage.hosts.losses()).isEmpty();
        assertThat(knownAfterRestart()).containsExactly(TestedAbility.PASSED_WITH_CHECKPOINTS, TestedAbility.UNTESTED);
        assertThat(stage.agents.get("HV1").results())
                .as("it is no test failover")
                .isEmpty();

        stage.hosts.host("HV1").equipment().install(Equipment.Release.SERVER_2025);

        assertThat(knownAfterRestart()).containsOnly(TestedAbility.UNTESTED);
    }

    @Test
    void aHostThatMergesFailsAndIsNotTestedAgain() throws IOException {
        stage.misbehave(Misbehaviour.CRITICAL_REMOVAL_MERGES, true);

        assertThat(stage.testRemoval(RemovalUrgency.ROUTINE)).last().asString().contains("has changed the VM's disks");

        assertThat(stage.changes()).isEmpty();
        assertThat(knownAfterRestart()).containsOnly(TestedAbility.UNTESTED);
        assertThat(stage.testRemoval(RemovalUrgency.VM_DOWN)).isEmpty();
    }

    @Test
    void vmmsIsRestartedBesideAGuestOnlyForAVmThatIsDown() {
        stage.hosts
                .host("HV1")
                .startNow(stage.hosts.host("HV1").vm(TwoHosts.GUID).orElseThrow());

        assertThat(stage.testRemoval(RemovalUrgency.HOST_NEEDED)).isEmpty();
        assertThat(stage.testRemoval(RemovalUrgency.VM_DOWN)).last().asString().endsWith("has passed");
    }

    private List<TestedAbility> knownAfterRestart() {
        TestFailoverStage.HOSTS.forEach(stage::startAgent);
        stage.agents.values().forEach(HostTestFailovers::tend);
        return stage.known();
    }
}
