package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.Manager;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.VmState;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code vm discover}, and {@code vm add} with several VMs. */
class DiscoveryTest {
    private static final DiscoverVmsResponse FOUND = DiscoverVmsResponse.newBuilder()
            .addVms(vm("sql1", Manager.MANAGER_DROVER, Care.CARE_PROTECTED, "").setClustered(true))
            .addVms(vm("files", Manager.MANAGER_HOST, Care.CARE_PROTECTED, "")
                    .setGuestName("files.example.org")
                    .addAddresses("192.0.2.7")
                    .addDisks(Disk.newBuilder().setPath("\\\\fs\\vms\\files.vhdx"))
                    .addNetworks("lan")
                    .addDevices("TPM"))
            .addVms(vm("dc1", Manager.MANAGER_HOST, Care.CARE_MOVED, "its files are on its host's own disks"))
            .addVms(vm(
                    "erp",
                    Manager.MANAGER_WINDOWS_CLUSTER,
                    Care.CARE_WATCHED,
                    "it is a role of a Windows failover cluster"))
            .addVms(vm("web1", Manager.MANAGER_REPLICATION, Care.CARE_UNSPECIFIED, "it is a replica")
                    .setState(VmState.VM_STATE_OFF))
            .build();

    @TempDir
    private Path home;

    private FakeCluster cluster;

    private static DiscoveredVm.Builder vm(String name, Manager manager, Care best, String obstacle) {
        return DiscoveredVm.newBuilder()
                .setName(name)
                .setNode("node1")
                .setState(VmState.VM_STATE_RUNNING)
                .setMemory(2L << 30)
                .setCpus(2)
                .setManager(manager)
                .setBestCare(best)
                .setObstacle(obstacle);
    }

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster().status(Samples.status()).discovered(FOUND);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Run.Result drover(String command) {
        return new Run(home).agents(cluster.address()).drover(command.split(" ", -1));
    }

    private List<String> added() {
        return cluster.requests(AddVmRequest.class).stream()
                .filter(request -> !request.getContext().getDryRun())
                .map(request -> request.getSpec().getName())
                .toList();
    }

    @Test
    void discoverSaysWhoManagesEachVmAndWhyItCannotBeProtected() throws IOException {
        Golden.assertOutput("vm-discover.txt", drover("vm discover").out());
        assertThat(drover("vm discover --long").out()).contains("files.vhdx", "192.0.2.7", "TPM");
    }

    @Test
    void aSilentHostIsNamedAndFailsTheCommand() {
        cluster.discovered(FOUND.toBuilder()
                .putSilentNodes("node3", "its agent does not answer")
                .build());

        for (String command : List.of("vm discover", "vm add --all")) {
            Run.Result result = drover(command);
            assertThat(result.exit()).isEqualTo(1);
            assertThat(result.err()).contains("the VMs of node3 are not listed: its agent does not answer");
            assertThat(result.out()).contains("files");
        }
    }

    @Test
    void allAddsWhatNobodyManagesAndNamesTheRest() throws IOException {
        Run.Result result = drover("vm add --all");

        assertThat(result.exit()).isZero();
        assertThat(added()).containsExactlyInAnyOrder("files", "dc1");
        Golden.assertOutput("vm-add-all.txt", result.out());
    }

    @Test
    void rolesAreAddedOnlyToBeWatchedOrTakenOver() {
        drover("vm add --all --protection monitor-only");
        drover("vm add --all --adopt");

        assertThat(added()).containsExactlyInAnyOrder("files", "dc1", "erp", "files", "dc1", "erp");
    }

    @Test
    void aNameAloneLeavesSizeStateAndProtectionLevelToTheCluster() {
        drover("vm add files");

        AddVmRequest request = cluster.requests(AddVmRequest.class).get(0);
        assertThat(request.getSpec().getMemory()).isZero();
        assertThat(request.getSpec().hasCare()).isFalse();
        assertThat(request.getDesired()).isEqualTo(DesiredState.DESIRED_STATE_UNSPECIFIED);
    }

    @Test
    void oneRefusalHoldsUpNoOtherVm() {
        cluster.atNext(AddVmRequest.class)
                .refuse(
                        Status.INVALID_ARGUMENT,
                        ProblemKind.PROBLEM_KIND_USAGE,
                        "VM 'fils' is not added",
                        "no host has it");

        Run.Result result = drover("vm add fils dc1 -o json");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.out()).containsSubsequence("fils", "Refused", "no host has it", "dc1", "Added");
    }

    @Test
    void aDryRunAddsNothing() {
        assertThat(drover("vm add --all --dry-run").out()).contains("Planned");
        assertThat(added()).isEmpty();
    }

    @Test
    void namesAndAllExcludeEachOtherAndADiskBelongsToOneVm() {
        assertThat(drover("vm add").err()).contains("no VM was specified");
        assertThat(drover("vm add dc1 --all").err()).contains("--all cannot be combined with VM names");
        assertThat(drover("vm add a b --disk a.vhdx").err()).contains("VMs cannot share a disk");
        assertThat(added()).isEmpty();
    }
}
