package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.cli.output.StatusView;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.backup.BackupFile;
import io.drover.proto.v1.GetConfigResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The records of roles that nobody has added. The tests write what an agent would. */
class RoleRecordsTest {
    private static final VmId R1 = new VmId("r1");

    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster = windows.cluster;

    private void pass(Duration time) {
        for (long left = time.toSeconds(); left > 0; left--) {
            cluster.skip(Duration.ofSeconds(1)).hear();
            cluster.round();
        }
    }

    private void leavesItsHost() {
        windows.delete("r1");
        cluster.store(cluster.vm("r1").takenAwayFrom(new NodeId("hv1"), false));
    }

    private void describeAsNoRole() {
        VmRecord vm = cluster.vm("r1");
        cluster.store(vm.withSpec(vm.spec().withTraits(VmTraits.UNKNOWN.withHost("HV1"))));
    }

    private List<io.drover.proto.v1.VmSpec> backup() {
        return BackupFile.of(windows.status(), GetConfigResponse.getDefaultInstance())
                .getVmsList();
    }

    @Test
    void eachRoleIsMonitoredWhereItIs() {
        windows.role("idle", "HV2", RoleState.OFFLINE);
        pass(Duration.ofSeconds(1));

        assertThat(cluster.vms().values())
                .allMatch(vm -> vm.spec().isDiscovered() && vm.spec().isWatched())
                .extracting(vm -> vm.id() + " " + vm.phase().node().orElseThrow() + " " + vm.desired())
                .containsExactly("idle hv2 OFF", "r1 hv1 RUNNING", "r2 hv2 RUNNING", "r3 hv3 RUNNING");
        assertThat(windows.status().getProblemsList()).isEmpty();

        windows.role("idle", "HV3", RoleState.OFFLINE);
        pass(Duration.ofSeconds(1));
        assertThat(cluster.vm("idle").phase().node()).contains(new NodeId("hv3"));
    }

    @Test
    void aThousandRolesAreRecordedInRoundsOfBoundedSize() {
        for (int i = 4; i <= 1000; i++) {
            windows.role("r" + i, "HV" + (1 + i % 3), RoleState.OFFLINE);
        }
        pass(Duration.ofSeconds(1));
        assertThat(cluster.vms()).hasSizeBetween(4, 100);

        pass(Duration.ofSeconds(20));
        assertThat(cluster.vms()).hasSize(1000);
    }

    @Test
    void aDeletedRoleIsForgottenAfterAMinuteEvenByAnotherCoordinator() {
        leavesItsHost();
        pass(RoleRecords.MISSED_FOR.minusSeconds(5));
        assertThat(cluster.vms()).containsKey(R1);

        cluster.newCoordinator();
        pass(Duration.ofSeconds(15));
        assertThat(cluster.vms()).doesNotContainKey(R1).hasSize(2);
    }

    @Test
    void aRoleThatIsOnItsWayKeepsItsSettings() {
        cluster.ask(Requests.set("r1", "priority", "high"));
        leavesItsHost();
        pass(Duration.ofSeconds(10));
        windows.role("r1", "HV2", RoleState.ONLINE);
        pass(RoleRecords.MISSED_FOR);

        assertThat(cluster.vm("r1").spec().priority()).isEqualTo(Priority.HIGH);
        assertThat(cluster.vm("r1").missingSince()).isEmpty();
    }

    @Test
    void aRoleThatMayBeOnANodeWithoutAnAgentIsKept() {
        windows.node("HV4", WindowsNodeState.UP);
        leavesItsHost();
        pass(RoleRecords.MISSED_FOR.multipliedBy(2));

        assertThat(cluster.vms()).containsKey(R1);
    }

    @Test
    void anUnclusteredVmIsForgottenOnceItsHostAndItsClusterAgree() {
        describeAsNoRole();
        pass(Duration.ofSeconds(2));
        assertThat(cluster.vms()).containsKey(R1);

        windows.uncluster("r1");
        pass(Duration.ofSeconds(2));
        assertThat(cluster.vms()).doesNotContainKey(R1);
    }

