package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.NodeId;
import io.drover.model.vm.DesiredState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.Watch;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The uptime of monitored roles, which Windows moves and fails over. */
class RoleAvailabilityTest {
    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster = windows.cluster;
    private final Map<Timestamp, Watch> watches = new HashMap<>();
    private final Watcher watcher = new Watcher();

    @BeforeEach
    void monitor() {
        windows.monitorAll();
        pass(10);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.tick();
            watcher.poll(cluster.view(), cluster.now()).ifPresent(watch -> watches.put(watch.getSince(), watch));
        }
    }

    private VmAvailability ofTheRole() {
        return new Uptimes(watches.values(), Set.of("r2"), Instant.EPOCH, cluster.now(), ZoneOffset.UTC).of("r2", 10);
    }

    private void assertOneOutage(String cause, int least, int most) {
        assertThat(ofTheRole().getOutagesList()).singleElement().satisfies(outage -> {
            assertThat(outage.getCause()).isEqualTo(cause);
            assertThat(outage.getHost()).isEqualTo("hv2");
            assertThat(outage.getOngoing()).isFalse();
            assertThat((int) outage.getLength().getSeconds()).isBetween(least, most);
        });
        assertThat(ofTheRole().getAll().getUnknown().getSeconds()).isZero();
    }

    @Test
    void aLiveMigrationIsNoOutage() {
        cluster.host("hv2").forget("r2");
        cluster.put(cluster.vm("r2").takenAwayFrom(new NodeId("hv2"), false));
        pass(2);
        windows.role("r2", "HV3", RoleState.ONLINE);
        pass(30);

        assertThat(ofTheRole().getOutagesList()).isEmpty();
        assertThat(ofTheRole().getAll().getUnknown().getSeconds()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 0", "12, 240"})
    void aFailoverIsAnOutageThatItsHostHasCaused(int missedAfter, int restartedAfter) {
        cluster.host("hv2").powerOff();
        pass(missedAfter);
        windows.node("HV2", WindowsNodeState.DOWN);
        pass(restartedAfter);
        windows.role("r2", "HV3", RoleState.ONLINE);
        pass(60);

        assertOneOutage("host_lost", Math.max(1, missedAfter + restartedAfter), missedAfter + restartedAfter + 3);
    }

    @Test
    void aStoppedClusterServiceCausesAnOutageThatIsNotPlanned() {
        windows.role("r2", "HV2", RoleState.PENDING);
        cluster.put(cluster.vm("r2").withDesired(DesiredState.OFF).stopped(new NodeId("hv2")));
        pass(1);
        windows.node("HV2", WindowsNodeState.DOWN);
        pass(20);
        windows.role("r2", "HV3", RoleState.ONLINE);
        pass(30);

        assertOneOutage("host_lost", 21, 24);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, crashed", "OFFLINE, stopped"})
    void windowsSaysWhetherAStopWasPlanned(RoleState state, String cause) {
        windows.role("r2", "HV2", state);
        cluster.put(cluster.vm("r2").withDesired(DesiredState.OFF).stopped(new NodeId("hv2")));
        pass(60);
        windows.role("r2", "HV2", RoleState.ONLINE);
        pass(10);

        assertOneOutage(cause, 60, 62);
    }
}
