package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.assumptions.AssumptionTable;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.host.ServiceIdentity;
import io.drover.hyperv.smb.SmbFileServer;
import io.drover.hyperv.testfailover.FinishedStep;
import io.drover.hyperv.testfailover.SingleHostTestFailover;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.report.HandleAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.node.TestLog;
import io.drover.node.port.Irreversible;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.samba.OpenMode;
import io.drover.sim.samba.SambaAssumptions;
import io.drover.sim.samba.SambaHost;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import io.drover.sim.samba.SmbHandle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Hyper-V adapter lists and closes handles on a real Samba server. */
@Tag("extended")
@Tag("samba")
class HandlesOnSambaTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String SELF_TEST_SHARE = "[drover-self-test]\npath = /run/share";

    @TempDir
    Path folder;

    private TestFailoverStage stage;
    private HypervHypervisor adapter;
    private HostManagement management;
    private SambaHost first;
    private SambaHost second;

    @BeforeAll
    static void requireSamba() {
        SambaAssumptions.assumeSamba();
    }

    @BeforeEach
    void start() throws IOException {
        stage = new TestFailoverStage(
                folder,
                EmulatedHostsSettings.usual(folder)
                        .of(2, 0)
                        .faster(4)
                        .onSamba(SambaSettings.DEFAULT.withOption(SELF_TEST_SHARE)));
        first = stage.hosts.samba().orElseThrow().host("HV1");
        second = stage.hosts.samba().orElseThrow().host("HV2");
        adapter = Emulated.adapter(stage.hosts, "HV2", folder);
        management = adapter.management().orElseThrow();
        // Samba starts its RPC server on demand.
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(management.handleAccess(EmulatedHosts.SHARE))
                        .isEqualTo(new HandleAccess(HandleAccess.Status.ALLOWED, HandleAccess.ServerKind.SAMBA, "")));
    }

    @AfterEach
    void stop() {
        adapter.close();
        stage.close();
    }

    private SmbHandle hold(SambaHost host, String name) throws IOException {
        Files.writeString(stage.hosts.resolve("HV1", EmulatedHosts.SHARE + "\\" + name), "data");
        return host.hold(name, OpenMode.EXCLUSIVE);
    }

    private static VmSpec lastOnFirstHost(String name) {
        String path = EmulatedHosts.SHARE + "\\" + name;
        return TwoHosts.spec()
                .knownAs(TwoHosts.GUID, path + "-state.vmcx")
                .withDisks(List.of(new DiskSpec(path + ".vhdx", "vhdx")))
                .withTraits(VmTraits.UNKNOWN.withHost("HV1"));
    }

    @Test
    void thirtyVmsOfADeadHostAreFreedAtOnceAndNothingElse() throws Exception {
        List<Callable<ClosedHandles>> calls = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String name = "Büro " + i;
            for (String ending : List.of(".vhdx", "-state.vmcx", "-state.vmrs")) {
                var _ = hold(first, name + ending);
            }
            calls.add(() -> management.closeHandles(
                    lastOnFirstHost(name), ClosingOrder.ofUnreachable(new VmId(name), "HV1"), true, () -> true));
        }
        var _ = hold(first, "unprotected.vhdx");
        SmbHandle ofNewOwner = hold(second, "Büro 0-state.vmgs");
        first.powerOff();

        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<ClosedHandles> result : threads.invokeAll(calls)) {
                assertThat(result.get()).isEqualTo(new ClosedHandles(3, ""));
            }
        } finally {
            threads.shutdown();
        }

        assertThat(stage.hosts.samba().orElseThrow().run("smbstatus", "-L"))
                .containsOnlyOnce(".vhdx")
                .contains("unprotected.vhdx");
        assertThat(second.hold("Büro 29.vhdx", OpenMode.EXCLUSIVE).isOpen()).isTrue();
        assertThat(ofNewOwner.isOpen()).isTrue();
    }

    @Test
    void nothingIsClosedWithoutTheSettingThePermitOrTheRight() throws IOException {
        SmbHandle handle = hold(first, "db.vhdx");
        VmSpec vm = lastOnFirstHost("db");
        ClosingOrder ifDisksAreFree = new ClosingOrder(vm.id(), Set.of(), Set.of(), Set.of("HV1"));
        assertThat(management.closeHandles(vm, ifDisksAreFree, true, () -> true).count())
                .isZero();
        assertThat(management.closeHandles(vm, ClosingOrder.ofUnreachable(vm.id(), "HV1"), false, () -> true))
                .isEqualTo(ClosedHandles.TURNED_OFF);
        assertThat(management
                        .closeHandles(vm, ClosingOrder.ofUnreachable(vm.id(), "HV1"), true, () -> false)
                        .count())
                .isZero();
        assertThat(management.handleAccess("\\\\fs\\absent").status()).isEqualTo(HandleAccess.Status.UNSUPPORTED);

        for (String user : List.of(SambaServer.USER, "unknown")) {
            SmbFileServer server = SmbFileServer.of("fs", Emulated.smbAccount(stage.hosts, "HV2", user, folder));
            assertThat(server.access(SambaServer.SHARE).status()).as(user).isEqualTo(HandleAccess.Status.DENIED);
            assertThat(server.close(Set.of(SambaServer.SHARE), folders -> file -> true, () -> true)
                            .obstacle())
                    .contains("administrator");
        }
        second.setHanging(true);
        assertThat(management.handleAccess(EmulatedHosts.SHARE).status()).isEqualTo(HandleAccess.Status.UNREACHABLE);
        second.setHanging(false);
        assertThat(handle.isOpen()).isTrue();
    }

    @Test
    void aDiskIsOpenUntilItsHandleIsClosed() throws IOException {
        SmbHandle handle = hold(first, "db.vhdx");
        assertThat(adapter.diskUse(lastOnFirstHost("db"))).isEqualTo(DiskUse.OPEN);
        assertThat(handle.isOpen()).isTrue();
        handle.close();
        assertThat(adapter.diskUse(lastOnFirstHost("db"))).isEqualTo(DiskUse.FREE);
    }

    @Test
    void anSmbServerShowsOneIdentityAtAllItsAddresses() {
        String identity = ServiceIdentity.read(URI.create("smb://" + first.serverAddress() + ":445"), LIMIT)
                .orElseThrow();

        assertThat(UUID.fromString(identity)).isNotEqualTo(new UUID(0, 0));
        assertThat(ServiceIdentity.read(URI.create("smb://" + second.serverAddress() + ":445"), LIMIT))
                .contains(identity);
    }

    @Test
    void aRoutineCheckLeavesTheOwnersLeaseAlone() throws IOException {
        SmbHandle handle = hold(first, "db.vhdx");
        DiskSpec disk = lastOnFirstHost("db").disks().get(0);

        assertThat(adapter.reach(disk).isReached()).isTrue();
        assertThat(handle.hasHandleLease()).isTrue();

        assertThat(adapter.access(disk)).isEqualTo(DiskAccess.IN_USE);
        await().atMost(LIMIT).until(() -> !handle.hasHandleLease());
    }

    @Test
    void theSelfTestChecksFileCallsAndHandlesOnItsShare() throws IOException {
        assertThat(testShare(SambaServer.ADMIN))
                .hasSize(2)
                .allMatch(row -> row.status() == AssumptionResult.Status.CONFIRMED);
        assertThat(AssumptionTable.of(testShare(SambaServer.USER)).with(AssumptionResult.Status.CONTRADICTED))
                .containsExactly(Assumption.SHARE_HANDLES);
    }

    private List<AssumptionResult> testShare(String user) throws IOException {
        HypervisorConfig.Hyperv config = Emulated.withSmbAccount(
                Emulated.config(stage.hosts, "HV2", folder),
                Map.of("\\\\localhost\\drover-self-test", second.mount()),
                "localhost",
                Emulated.smbAccount(stage.hosts, "HV2", user, folder));
        List<AssumptionResult> results = new ArrayList<>();
        try (SingleHostTestFailover testFailover = new SingleHostTestFailover(
                config,
                FailoverParts.of(new Mounts(config.mounts()), Optional.empty()),
                folder,
                new Irreversible(new TestLog()),
                exchange -> {},
                results::add)) {
            testFailover.testShare();
        }
        return results;
    }

    @Test
    void aTestFailoverClosesAScratchFileFromEachHost() throws IOException {
        stage.rehearse(Optional.empty());

        assertThat(stage.stepsThat(FinishedStep.Verdict.FAILED)).isEmpty();
        assertThat(stage.stepsThat(FinishedStep.Verdict.PASSED))
                .filteredOn(step -> step.startsWith("closing handles"))
                .hasSize(2);
        assertThat(stage.changes()).isEmpty();
    }
}
