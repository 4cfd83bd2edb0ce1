package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.CapacityResponses;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands print about a Windows failover cluster. */
class WindowsOutputTest {
    @TempDir
    private Path home;

    private Run.Result run(WindowsModel windows, String... arguments) throws IOException {
        try (FakeCluster agent = new FakeCluster().status(windows.status())) {
            agent.capacity = CapacityResponses.of(windows.cluster.view());
            return new Run(home).agents(agent.address()).drover(arguments);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "3, false", "3, true"})
    void aSoundClusterPassesEveryQuery(int hosts, boolean areMonitored) throws IOException {
        WindowsModel windows = new WindowsModel(hosts);
        if (areMonitored) {
            windows.monitorAll();
        }
        for (String command : List.of("status", "validate", "capacity")) {
            Run.Result result = run(windows, command);

            assertThat(result.exit()).as(result.out()).isZero();
            assertThat(result.out())
                    .contains("Windows fails over", hosts + " roles")
                    .doesNotContain("witness", "unclustered", "not highly available", "0 hosts may fail", "0 of ");
        }
    }

    @Test
    void aFailedRoleFailsTheValidation() throws IOException {
        WindowsModel windows = new WindowsModel(3);
        windows.role("r1", "HV1", RoleState.FAILED);
        windows.cluster.tick();

        Run.Result result = run(windows, "validate");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out()).contains("3 roles (1 failed, 2 online)", "could not keep r1 running on HV1");
    }

    @ParameterizedTest
    @CsvSource({
        "WITNESS_NOT_ONLINE, the witness of the Windows cluster WIN (x) is not online",
        "NO_WITNESS, has two nodes and no witness",
        "VIRTUAL_DISK_DEGRADED, the storage of WIN lacks redundancy on x",
        "POOL_DISK_LOST, reports pool disk x as failed or out of contact",
        "NETWORK_PARTITIONED, reports network x as partitioned",
        "GROUP_FAILED, reports group x as failed"
    })
    void aFaultOfTheWholeClusterFailsTheStatusAndTheValidation(PartState state, String text) throws IOException {
        WindowsModel windows = new WindowsModel(2);
        windows.signals(read -> read.with(state, "x"));

        for (String command : List.of("status", "validate")) {
            Run.Result result = run(windows, command);

            assertThat(result.exit()).as(result.out()).isEqualTo(1);
            assertThat(result.out()).contains(text);
        }
    }

    @Test
    void aRoleWithOneOwnerIsNamedByValidateAndCapacity() throws IOException {
        WindowsModel windows = new WindowsModel(3);
        windows.signals(read -> read.with(ObservedPart.of(PartState.ROLE_OWNERS, "r1 group", "HV1")));

        Run.Result validation = run(windows, "validate");

        assertThat(validation.exit()).isEqualTo(1);
        assertThat(validation.out()).containsPattern("hv1 +no +role r1 would stay: HV1 is its only possible owner");
        assertThat(run(windows, "capacity").out()).containsPattern("HV1 .* no +role r1 would stay down");
    }

    @Test
    void whatCannotBeReadIsNotChecked() throws IOException {
        WindowsModel windows = new WindowsModel(2);
        windows.signals(read -> read.unreadable(Signal.STORAGE, "access denied"));

        Run.Result validation = run(windows, "validate");

        assertThat(validation.exit()).isEqualTo(1);
        assertThat(validation.out())
                .containsPattern("hv1 +not checked +the storage of WIN could not be checked: access denied");
        assertThat(run(windows, "status").out()).containsPattern("note +the storage of WIN could not be checked");
    }

    @Test
    void theDetailsOfARoleAndOfItsHostNameWindows() throws IOException {
        WindowsModel windows = new WindowsModel(2);
        windows.monitorAll();

        assertThat(run(windows, "vm", "show", "r1").out()).containsPattern("failover +by Windows");
        assertThat(run(windows, "node", "show", "hv1").out())
                .containsPattern("windows +HV1 is up in WIN")
                .containsPattern("roles +r1");
    }
}
