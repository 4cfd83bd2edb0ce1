package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.SendRecord;
import io.drover.model.report.DiskAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** VMs whose specifications name their disks by the paths that hosts go by, which mean nothing to this machine. */
@Tag("integration")
class DiskReachTest {
    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final String PLACE = EmulatedHosts.SHARE + "\\web";
    private static final String DISK = PLACE + "\\Virtual Hard Disks\\web.vhdx";

    @TempDir
    Path folder;

    private TwoHosts site;

    /** Hosts that look for VMs nowhere but where their disks are. */
    private Hypervisor one;

    private Hypervisor two;

    @BeforeEach
    void begin() throws IOException {
        site = TwoHosts.fast(folder);
        one = withoutFolders("HV1");
        two = withoutFolders("HV2");
    }

    private Hypervisor withoutFolders(String host) {
        Optional<String> name = Optional.of(host.toLowerCase(java.util.Locale.ROOT) + "." + EmulatedHosts.DOMAIN);
        return new HypervHypervisor(site.session(host), List.of(), Map.of(), name, Optional.empty());
    }

    @AfterEach
    void end() {
        one.close();
        two.close();
        site.close();
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    private static DiskSpec disk(String path) {
        return new DiskSpec(path, "vhdx");
    }

    private static VmSpec withDisk() {
        return GuestSpecs.withDisk(spec(), disk(DISK), spec().bootImage());
    }

    @Test
    void diskOnAShareIsReachedByEveryHostAlsoWhileAnotherHasItOpen() {
        site.vmIn(PLACE);
        assertThat(Path.of(DISK)).as("no path of this machine").doesNotExist();
        assertThat(one.access(disk(DISK))).isEqualTo(DiskAccess.READ);
        assertThat(two.access(disk(DISK))).isEqualTo(DiskAccess.READ);

        one.start(withDisk());

        assertThat(two.access(disk(DISK))).isEqualTo(DiskAccess.IN_USE);
    }

    @Test
    void diskThatIsNotThereIsOutOfReachAndSoIsOneOnADriveOfAnotherHost() throws IOException {
        String own = "D:\\vms\\web.vhdx";
        Path file = site.hosts.resolve("HV1", own);
        Files.createDirectories(file.getParent());
        Files.createFile(file);

        assertThat(one.access(disk(own))).isEqualTo(DiskAccess.READ);
        assertThat(two.access(disk(own))).isEqualTo(DiskAccess.MISSING);
        assertThat(one.access(disk(DISK))).isEqualTo(DiskAccess.MISSING);
    }

    @Test
    void diskOnAShareThatTheHostHasLostIsOutOfReach() {
        site.vmIn(PLACE);
        site.hosts.misbehave("HV2", Misbehaviour.STORAGE_GONE, true);
        assertThat(one.access(disk(DISK))).isEqualTo(DiskAccess.READ);
        assertThat(two.access(disk(DISK))).isEqualTo(DiskAccess.MISSING);
    }

    @Test
    void theDisksOfAStaleRegistrationAreNotOpened() {
        site.vmIn(PLACE);
        AtomicInteger opens = new AtomicInteger();
        HookedSession session = site.session("HV1");
        session.around("GetVirtualHardDiskSettingData", opens::incrementAndGet, () -> {});
        try (HypervHypervisor host = site.over(session, "HV1")) {
            surveyWithOwner(host, "HV2");
            assertThat(opens).hasValue(0);

            surveyWithOwner(host, "HV1");
            assertThat(opens).hasValue(1);
        }
    }

    private static void surveyWithOwner(HypervHypervisor host, String owner) {
        host.learn(withDisk().withTraits(VmTraits.UNKNOWN.withHost(owner)));
        assertThat(host.guests()).hasSize(1);
        HostManagement management = host.management().orElseThrow();
        assertThat(management.survey(false).vms()).hasSize(1);
        management.surveyCloser();
    }

    @Test
    void anErrorThatProvesNothingDoesNotCountAsReached() {
        site.vmIn(PLACE);
        site.hosts.misbehave("HV2", Misbehaviour.UNAUTHORIZED, true);
        assertThat(two.access(disk(DISK))).isEqualTo(DiskAccess.UNKNOWN);

        site.hosts.misbehave("HV1", Misbehaviour.SHARES_DENIED, true);
        assertThat(one.access(disk(DISK))).isEqualTo(DiskAccess.DENIED);
        assertThat(one.access(disk("\\\\fs\\vms\\tools.iso"))).isEqualTo(DiskAccess.UNKNOWN);
    }

    @Test
    void vmWithADiskOnAShareMovesLive() {
        site.vmIn(PLACE);
        one.start(withDisk());
        await("that it executes").atMost(LIMIT).until(() -> site.ticks() > 0);

        LiveMigration.Incoming incoming = two.migration().receive(withDisk());
        SendRecord told = new SendRecord();
        one.migration().send(VM, incoming.endpoint(), new SendOptions(0, Duration.ofMillis(30), LIMIT), told);

        await("that it has moved").atMost(LIMIT).until(() -> state(two).equals(Optional.of(GuestState.RUNNING)));
        assertThat(state(one)).isEmpty();
        assertThat(site.hosts.truth().restarts(GUID)).isZero();
    }

    @Test
    void vmOfADeadHostIsFoundByItsDiskAlone() {
        site.vmIn(PLACE);
        one.start(withDisk());
        await("that it executes").atMost(LIMIT).until(() -> site.ticks() > 0);
        site.hosts.powerOff("HV1");

        assertThat(two.access(disk(DISK))).isEqualTo(DiskAccess.READ);
        two.start(withDisk());

        assertThat(state(two)).contains(GuestState.RUNNING);
        long before = site.ticks();
        await("that " + VM + " executes").atMost(LIMIT).until(() -> site.ticks() > before);
    }
}
