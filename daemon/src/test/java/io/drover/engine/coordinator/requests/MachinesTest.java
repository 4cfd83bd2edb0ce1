package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.agent.Descriptions;
import io.drover.engine.agent.Duty;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.report.HostAbilities;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestHardware;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the machine of a QEMU guest gets on record, and stays true. */
class MachinesTest {
    private static final ClusterSettings CURRENT = UsualSettings.NEWEST;
    private static final DiskSpec DISK = new DiskSpec("/vms/db.img", "raw");
    private static final String ADDRESS = "52:54:00:00:00:01";

    private final ClusterModel cluster = ClusterModel.of(3).settings(CURRENT);

    private void runQemu() {
        List.of("hv1", "hv2", "hv3")
                .forEach(host -> cluster.host(host).networks("br0").runsQemu());
        cluster.hear();
    }

    private static VmSpecBuilder vm(String name) {
        return VmSpecBuilder.builder(Specs.of(name, 1)).disks(List.of(DISK));
    }

    private static Request add(VmSpecBuilder vm) {
        return Requests.add(vm.build(), DesiredState.OFF);
    }

    private VmSpec added(VmSpecBuilder vm) {
        cluster.ask(add(vm));
        return cluster.vm(vm.id().value()).spec();
    }

    @Test
    void eachCardGetsAnAddressAndKeepsOneThatIsGiven() {
        runQemu();
        MachineSpec given = MachineSpec.DEFAULT.withMacAddresses(List.of(ADDRESS));

        MachineSpec first = added(vm("a").networks(List.of("br0", "br0")).machine(given))
                .machine()
                .orElseThrow();
        MachineSpec second = added(vm("b").networks(List.of("br0"))).machine().orElseThrow();

        assertThat(first.macAddresses()).hasSize(2).startsWith(ADDRESS);
        assertThat(second.macAddresses()).hasSize(1).doesNotContainAnyElementsOf(first.macAddresses());
        assertThat(cluster.refused(add(vm("c").networks(List.of("br0")).machine(given)))
                        .why())
                .isEqualTo("VM 'a' has the MAC address " + ADDRESS + " already");
    }

    @Test
    void vmFromAnEarlierBackupOrProgramKeepsTheBasicMachine() {
        runQemu();
        assertThat(added(vm("old"))).isEqualTo(vm("old").build());
    }

    @Test
    void uefiVariablesLieBesideTheFirstDiskAndAreAddedOnce() {
        runQemu();
        VmSpec spec = added(vm("a").machine(MachineSpec.of("", "", "uefi", "", List.of())));

        assertThat(spec.disks()).containsExactly(DISK, new DiskSpec("/vms/db.img.efivars", "efivars"));
        assertThat(added(VmSpecBuilder.builder(spec).id(new VmId("restored"))).disks())
                .isEqualTo(spec.disks());
    }

    @Test
    void otherHypervisorsGetNoMachine() {
        cluster.hear();
        assertThat(added(vm("a").networks(List.of("lan")).machine(MachineSpec.DEFAULT))
                        .machine())
                .isEmpty();
        assertThat(cluster.refused(add(vm("b").machine(MachineSpec.of("", "EPYC", "", "", List.of()))))
                        .why())
                .startsWith("no node runs QEMU");
    }

    private static Optional<VmSpec> followed(VmSpec recorded, GuestHardware devices) {
        return followed(VmRecord.added(recorded, DesiredState.RUNNING), devices);
    }

    private static Optional<VmSpec> followed(VmRecord record, GuestHardware devices) {
        GuestStatus guest = new GuestStatus(
                        record.id(), GuestState.RUNNING, record.spec().memory(), false, "")
                .withDevices(Optional.of(devices));
        return Descriptions.duty(record, guest, Optional.empty(), HostAbilities.UNKNOWN)
                .map(duty -> ((Duty.Store) duty).next().spec());
    }

    @Test
    void vmThatIsAddedAgainWhileItRunsGetsItsMachineBack() {
        VmSpec running = vm("a").networks(List.of("br0"))
                .machine(MachineSpec.DEFAULT.withMacAddresses(List.of(ADDRESS)))
                .build();
        GuestHardware devices = new GuestHardware(running.machine(), running.networks(), running.disks(), Map.of());

        assertThat(followed(vm("a").machine(MachineSpec.DEFAULT).build(), devices))
                .contains(running);
        assertThat(followed(running, devices)).isEmpty();
    }

    @Test
    void recordLearnsSizesAndMovesButNeverGoesBackToAnOldPath() {
        DiskSpec moved = DISK.at("/new/db.img").withSize(1024);
        VmSpec after = vm("a").disks(List.of(moved)).build();
        GuestHardware switched =
                new GuestHardware(Optional.empty(), List.of(), List.of(moved), Map.of(DISK.path(), moved.path()));
        GuestHardware stale = new GuestHardware(Optional.empty(), List.of(), List.of(DISK), Map.of());

        assertThat(followed(vm("a").build(), switched)).contains(after);
        MigrationResult result = new StorageMove(new OperationId("1-1"), 1, StoragePlan.NONE)
                .result(new NodeId("hv1"), MigrationResult.Outcome.SUCCEEDED, "", "", Duration.ZERO);
        assertThat(followed(VmRecord.added(after, DesiredState.RUNNING).withLastMigration(result), stale))
                .isEmpty();
    }

    @Test
    void restoredRecordFollowsTheFilesThatTheGuestHasOpen() {
        DiskSpec samePathElsewhere = new DiskSpec(DISK.path(), DISK.format(), 0, "7-1.1");
        for (List<DiskSpec> open : List.of(
                List.of(DISK.at("/new/db.img")), List.of(samePathElsewhere), List.of(DISK, DISK.at("/log.img")))) {
            GuestHardware devices = new GuestHardware(Optional.empty(), List.of(), open, Map.of());

            assertThat(followed(vm("a").build(), devices))
                    .contains(vm("a").disks(open).build());
        }
    }
}
