package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.Reception;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostedVm;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.Equipment;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Vm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the adapter reads of a host's VMs, and whether the hosts then refuse what it has ruled out. */
@Tag("integration")
class SurveyTest extends EstateFixture {
    @Test
    void aPlainVmIsDescribedWhole() {
        running();

        await().atMost(LIMIT).until(() -> !surveyed(site.one).guestName().isEmpty());

        HostedVm vm = surveyed(site.one);
        assertThat(vm.definition()).isEqualTo(PLACE + "\\Virtual Machines\\" + GUID + ".vmcx");
        assertThat(vm.memory()).isEqualTo(TwoHosts.MEMORY_MIB << 20);
        assertThat(vm.disks()).containsExactly(new DiskSpec(PLACE + "\\Virtual Hard Disks\\web.vhdx", "vhdx"));
        assertThat(vm.networks()).containsExactly(EmulatedHosts.SWITCH);
        assertThat(vm.addresses()).hasSize(3).first().asString().startsWith("198.51.100.");
        assertThat(vm.devices()).isEmpty();
        assertThat(vm.traits().mobilityLimits()).isEmpty();
        assertThat(lackOfHv2()).isEmpty();
        assertThat(management(site.one).windowsCluster()).isEmpty();
    }

    @Test
    void whatAGuestSaysOfItselfIsCutAndFiltered() {
        OtherHands guest = new OtherHands(hv1, running());
        guest.report("FullyQualifiedDomainName", "<b>\n" + "x".repeat(1000));
        guest.report("NetworkAddressIPv4", "10.0.0.1;not an address;" + "10.0.0.2;".repeat(100));

        await().atMost(LIMIT).until(() -> !surveyed(site.one).guestName().isEmpty());

        assertThat(surveyed(site.one).guestName())
                .startsWith("<b>")
                .doesNotContain("\n")
                .hasSizeLessThan(300);
        assertThat(surveyed(site.one).addresses()).hasSize(16).containsOnly("10.0.0.1", "10.0.0.2");
    }

