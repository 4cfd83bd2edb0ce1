package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.SendRecord;
import io.drover.model.report.ClosingOrder;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Backups;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the adapter makes of copies, backups, failing storage and a file server that keeps handles. */
@Tag("integration")
class OtherHandsTest extends EstateFixture {
    @ParameterizedTest
    @CsvSource({"RESTORED, false", "REPLICA, true"})
    void aCopyWithTheSameGuidIsNotStarted(OtherHands.Copy kind, boolean isReplica) {
        Vm copy = new OtherHands(hv1, running()).copyTo(hv2, kind, "D:\\copy");
        VmSpec spec = recorded();
        assertThat(polled(site.one).isReplica())
                .as("a primary is the VM itself")
                .isFalse();
        site.hosts.powerOff("HV1");

        assertThatThrownBy(() -> site.two.start(spec)).hasMessageContaining("another copy of it, at D:\\copy");

        assertThat(copy.state()).isEqualTo(EnabledState.OFF);
        assertThat(polled(site.two).isReplica()).isEqualTo(isReplica);
        assertThat(site.hosts.site().touches().all()).isEmpty();
    }

    /** An agent only polls after a live migration, and never resumes the VM. */
    @Test
    void aVmThatIsDeletedAfterItsArrivalIsNotAwaitedAgain() throws Exception {
        running();
        String endpoint = site.two.migration().receive(recorded()).endpoint();
        SendRecord told = new SendRecord();
        site.one.migration().send(VM, endpoint, TwoHosts.with(StoragePlan.NONE), told);
        assertThat(told.await().kind()).isEqualTo("departed");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> TwoHosts.state(site.two).equals(Optional.of(GuestState.RUNNING)));

        new Backups(hv2, hv2.vm(GUID).orElseThrow()).restore(Duration.ofDays(1));