    @Test
    void aRoleThatIsMadeAgainWithANewGuidTakesThePlaceOfTheOldOne() {
        leavesItsHost();
        windows.role("r1", "HV1", RoleState.ONLINE);
        windows.identifyGuest("r1", "restored");
        pass(RoleRecords.MISSED_FOR.plusSeconds(5));

        assertThat(cluster.vm("r1").spec().hypervisorId()).isEqualTo("restored");
    }

    @Test
    void aRenamedVmGetsNoSecondRecord() {
        leavesItsHost();
        windows.role("renamed", "HV2", RoleState.ONLINE);
        windows.identifyGuest("renamed", cluster.vm("r1").spec().hypervisorId());
        pass(Duration.ofSeconds(2));

        assertThat(cluster.vms()).doesNotContainKey(new VmId("renamed"));
    }

    @Test
    void addingKeepsWhatWasSetAndRemovingResetsIt() {
        cluster.ask(Requests.set("r1", "priority", "high"));
        assertThat(backup()).singleElement().matches(vm -> vm.getName().equals("r1") && vm.getDiscovered());

        Request.AddVm add = Requests.add(VmSpec.ofRole(R1, 0).withIsDiscovered(false), DesiredState.RUNNING);
        assertThat(cluster.ask(add)).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.vm("r1").spec()).matches(vm -> !vm.isDiscovered() && vm.priority() == Priority.HIGH);
        assertThat(cluster.refused(add).why()).contains("has a VM of that name");

        assertThat(cluster.ask(Requests.remove("r1"))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.vm("r1").spec()).matches(vm -> vm.isDiscovered() && vm.priority() == Priority.MEDIUM);
        assertThat(backup()).isEmpty();
    }

    @Test
    void aVmIsNotManagedWhileTheRecordOrTheRequestCallsItARole() {
        cluster.ask(Requests.add(VmSpec.of(new VmId("r2"), 1L << 30), DesiredState.RUNNING));
        describeAsNoRole();
        cluster.ask(Requests.add(
                VmSpec.ofRole(R1, 0).withProtectionLevel(ProtectionLevel.PROTECTED), DesiredState.RUNNING));

        assertThat(List.of(cluster.vm("r1").spec(), cluster.vm("r2").spec()))
                .allMatch(vm -> vm.protectionLevel() == ProtectionLevel.PROTECTED && vm.isWatched() && vm.isUnleased());
    }

    @Test
    void aDeadHostIsToldWithoutVotersLeasesOrFencing() {
        cluster.host("hv3").powerOff();
        List<String> shown = new ArrayList<>();
        for (int second = 0; second < 30; second++) {
            pass(Duration.ofSeconds(1));
            shown.addAll(new StatusView(windows.status(), false).lines());
        }

        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.FENCED);
        assertThat(shown).anyMatch(line -> line.contains("hv3 is unresponsive"));
        assertThat(Stream.concat(shown.stream(), cluster.told().stream().filter(told -> told.startsWith("hv3"))))
                .noneMatch(Pattern.compile("(?i)voter|\\blease|fenc|quor").asPredicate());
    }

    @Test
    void theRolesOfADeadHostDoNotHoldUpItsEviction() {
        cluster.host("hv3").powerOff();
        cluster.ticks(30).ask(Requests.removeVoter("hv3", false));
        cluster.until(() -> !cluster.voters().members().contains(new NodeId("hv3")), Duration.ofMinutes(2));

        assertThat(cluster.ask(Requests.removeNode("hv3"))).isInstanceOf(Verdict.Accepted.class);
        pass(Duration.ofSeconds(2));
        assertThat(cluster.vms()).doesNotContainKey(new VmId("r3"));
    }
}
