package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.management.FileServers;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.NextFailures;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that people make to a clustered VM in Hyper-V, and their effect on a failover. */
@Tag("integration")
class PeoplesChangesTest {
    private static final String PLACE = EmulatedHosts.SHARE + "\\R&D";
    private static final String COPY = "0D0C0B0A-0C5C-4C8B-9C3D-0123456789AB";
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final VmSpec KNOWN = spec().knownAs(GUID, PLACE + "\\Virtual Machines\\" + GUID + ".vmcx");
    private static final CimReference SYSTEM = CimReference.of(
            CimNamespace.VIRTUALIZATION.cimClass("Msvm_ComputerSystem"),
            Map.of("CreationClassName", "Msvm_ComputerSystem", "Name", GUID));

    @TempDir
    Path folder;

    private TwoHosts site;

    @BeforeEach
    void start() throws IOException {
        site = TwoHosts.fast(folder);
        site.runningVmIn(PLACE);
        site.one.learn(KNOWN);
        site.two.learn(KNOWN);
    }

    @AfterEach
    void end() {
        site.close();
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    private static CimInvocation.Builder call(String service, String method) {
        return CimInvocation.of(CimNamespace.VIRTUALIZATION.cimClass(service).singleton(), method);
    }

    private static CimInvocation.Builder manage(String method) {
        return call("Msvm_VirtualSystemManagementService", method);
    }

    private void byHand(CimInvocation.Builder call) {
        try (CimSession session = site.session("HV1")) {
            assertThat(session.invoke(call.build(), CALL).returnValue()).isZero();
        }
    }

    private void set(String property, String value) {
        byHand(manage("ModifySystemSettings")
                .instance(
                        "SystemSettings",
                        InstanceText.of("Msvm_VirtualSystemSettingData")
                                .string("InstanceID", "Microsoft:" + GUID)
                                .string(property, value)
                                .build()));
    }

    private void insert(int drive, String image) {
        String parent = "\\\\HV1\\root\\virtualization\\v2:Msvm_ResourceAllocationSettingData.InstanceID=\"Microsoft:"
                + GUID + "\\\\" + drive + "\"";
        byHand(manage("AddResourceSettings")
                .reference("AffectedConfiguration", SYSTEM)
                .instances(
                        "ResourceSettings",
                        List.of(InstanceText.of("Msvm_StorageAllocationSettingData")
                                .uint16("ResourceType", 31)
                                .string("Parent", parent)
                                .string("ResourceSubType", "Microsoft:Hyper-V:Virtual CD/DVD Disk")
                                .strings("HostResource", List.of(image))
                                .build())));
    }

    private List<String> onSurvivor(String type, String property) {
        return on("HV2", type, property);
    }

    private List<String> imagesOnFirstHost() {
        return on("HV1", "Msvm_StorageAllocationSettingData", "HostResource").stream()
                .filter(file -> file.endsWith(".iso"))
                .toList();
    }

    private List<String> on(String host, String type, String property) {
        try (CimSession session = site.session(host)) {
            return session.enumerate(CimQuery.all(CimNamespace.VIRTUALIZATION.cimClass(type)), CALL).stream()
                    .flatMap(each -> each.texts(property).stream())
                    .toList();
        }
    }

    private void failOver() {
        site.hosts.powerOff("HV1");
        site.two.start(KNOWN);
        assertThat(state(site.two)).contains(GuestState.RUNNING);
    }

    private void connectTo(String name) {
        String id = on("HV1", Connections.CONNECTION, "InstanceID").stream()
                .filter(each -> each.contains(GUID))
                .findFirst()
                .orElseThrow();
        byHand(manage("ModifyResourceSettings")
                .instances(
                        "ResourceSettings",
                        List.of(InstanceText.of(Connections.CONNECTION)
                                .string("InstanceID", id)
                                .string("LastKnownSwitchName", name)
                                .build())));
    }

    private void takeCheckpoint() {
        byHand(call("Msvm_VirtualSystemSnapshotService", "CreateSnapshot")
                .reference("AffectedSystem", SYSTEM)
                .number("SnapshotType", 2));
    }

    @Test
    void aConnectionThatNamesNoSwitchDoesNotBlockTheFailover() {
        connectTo("");

        failOver();
    }

    @Test
    void aCheckpointWithAMissingSwitchAndImageIsImportedWithoutThem() {
        insert(0, PLACE + "\\deleted.iso");
        connectTo("Retired");
        takeCheckpoint();
        connectTo(EmulatedHosts.SWITCH);

        failOver();

        assertThat(onSurvivor("Msvm_VirtualSystemSettingData", "VirtualSystemType"))
                .containsOnlyOnce("Microsoft:Hyper-V:Snapshot:Realized");
        assertThat(onSurvivor("Msvm_StorageAllocationSettingData", "HostResource"))
                .noneMatch(file -> file.endsWith(".iso"));
        assertThat(site.hosts.losses()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0x80070005, false", "0x80070570, true", "0x800700AA, false"})
    void anImageThatOnlyTheLastErrorNamesIsEjected(long code, boolean isJoined) throws IOException {
        String image = PLACE + "\\setup.iso";
        Files.writeString(site.hosts.resolve("HV1", image), "");
        insert(0, image);
        site.hosts.misbehave("HV2", Misbehaviour.ERRORS_JOINED, isJoined);
        site.hosts
                .host("HV2")
                .nextFailures()
                .fail(
                        NextFailures.Work.START,
                        "",
                        code,
                        "A controller stays off. ".repeat(40) + "\nCannot open " + image);

        failOver();

        assertThat(onSurvivor("Msvm_StorageAllocationSettingData", "HostResource"))
                .doesNotContain(image);
    }

    @Test
    void renamedVmKeepsItsNameInTheCluster() {
        set("ElementName", "Tom & Jerry <old>");
        assertThat(state(site.one)).contains(GuestState.RUNNING);

        failOver();

        assertThat(onSurvivor("Msvm_ComputerSystem", "ElementName")).contains("Tom & Jerry <old>");
    }

    @ParameterizedTest
    @ValueSource(strings = {".NET Build", "Dev/Test", "Is it? ", "\ud83d\ude80 launch"})
    void vmWhoseNameNoFileCouldHaveFailsOver(String name) {
        new OtherHands(site.hosts.host("HV1"), site.hosts.host("HV1").vm(GUID).orElseThrow()).rename(name);
        VmSpec known =
                Emulated.spec(VmId.of(name), TwoHosts.MEMORY_MIB << 20, GUID).knownAs(GUID, KNOWN.definition());
        site.hosts.powerOff("HV1");

        try (Hypervisor survivor = site.over(site.session("HV2"), "HV2")) {
            survivor.start(known);
        }

        Vm vm = site.hosts.host("HV2").vm(GUID).orElseThrow();
        assertThat(vm.state()).isEqualTo(EnabledState.RUNNING);
        assertThat(vm.name()).isEqualTo(name);
    }

    @Test
    void importedCopyWithTheSameNameIsNotStartedInItsPlace() {
        Vm copy = site.hosts
                .host("HV2")
                .create(new VmTemplate(
                        COPY, VM.value(), 64, 1, EmulatedHosts.SHARE + "\\export", EmulatedHosts.SWITCH, true));
        site.hosts.powerOff("HV1");

        site.two.start(KNOWN);

        assertThat(copy.state()).isEqualTo(EnabledState.OFF);
        assertThat(site.hosts.host("HV2").vm(GUID).orElseThrow().state()).isEqualTo(EnabledState.RUNNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {PLACE, EmulatedHosts.SHARE + "\\checkpoints"})
    void checkpointsSurviveAFailover(String checkpoints) {
        set("SnapshotDataRoot", checkpoints);
        byHand(call("Msvm_VirtualSystemSnapshotService", "CreateSnapshot").reference("AffectedSystem", SYSTEM));
        assertThat(site.one.guests()).extracting(GuestStatus::definition).containsExactly(KNOWN.definition());

        failOver();

        assertThat(onSurvivor("Msvm_VirtualSystemSettingData", "VirtualSystemType"))
                .contains("Microsoft:Hyper-V:Snapshot:Realized");
        assertThat(onSurvivor("Msvm_VirtualSystemSettingData", "SnapshotDataRoot"))
                .containsOnly(checkpoints);
    }

    @Test
    void imageOnTheDeadHostIsEjectedAndOneOnTheShareIsNot() throws IOException {
        Files.writeString(site.hosts.resolve("HV1", PLACE + "\\tools.iso"), "");
        insert(0, PLACE + "\\tools.iso");
        insert(1, "D:\\setup.iso");

        failOver();

        assertThat(onSurvivor("Msvm_StorageAllocationSettingData", "HostResource"))
                .filteredOn(file -> file.endsWith(".iso"))
                .containsExactly(PLACE + "\\tools.iso");
    }

    @Test
    void deletedImagesOnTheShareDoNotPreventAFailover() {
        insert(0, PLACE + "\\one.iso");
        insert(1, PLACE + "\\two.iso");

        failOver();

        assertThat(onSurvivor("Msvm_StorageAllocationSettingData", "HostResource"))
                .noneMatch(file -> file.endsWith(".iso"));
    }

    @Test
    void plainStartEjectsOnlyTheDeletedImage() throws IOException {
        Files.writeString(site.hosts.resolve("HV1", PLACE + "\\tools.iso"), "");
        insert(0, PLACE + "\\tools.iso");
        insert(1, PLACE + "\\deleted.iso");
        site.one.stop(VM, Duration.ZERO);

        site.one.start(KNOWN);

        assertThat(state(site.one)).contains(GuestState.RUNNING);
        assertThat(imagesOnFirstHost()).containsExactly(PLACE + "\\tools.iso");
    }

    @Test
    void imageThatWasAwayDuringAFailoverIsReportedAndInsertedAgain() throws IOException {
        List<Reason> events = new CopyOnWriteArrayList<>();
        insert(0, PLACE + "\\tools.iso");
        site.hosts.powerOff("HV1");
        try (HypervHypervisor survivor = new HypervHypervisor(
                site.session("HV2"),
                List.of(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                new FileServers(Map.of()),
                FailoverParts.of(new Mounts(site.hosts.mounts("HV2")), Optional.empty()))) {
            survivor.onChange(events::add);
            survivor.start(KNOWN);
            Files.writeString(site.hosts.resolve("HV2", PLACE + "\\tools.iso"), "");

            await().atMost(CALL).until(() -> !survivor.guests().isEmpty() && events.size() == 2);
        }

        assertThat(events).extracting(Reason::severity).containsExactly(Severity.WARNING, Severity.INFO);
        assertThat(onSurvivor("Msvm_StorageAllocationSettingData", "HostResource"))
                .contains(PLACE + "\\tools.iso");
    }

    @Test
    void restoreEjectsADeletedImage() {
        insert(0, PLACE + "\\deleted.iso");
        site.one.control(VM, GuestControl.SAVE);

        site.one.control(VM, GuestControl.RESTORE);

        assertThat(state(site.one)).contains(GuestState.RUNNING);
        assertThat(imagesOnFirstHost()).isEmpty();
    }

    @Test
    void imageStaysWhileADiskIsMissingToo() throws IOException {
        site.one.stop(VM, Duration.ZERO);
        Files.delete(site.hosts.resolve(
                "HV1",
                on("HV1", "Msvm_StorageAllocationSettingData", "HostResource").get(0)));
        insert(0, PLACE + "\\deleted.iso");

        assertThatExceptionOfType(HypervisorException.class).isThrownBy(() -> site.one.start(KNOWN));

        assertThat(imagesOnFirstHost()).hasSize(1);
    }

    @Test
    void stateFromAnotherProcessorIsKeptUntilItIsDiscarded() {
        site.one.stop(VM, Duration.ZERO);
        site.hosts.host("HV1").startNow(site.hosts.host("HV1").vm(GUID).orElseThrow(), 1L << 60);
        site.one.control(VM, GuestControl.SAVE);

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.one.control(VM, GuestControl.RESTORE))
                .extracting(HypervisorException::kind)
                .isEqualTo(HypervisorException.Kind.SAVED_STATE_UNUSABLE);
        assertThat(state(site.one)).contains(GuestState.SAVED);

        site.one.control(VM, GuestControl.DISCARD_SAVED_STATE);
        site.one.start(KNOWN);
        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.one.control(VM, GuestControl.DISCARD_SAVED_STATE));
        assertThat(state(site.one)).contains(GuestState.RUNNING);
    }

    @Test
    void vmWhoseDiskAnotherVmOfTheHostUsesDoesNotStart() {
        site.one.stop(VM, Duration.ZERO);
        site.hosts
                .host("HV1")
                .startNow(site.hosts
                        .host("HV1")
                        .create(new VmTemplate(COPY, VM.value(), 64, 1, PLACE, EmulatedHosts.SWITCH, true)));

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.one.start(KNOWN))
                .withMessageContaining("is used by another process")
                .satisfies(refusal -> assertThat(refusal.kind()).isEqualTo(HypervisorException.Kind.STORAGE_LOCKED));
    }
}
