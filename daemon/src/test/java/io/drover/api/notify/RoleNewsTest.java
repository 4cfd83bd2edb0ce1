package io.drover.api.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.vm.Vitals;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsNodeState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover of roles by Windows is one message. */
class RoleNewsTest {
    private final WindowsModel windows = new WindowsModel(3);
    private final ToldMessages told = new ToldMessages();
    private final List<String> messages = told.texts;

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i += 2) {
            Instant now = windows.cluster.ticks(2).now();
            told.see(windows.status(), now);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 0", "true, 0, 0", "false, 20, 240", "true, 20, 240", "true, 60, 10"})
    void aDeadHostIsToldOnceWindowsHasRestartedItsRoles(boolean areMonitored, int missedAfter, int restartedAfter) {
        if (areMonitored) {
            windows.monitorAll();
        }
        windows.cluster.host("hv2").powerOff();
        pass(missedAfter);
        windows.node("HV2", WindowsNodeState.UNKNOWN);
        pass(restartedAfter);
        windows.role("r2", "HV3", RoleState.ONLINE);
        pass(30);
        assertThat(messages)
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv2 is down: Windows restarted 1 role\n  now running on hv3: r2\n")
                .doesNotContain("0 VMs", "high availability", "highly available");

        pass(700);
        assertThat(messages).hasSize(1);
    }

    @Test
    void aRoleThatWindowsDoesNotRestartIsToldAfterFiveMinutes() {
        windows.cluster.host("hv2").powerOff();
        windows.node("HV2", WindowsNodeState.DOWN);
        pass(320);

        assertThat(messages)
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv2 is down: 1 role still down\n  still down: r2\n");
    }

    @Test
    void aLostVolumeIsToldWithTheRolesThatNoticedItFirst() {
        windows.monitorAll();
        windows.cluster.host("hv1").vitals("r1", Vitals.STALLED);
        pass(4);
        windows.volume(VolumeState.NO_ACCESS);
        pass(30);

        assertThat(messages)
                .singleElement()
                .asString()
                .startsWith("CRITICAL: The volume csv1 of WIN")
                .contains("VM r1 is stalled");
    }

    @Test
    void aNodeThatWindowsIsolatesIsToldWithItsFailover() {
        windows.node("HV2", WindowsNodeState.UNKNOWN);
        pass(240);
        windows.role("r2", "HV1", RoleState.ONLINE);
        pass(400);

        assertThat(messages).singleElement().asString().startsWith("""
            CRITICAL: hv2 is out of its Windows cluster: Windows restarted 1 role
              now running on hv1: r2
            """).contains("Start-ClusterNode");
    }
}
