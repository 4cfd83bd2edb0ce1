package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.MEMORY_MIB;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static io.drover.sim.hypervadapter.TwoHosts.to;
import static io.drover.sim.hypervadapter.TwoHosts.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.Reception;
import io.drover.hypervisor.SendRecord;
import io.drover.model.Finding;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.StoragePlan;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What two hosts have against a move that nobody begins. After each test nothing of it is left on either. */
@Tag("integration")
@Execution(ExecutionMode.CONCURRENT)
class MoveCheckTest extends MoveCheckFixture {
    private static final String LOCAL = "C:\\vms\\web";

    private void switchOff(String host) {
        invoke(host, InstanceText.of(SERVICE + "SettingData").bool("EnableVirtualSystemMigration", false));
    }

    /** Another VM takes what HV2 has, but for some MiB. */
    private void leaveFree(long mib) {
        long free = site.two.load().memoryFree() >> 20;
        site.hosts
                .host("HV2")
                .startNow(site.hosts
                        .host("HV2")
                        .create(new io.drover.sim.hyperv.host.VmTemplate(
                                "C0000000-0000-4000-8000-000000000001",
                                "large",
                                free - mib,
                                1,
                                EmulatedHosts.SHARE + "\\large",
                                EmulatedHosts.SWITCH,
                                true)));
    }

    @Test
    void aVmThatFitsMeetsNoObjectionAndMovesAfterwards() throws Exception {
        site.runningVmIn(SHARED);
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        assertThat(reception.objections()).isEmpty();
        assertThat(reception.processors()).startsWith("hyperv-vectors:");
        assertThat(check(reception, StoragePlan.NONE)).isEmpty();
        assertThat(state(site.one)).contains(GuestState.RUNNING);

        LiveMigration.Incoming incoming = site.two.migration().receive(spec());
        assertThat(incoming.endpoint()).as("as it was foretold").isEqualTo(reception.endpoint());
        SendRecord told = new SendRecord();
        site.one.migration().send(VM, incoming.endpoint(), with(StoragePlan.NONE), told);
        assertThat(told.await().kind()).isEqualTo("departed");
    }

    @Test
    void localFilesObjectUnlessTheyMoveToo() {
        site.runningVmIn(LOCAL);
        assertThat(problems(check(StoragePlan.NONE))).contains("STORAGE");
        assertThat(check(to("D:\\vms\\web"))).isEmpty();
        assertThat(site.has("HV2", "D:\\vms\\web\\web.vhdx")).isFalse();
    }

    @Test
    void filesThatMoveAloneAreCheckedWithoutATarget() {
        site.runningVmIn(SHARED);
        StoragePlan plan = to("\\\\fs\\fast\\web");
        assertThat(site.one.migration().check(spec(), Optional.empty(), plan, Counterpart.NONE, LIMIT))
                .isEmpty();
        assertThat(site.has("HV1", "\\\\fs\\fast\\web\\web.vhdx")).isFalse();
    }

    @Test
    void aSwitchThatTheTargetDoesNotHaveIsNamed() {
        running(SHARED, "Lab");
        List<Finding<String>> objections = check(StoragePlan.NONE);
        assertThat(problems(objections)).containsExactly("INCOMPATIBLE_SWITCH");
        assertThat(objections.get(0).text()).contains("'Lab'");
        assertThat(objections.get(0).effect()).isEqualTo(Finding.Effect.DEFEATS);
    }

    @Test
    void allObjectionsAreTold() {
        running(SHARED, "Lab");
        leaveFree(MEMORY_MIB - 2);
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        assertThat(problems(reception.objections())).containsExactly("NO_RESOURCES");
        assertThat(reception.objections().get(0).text()).contains("64 MiB, 62 MiB are free");
        assertThat(problems(check(reception, StoragePlan.NONE)))
                .containsExactlyInAnyOrder("NO_RESOURCES", "INCOMPATIBLE_SWITCH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HV1", "HV2"})
    void migrationThatIsSwitchedOffOnASideIsToldSo(String host) {
        site.runningVmIn(SHARED);
        switchOff(host);
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        assertThat(problems(reception.objections()))
                .isEqualTo(host.equals("HV2") ? List.of("MIGRATION_DISABLED") : List.of());
        assertThat(problems(check(reception, StoragePlan.NONE))).containsExactly("MIGRATION_DISABLED");
    }

    @Test
    void anIsoOnALocalDiskIsAnObjection() {
        Vm vm = site.runningVmIn(SHARED);
        insert(vm, "C:\\iso\\setup.iso");
        assertThat(problems(check(StoragePlan.NONE))).containsExactly("ATTACHMENT");
    }