    @Test
    void dynamicMemoryHasTwoFiguresAndStaticMemoryOne() {
        new OtherHands(hv1, running(Fitting.DYNAMIC_MEMORY)).setMemory(4096);
        Vm other = hv2.create(EmulatedHosts.spec(1));
        hv2.startNow(other);
        new OtherHands(hv2, other).setMemory(2048);

        assertThat(surveyed(site.one).memory()).isEqualTo(4L << 30);
        assertThat(surveyed(site.one).traits().startupMemory()).isEqualTo(TwoHosts.MEMORY_MIB << 20);
        assertThat(management(site.two).survey(false).vms()).singleElement().satisfies(vm -> {
            assertThat(vm.memory()).isEqualTo(2L << 30);
            assertThat(vm.traits().startupMemory()).isZero();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "PASS_THROUGH_DISK, PASS_THROUGH_DISK",
        "DDA, ASSIGNED_DEVICE",
        "GPU_PARTITION, GPU_PARTITION",
        "SHARED_DISK, SHARED_DISK"
    })
    void aDeviceThatRulesOutALiveMigrationIsATie(Fitting fitting, MobilityLimit mobilityLimit) {
        hv1.equipment().setGpu(true);
        hv2.equipment().setGpu(true);
        running(fitting);

        assertThat(surveyed(site.one).traits().mobilityLimits()).containsExactly(mobilityLimit);
        assertThat(objections()).containsExactly("UNSUPPORTED");
    }

    @Test
    void aGpuPartitionMigratesBetweenHostsOf2025() {
        for (EmulatedHost host : List.of(hv1, hv2)) {
            host.equipment().install(Equipment.Release.SERVER_2025);
            host.equipment().setGpu(true);
        }
        running(Fitting.GPU_PARTITION);

        assertThat(surveyed(site.one).traits().mobilityLimits()).isEmpty();
        assertThat(lackOfHv2()).isEmpty();
        assertThat(objections()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"GPU_PARTITION, has no GPU partitions", "FIBRE_CHANNEL, has no Fibre Channel", "DDA, is not its host"})
    void aHostWithoutTheHardwareIsRuledOutAndCannotStartIt(Fitting fitting, String why) {
        hv1.equipment().setGpu(true);
        hv1.equipment().setFibreChannel(true);
        running(fitting);
        VmSpec spec = recorded();

        assertThat(lackOfHv2().orElseThrow()).startsWith(why);
        site.hosts.powerOff("HV1");
        assertThatThrownBy(() -> site.two.start(spec)).hasMessageContaining("is not on 'HV2'");
    }

    @ParameterizedTest
    @CsvSource({"SERVER_2019, 5.0, SERVER_2022", "SERVER_2025, 12.0, SERVER_2022", "SERVER_2022, 9.0, SERVER_2016"})
    void aHostThatLacksTheVersionIsRuledOutAndCannotImportIt(
            Equipment.Release own, String version, Equipment.Release other) {
        hv1.equipment().install(own);
        hv2.equipment().install(other);
        running(PLACE, version);
        VmSpec spec = recorded();

        assertThat(lackOfHv2()).contains("cannot run configuration version " + version);
        site.hosts.powerOff("HV1");
        assertThatThrownBy(() -> site.two.start(spec)).hasMessageContaining(HypervProblem.INCOMPATIBLE_VERSION.cause());
    }

    @Test
    void theMakerOfProcessorsBindsAVmOnlyWhileItRuns() {
        hv2.equipment().setProcessorMaker("AuthenticAMD");
        running();

        assertThat(lackOfHv2().orElseThrow()).startsWith("lacks the GenuineIntel processors");
        assertThat(objections()).containsExactly("INCOMPATIBLE_CPU");
        site.one.stop(VM, Duration.ZERO);
        assertThat(lackOfHv2()).isEmpty();
    }

    @Test
    void aChainOfDisksIsLocalIfItsBaseIs() {
        Vm vm = running("D:\\web", "9.0");
        new OtherHands(hv1, vm).branchDisks(PLACE);
        moveDefinitionToTheShare();

        assertThat(surveyed(site.one).disks()).singleElement().asString().contains(PLACE, ".avhdx");
        management(site.one).surveyCloser();

        assertThat(surveyed(site.one).traits().mobilityLimits()).containsExactly(MobilityLimit.LOCAL_FILES);
        assertThat(smokeTest()).containsEntry("the parents of disks", "an open disk has one");
    }

    private void moveDefinitionToTheShare() {
        try (CimSession session = site.session("HV1")) {
            InstanceText settings = InstanceText.of("Msvm_VirtualSystemSettingData")
                    .string("ConfigurationDataRoot", PLACE)
                    .string("InstanceID", "Microsoft:" + GUID)
                    .build();
            InstanceText onlyStorage = InstanceText.of("Msvm_VirtualSystemMigrationSettingData")
                    .uint16("MigrationType", 32769)
                    .build();
            CimReference service = CimNamespace.VIRTUALIZATION
                    .cimClass("Msvm_VirtualSystemMigrationService")
                    .singleton();
            var _ = session.invoke(
                    CimInvocation.of(service, "MigrateVirtualSystemToHost")
                            .reference("ComputerSystem", HostCalls.vm(GUID))
                            .instance("MigrationSettingData", onlyStorage)
                            .instance("NewSystemSettingData", settings)
                            .build(),
                    LIMIT);
        }
        await().atMost(LIMIT).until(() -> site.has("HV1", PLACE + "\\Virtual Machines\\" + GUID + ".vmcx"));
    }

    @Test
    @Tag("extended")
    void aThousandVmsTakeAsManyQueriesAsTen() throws IOException {
        assertThat(askedOfAHostWith(1000)).isEqualTo(askedOfAHostWith(10)).isLessThan(20);
    }

    /** Counts the second survey, since the first also finds out how the host can list so many VMs. */
    private int askedOfAHostWith(int vms) throws IOException {
        try (EmulatedHosts hosts = EmulatedHosts.start(EmulatedHostsSettings.usual(folder.resolve("of-" + vms))
                .of(1, 0)
                .manual())) {
            EmulatedHost host = hosts.host("HV1");
            hosts.site().cluster().join(host);
            for (int i = 0; i < vms; i++) {
                Vm vm = host.create(
                        EmulatedHosts.spec(i),
                        "9.0",
                        i < 10 ? List.of(Fitting.values()) : List.of(Fitting.DYNAMIC_MEMORY));
                if (i % 2 == 0) {
                    hosts.site().cluster().addRole(vm.name(), host, vm, RolePolicy.USUAL);
                }
            }
            WatchedSession session = new WatchedSession(WsmanSession.of(Emulated.settings(hosts, "HV1")));
            try (HypervHypervisor adapter = site.over(session, "HV1")) {
                assertThat(management(adapter).survey(true).vms()).hasSize(vms);
                var _ = session.asked();
                assertThat(management(adapter).survey(true).vms())
                        .filteredOn(vm -> vm.role().isPresent())
                        .hasSize(vms / 2);
                // The host's own hardware is read again twice a minute, whatever its VMs are.
                return (int) session.asked().stream()
                        .filter(asked -> !asked.matches(".*(Win32_|Hgs|PartitionableGpu|ExternalFcPort).*"))
                        .count();
            }
        }
    }

    @Test
    void localDisksHaveASizeAndTheirFolderHasRoom() {
        running("C:\\vms\\web", "9.0");
        surveyed(site.one);
        management(site.one).surveyCloser();

        assertThat(surveyed(site.one).disks()).isNotEmpty().allMatch(disk -> disk.size() > 0);
        assertThat(site.one.freeSpace("c:\\not yet").orElseThrow()).isPositive();
        assertThat(site.one.freeSpace("X:\\vms")).isEmpty();
    }

    @Test
    void aLocalParentIsReportedAndNoMoveLeavesItBehind() {
        String parent = "C:\\base\\Virtual Hard Disks\\web.vhdx";
        new OtherHands(hv1, running("C:\\base", "9.0")).branchDisks("C:\\vms\\web");

        assertThat(localParents()).containsExactly(parent);
        assertThat(site.two.access(new DiskSpec(parent, ""))).isEqualTo(DiskAccess.MISSING);
        StoragePlan plan = TwoHosts.to("C:\\vms\\web");
        Reception reception = site.two.migration().examine(TwoHosts.spec(), plan);
        assertThat(site.one.migration().check(TwoHosts.spec(), Optional.of(reception), plan, Counterpart.NONE, LIMIT))
                .anyMatch(objection -> objection.toString().contains(parent));
    }

    @Test
    void theDisksOfCheckpointsAreNoParentsThatStay() {
        OtherHands person = new OtherHands(hv1, running("C:\\vms\\web", "9.0"));
        person.checkpoint();
        person.checkpoint();

        assertThat(surveyed(site.one).disks()).allMatch(disk -> disk.path().endsWith(".avhdx"));
        assertThat(localParents()).isEmpty();
    }

    /** Each closer look finds one more link of a chain. */
    private List<String> localParents() {
        for (int i = 0; i < 4; i++) {
            surveyed(site.one);
            management(site.one).surveyCloser();
        }
        return surveyed(site.one).traits().localParents();
    }
}
