package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.engine.history.GuestLog;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.history.LostGuest;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.proto.v1.VmAvailability;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The uptime of monitored roles, which Windows moves and fails over. */
class RoleUptimeTest {
    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster = windows.cluster;
    private final RecordedCluster watched = new RecordedCluster(cluster);

    @BeforeEach
    void monitor() {
        windows.monitorAll();
        watched.pass(10);
    }

    private VmAvailability ofTheRole() {
        return watched.uptimes().of("r2", 10);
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
        watched.pass(2);
        windows.role("r2", "HV3", RoleState.ONLINE);
        watched.pass(30);

        assertThat(ofTheRole().getOutagesList()).isEmpty();
        assertThat(ofTheRole().getAll().getUnknown().getSeconds()).isZero();
    }

    @Test
    void theTimeOnANodeWithoutAnAgentIsUnknown() {
        windows.node("HV4", WindowsNodeState.UP);
        cluster.host("hv2").forget("r2");
        cluster.put(cluster.vm("r2").takenAwayFrom(new NodeId("hv2"), false));
        watched.pass(8);
        windows.role("r2", "HV4", RoleState.ONLINE);
        watched.pass(60);

        assertThat(ofTheRole().getOutagesList()).isEmpty();
        assertThat(ofTheRole().getAll().getUnknown().getSeconds()).isGreaterThan(60);
    }

    @Test
    void aFailoverToANodeWithoutAnAgentEndsWhenWindowsHasTheRoleOnline() {
        windows.node("HV4", WindowsNodeState.UP);
        cluster.host("hv2").powerOff();
        windows.node("HV2", WindowsNodeState.DOWN);
        watched.pass(20);
        windows.role("r2", "HV4", RoleState.ONLINE);
        watched.pass(120);

        assertThat(ofTheRole().getOutagesList())
                .singleElement()
                .satisfies(outage -> assertThat(outage.getLength().getSeconds()).isBetween(20L, 25L));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 0", "12, 240"})
    void aFailoverIsAnOutageThatItsHostHasCaused(int missedAfter, int restartedAfter) {
        cluster.host("hv2").powerOff();
        watched.pass(missedAfter);
        windows.node("HV2", WindowsNodeState.DOWN);
        watched.pass(restartedAfter);
        windows.role("r2", "HV3", RoleState.ONLINE);
        watched.pass(60);

        assertOneOutage("host_lost", Math.max(1, missedAfter + restartedAfter), missedAfter + restartedAfter + 3);
    }

    /** Without a coordinator, no record gives the role to the survivor, which may know it by another name. */
    @Test
    void aFailoverWithoutACoordinatorEndsWhenTheSurvivorRunsTheRole() {
        cluster.put(cluster.vm("r2").withSpec(cluster.vm("r2").spec().knownAs("5a17", "")));
        GuestStatus role = new GuestStatus(new VmId("renamed"), GuestState.RUNNING, 0, false, "")
                .withHypervisorId(cluster.vm("r2").spec().hypervisorId().toUpperCase(Locale.ROOT));
        GuestStatus namesake = role.withVm(new VmId("r2")).withHypervisorId("another");
        GuestLog survivor = new GuestLog(GuestLog.Stored.NOTHING, "");
        GuestLog lost = new GuestLog(GuestLog.Stored.NOTHING, "first boot");
        for (int second = 0; second < 80; second++) {
            if (second < 2) {
                lost.add(
                        new GuestPoll(cluster.now(), Map.of(namesake.vm(), role), Set.of(namesake.vm()), Set.of()),
                        Optional.empty());
            }
            Map<VmId, GuestStatus> guests = second < 16 ? Map.of(namesake.vm(), namesake) : Map.of(role.vm(), role);
            survivor.add(new GuestPoll(cluster.now(), guests, Set.of(), Set.of()), Optional.empty());
            if (second == 14) {
                survivor.add(new LostGuest("r2", "hv2", cluster.now(), Optional.empty()));
            }
            cluster.skip(Duration.ofSeconds(1));
        }
        windows.role("r2", "HV3", RoleState.ONLINE);
        cluster.newCoordinator();
        for (int tick = 0; tick < 20; tick++) {
            watched.pass(1);
            survivor.add(new GuestPoll(cluster.now(), Map.of(role.vm(), role), Set.of(), Set.of()), Optional.empty());
        }
        GuestLog returned = new GuestLog(lost.stored(), "second boot");
        returned.add(new GuestPoll(cluster.now(), Map.of(), Set.of(), Set.of()), Optional.empty());
        watched.fetch("hv2", returned);
        watched.fetch("hv3", survivor);
        watched.pass(1);

        assertOneOutage("host_lost", 15, 17);
    }

    @Test
    void aStoppedClusterServiceCausesAnOutageThatIsNotPlanned() {
        windows.role("r2", "HV2", RoleState.PENDING);
        cluster.put(cluster.vm("r2").withDesired(DesiredState.OFF).stopped(new NodeId("hv2")));
        watched.pass(1);
        windows.node("HV2", WindowsNodeState.DOWN);
        watched.pass(20);
        windows.role("r2", "HV3", RoleState.ONLINE);
        watched.pass(30);

        assertOneOutage("host_lost", 21, 24);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, crashed", "OFFLINE, stopped"})
    void windowsSaysWhetherAStopWasPlanned(RoleState state, String cause) {
        windows.role("r2", "HV2", state);
        cluster.put(cluster.vm("r2").withDesired(DesiredState.OFF).stopped(new NodeId("hv2")));
        watched.pass(60);
        windows.role("r2", "HV2", RoleState.ONLINE);
        watched.pass(10);

        assertOneOutage(cause, 60, 62);
    }
}