    private void insert(Vm vm, String iso) {
        try (CimSession session = WsmanSession.of(Emulated.settings(site.hosts, "HV1"))) {
            CimReference service = CimNamespace.VIRTUALIZATION
                    .cimClass("Msvm_VirtualSystemManagementService")
                    .singleton();
            CimReference settings = CimReference.of(
                    CimNamespace.VIRTUALIZATION.cimClass("Msvm_VirtualSystemSettingData"),
                    "InstanceID",
                    "Microsoft:" + vm.id());
            InstanceText drive = InstanceText.of("Msvm_StorageAllocationSettingData")
                    .uint16("ResourceType", 31)
                    .string("ResourceSubType", "Microsoft:Hyper-V:Virtual CD/DVD Disk")
                    .strings("HostResource", List.of(iso))
                    .build();
            assertThat(session.invoke(
                                    CimInvocation.of(service, "AddResourceSettings")
                                            .reference("AffectedConfiguration", settings)
                                            .instances("ResourceSettings", List.of(drive))
                                            .build(),
                                    LIMIT)
                            .returnValue())
                    .isIn(0L, 4096L);
        }
    }

    @Test
    void aRegistrationAtTheTargetStandsInTheWay() {
        site.runningVmIn(SHARED);
        var _ = site.hosts
                .host("HV2")
                .create(new io.drover.sim.hyperv.host.VmTemplate(
                        GUID, VM.value(), MEMORY_MIB, 1, LOCAL, EmulatedHosts.SWITCH, true));
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        assertThat(problems(reception.objections())).containsExactly("ALREADY_THERE");
        assertThat(problems(site.one
                        .migration()
                        .check(spec(), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, LIMIT)))
                .containsExactly("ALREADY_THERE");
    }

    @Test
    void aTargetThatIsOffCannotBeConnectedTo() {
        site.runningVmIn(SHARED);
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        site.hosts.powerOff("HV2");
        assertThat(problems(site.one
                        .migration()
                        .check(spec(), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, LIMIT)))
                .containsExactly("UNREACHABLE");
        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.two.migration().examine(spec(), StoragePlan.NONE));
    }

    @Test
    void aDiskThatTheVmDoesNotHaveIsNamed() {
        site.runningVmIn(SHARED);
        List<Finding<String>> objections = check(to("", Map.of("data.vhdx", "\\\\fs\\fast\\data.vhdx")));
        assertThat(problems(objections)).containsExactly("STORAGE");
        assertThat(objections.get(0).text()).contains("no disk data.vhdx");
    }

    @Test
    void aVmThatDoesNotRunIsNotSent() {
        site.vmIn(SHARED);
        assertThat(problems(check(StoragePlan.NONE))).containsExactly("INVALID_STATE");
    }

    @Test
    void aCheckThatTakesTooLongIsEnded() {
        site.runningVmIn(SHARED);
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        site.hosts.misbehave("HV1", Misbehaviour.CHECK_HANGS, true);
        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.one
                        .migration()
                        .check(
                                spec(),
                                Optional.of(reception),
                                StoragePlan.NONE,
                                Counterpart.NONE,
                                Duration.ofMillis(300)))
                .satisfies(failure -> assertThat(failure.kind()).isEqualTo(HypervisorException.Kind.TIMEOUT));
    }

    @Test
    void aCheckThatGoesOnIsNotTakenForAMove() throws Exception {
        site.runningVmIn(SHARED);
        site.hosts.misbehave("HV1", Misbehaviour.CHECK_HANGS, true);
        try (CimSession session = WsmanSession.of(Emulated.settings(site.hosts, "HV1"))) {
            CimReference job = startCheck(session);
            site.hosts.misbehave("HV1", Misbehaviour.CHECK_HANGS, false);

            LiveMigration.Incoming incoming = site.two.migration().receive(spec());
            SendRecord told = new SendRecord();
            site.one.migration().send(VM, incoming.endpoint(), with(StoragePlan.NONE), told);
            assertThat(told.await().kind()).isEqualTo("departed");

            var _ = session.invoke(
                    CimInvocation.of(job, "RequestStateChange")
                            .number("RequestedState", 4)
                            .build(),
                    LIMIT);
        }
    }

    private static CimReference startCheck(CimSession session) {
        CimReference system = CimReference.of(
                CimNamespace.VIRTUALIZATION.cimClass("Msvm_ComputerSystem"),
                Map.of("CreationClassName", "Msvm_ComputerSystem", "Name", GUID));
        return session.invoke(
                        CimInvocation.of(
                                        CimNamespace.VIRTUALIZATION
                                                .cimClass(SERVICE)
                                                .singleton(),
                                        "CheckVirtualSystemIsMigratable")
                                .reference("ComputerSystem", system)
                                .text("DestinationHost", "hv2." + EmulatedHosts.DOMAIN)
                                .instance(
                                        "MigrationSettingData",
                                        InstanceText.of("Msvm_VirtualSystemMigrationSettingData")
                                                .uint16("MigrationType", 32768)
                                                .build())
                                .build(),
                        LIMIT)
                .reference("Job")
                .orElseThrow();
    }
}