        assertThat(TwoHosts.state(site.two)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CHECKPOINT, a checkpoint", "READ, a backup", "MERGE, a merge of its disks"})
    void aBackupIsNamedWhileTheVmRunsOnItsDifferencingDisk(Backups.Step step, String what) {
        Vm vm = running();
        Backups backups = new Backups(hv1, vm);

        backups.goTo(step);

        assertThat(polled(site.one).busyWith()).isEqualTo(what);
        assertThat(polled(site.one).state()).isEqualTo(GuestState.RUNNING);
        assertThat(surveyed(site.one).disks()).singleElement().asString().contains(".avhdx");
        assertThat(smokeTest().get("backups and merges")).endsWith(what);
        assertThatThrownBy(() -> new OtherHands(hv1, vm).moveTo(hv2)).hasMessage("web is busy");

        backups.goTo(Backups.Step.DONE);

        assertThat(polled(site.one).busyWith()).isEmpty();
        assertThat(surveyed(site.one).disks()).singleElement().asString().contains("web.vhdx");
    }

    @Test
    void aVmIsPausedDuringABackupIfTheHostAllowsAndCanAlwaysBeTurnedOff() {
        new Backups(hv1, running()).goTo(Backups.Step.READ);
        site.one.control(VM, GuestControl.PAUSE);
        assertThat(polled(site.one).state()).isEqualTo(GuestState.PAUSED);
        site.one.control(VM, GuestControl.RESUME);

        site.hosts.misbehave("HV1", Misbehaviour.BUSY_VMS_DO_NOT_PAUSE, true);

        assertThatThrownBy(() -> site.one.control(VM, GuestControl.PAUSE)).isInstanceOf(HypervisorException.class);
        site.one.stop(VM, Duration.ZERO);
        assertThat(polled(site.one).state()).isEqualTo(GuestState.OFF);
    }

    @Test
    void aVmWhoseHostDiesDuringABackupStartsElsewhereOnItsChain() {
        Vm vm = running();
        VmSpec spec = recorded();
        new Backups(hv1, vm).goTo(Backups.Step.READ);
        site.hosts.powerOff("HV1");

        site.two.start(spec);

        assertThat(surveyed(site.two).state()).isEqualTo(GuestState.RUNNING);
        assertThat(surveyed(site.two).disks()).singleElement().asString().contains(".avhdx");
    }

    @Test
    void aVmThatHypervTurnsOffForItsStorageWasNotShutDown() {
        OtherHands storage = new OtherHands(hv1, running());
        VmSpec spec = recorded();
        assertThat(polled(site.one).state()).isEqualTo(GuestState.RUNNING);

        storage.setCriticalErrorTimeout(Duration.ofSeconds(1));
        storage.stallStorage();

        await().atMost(LIMIT).until(() -> polled(site.one).state() == GuestState.OFF);
        assertThat(surveyed(site.one).traits().isKnown()).isFalse();
        assertThatThrownBy(() -> site.one.start(spec))
                .isInstanceOfSatisfying(
                        HypervisorException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(HypervisorException.Kind.STORAGE_AWAY));
        storage.returnStorage();
        assertThat(polled(site.one).isShutDown()).isFalse();
        site.one.start(spec);
        assertThat(polled(site.one).state()).isEqualTo(GuestState.RUNNING);
    }

    @Test
    void aVmKeepsItsDynamicMacAddressThroughAFailover() {
        running();
        String before = macAddress("HV1");
        VmSpec spec = recorded();
        site.hosts.powerOff("HV1");

        site.two.start(spec);

        assertThat(macAddress("HV2")).isEqualTo(before);
    }

    @Test
    void aHostReplacesAForeignDynamicAddressWhenSomebodyElseStartsTheVm() {
        new OtherHands(hv1, running()).moveTo(hv2);
        await().atMost(LIMIT).until(() -> hv2.vm(GUID).isPresent());
        String before = macAddress("HV2");

        hv2.startNow(hv2.vm(GUID).orElseThrow());

        assertThat(macAddress("HV2")).isNotEqualTo(before);
    }

    private String macAddress(String host) {
        try (CimSession session = site.session(host)) {
            String wql = "SELECT * FROM Msvm_SyntheticEthernetPortSettingData WHERE InstanceID LIKE '%" + GUID + "%'";
            return session.enumerate(CimQuery.of(CimNamespace.VIRTUALIZATION, wql), LIMIT)
                    .get(0)
                    .requiredText("Address");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, STORAGE_LOCKED", "true, IMPORT_FAILED"})
    void aDeadHostsFilesStayLockedUntilTheyAreClosed(boolean isNotAvailable, HypervisorException.Kind kind)
            throws IOException {
        site.hosts.misbehave("HV2", Misbehaviour.KEPT_FILES_NOT_AVAILABLE, isNotAvailable);
        site.hosts.site().fileServer().keepHandles(Duration.ofDays(1));
        Vm vm = running();
        hv1.startNow(hv1.create(EmulatedHosts.spec(1)));
        VmSpec spec = recorded();
        new Backups(hv1, vm).goTo(Backups.Step.READ);
        site.hosts.powerOff("HV1");

        assertThatThrownBy(() -> site.two.start(spec))
                .isInstanceOfSatisfying(
                        HypervisorException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(kind));
        assertThat(closeHandlesOfLastHost(site.two, spec))
                .as("no server is named")
                .isZero();

        try (HypervHypervisor allowed = HypervHypervisor.of(withFileServer())) {
            assertThat(closeHandlesOfLastHost(allowed, spec))
                    .as("its definition with both states, its disk, and one that is not on record yet")
                    .isEqualTo(5);
            allowed.start(spec);
            assertThat(closeHandlesOfLastHost(allowed, spec))
                    .as("the new host's stay")
                    .isZero();
        }
        assertThat(smokeTest(withFileServer())).containsEntry("the open files of fs", "9 opened by computer accounts");
    }

    @Test
    void theFileServerClosesThemByItselfInTheEnd() {
        site.hosts.site().fileServer().keepHandles(Duration.ofSeconds(20));
        running();
        VmSpec spec = recorded();
        Instant death = site.hosts.now();
        site.hosts.powerOff("HV1");

        await().atMost(LIMIT).ignoreException(HypervisorException.class).untilAsserted(() -> site.two.start(spec));

        assertThat(site.hosts.now()).isAfter(death.plusSeconds(20));
    }

    private HypervisorConfig.Hyperv withFileServer() throws IOException {
        HypervisorConfig.Hyperv usual = Emulated.config(site.hosts, "HV2", folder);
        return new HypervisorConfig.Hyperv(
                usual.address(),
                usual.login(),
                Optional.empty(),
                usual.migrationHost(),
                usual.folders(),
                Map.of(),
                Map.of("fs", site.hosts.fileServerEndpoint()),
                Optional.empty());
    }

    private int closeHandlesOfLastHost(HypervHypervisor host, VmSpec vm) throws HypervisorException {
        ClosingOrder order = ClosingOrder.ofUnreachable(vm.id(), vm.traits().host());
        return management(host).closeHandles(vm, order, false, () -> true).count();
    }
}
