package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.management.ClusterSignals;
import io.drover.hyperv.management.FailoverCluster;
import io.drover.hyperv.setup.Scrubber;
import io.drover.hyperv.wsman.ReadOnlySession;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.model.settings.Signal;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hypervadapter.Emulated;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the adapter of HV1 reads of an emulated Windows cluster of two nodes with Storage Spaces Direct. */
@Tag("integration")
class ClusterSignalsTest extends ControlFixture {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private WsmanSession session;
    private ClusterSignals signals;

    @BeforeEach
    void form() throws Exception {
        post(
                "cluster?nodes=hv1,hv2&version=s2d-2022&repair=100",
                "vm/create?vm=web&host=hv1&mib=512&folder=C:%5CClusterStorage%5CVolume1%5Cweb",
                "cluster/role?vm=web");
        session = WsmanSession.of(Emulated.settings(hosts, "HV1"), exchange -> {
            requests.add(exchange.request());
            answers.add(exchange.answer());
        });
        HostCalls calls = new HostCalls(session);
        signals = new ClusterSignals(calls, new Inventory(calls)::systems);
    }

    @AfterEach
    void closeSession() {
        session.close();
    }

    /** Plays requests that are separated by spaces. A number lets so many seconds pass. */
    private void play(String steps) throws Exception {
        for (String step : steps.split(" +", -1)) {
            if (step.matches("\\d+")) {
                advance(Long.parseLong(step));
            } else {
                post(step);
            }
        }
    }

    private List<ObservedPart> parts(Signal signal) {
        SignalReading reading = signals.read(signal);
        assertThat(reading.trouble()).isEmpty();
        return reading.parts().stream().filter(part -> !part.state().isRemark()).toList();
    }

    private static String states(List<ObservedPart> parts) {
        return parts.stream().map(part -> part.state().name()).collect(Collectors.joining(" "));
    }

    @Test
    void aSoundClusterIsReadWhole() {
        assertThat(states(parts(Signal.STORAGE))).isEqualTo("SPACES_DIRECT VIRTUAL_DISK_HEALTHY");
        assertThat(parts(Signal.POOL))
                .containsExactly(ObservedPart.of(PartState.POOL_HEALTHY, "S2D on WINCLUSTER")
                        .withBytes(4L << 40, 8L << 40));
        assertThat(parts(Signal.WITNESS))
                .containsExactly(ObservedPart.of(PartState.WITNESS_ONLINE, "File Share Witness", "hv1", "hv2"));
        assertThat(parts(Signal.VOLUMES))
                .containsExactly(ObservedPart.of(PartState.VOLUME_SPACE, ClusterStorage.VOLUME)
                        .withBytes(400L << 30, 1000L << 30));
        assertThat(states(parts(Signal.NETWORKS))).isEqualTo("NETWORK_UP");
        assertThat(states(parts(Signal.GROUPS))).isEqualTo("GROUP_ONLINE GROUP_NOT_ONLINE");
        assertThat(requests)
                .filteredOn(request -> !request.contains("Type = 'File Share Witness'"))
                .noneMatch(request -> request.matches("(?s).*(PrivateProperties|\\* FROM \\w+_Resource\\b).*"));
        assertThat(parts(Signal.OWNERS))
                .containsExactly(ObservedPart.of(PartState.ROLE_OWNERS, "web", "hv1", "hv2")
                        .withBytes(512L << 20, 0));
    }

    @Test
    void theShareOfTheWitnessIsReadOnceAndItsVmIsFollowed() throws Exception {
        post("cluster/witness?share=%5C%5Cweb.drover.test%5Cquorum");
        advance(60);
        assertThat(signals.read(Signal.WITNESS).parts())
                .contains(ObservedPart.of(PartState.WITNESS_ON_VM, "web", "HV1"));

        play("cluster/drain?host=hv1 200");
        assertThat(states(signals.read(Signal.WITNESS).parts())).isEqualTo("WITNESS_ONLINE");
        assertThat(requests)
                .filteredOn(request -> request.contains("PrivateProperties"))
                .hasSize(1);
    }

    @Test
    void aClusterOnASanGetsNoStorageQuery() throws Exception {
        post("cluster?version=san");

        assertThat(parts(Signal.STORAGE)).isEmpty();
        assertThat(parts(Signal.POOL)).isEmpty();
        assertThat(requests).hasSize(2).noneMatch(request -> request.contains("MSFT_"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STORAGE  | cluster?version=s2d-2019 cluster/drain?host=hv2 2 | SPACES_DIRECT_BEFORE_2022 VIRTUAL_DISK_HEALTHY
        STORAGE  | cluster/drain?host=hv2 200 | SPACES_DIRECT VIRTUAL_DISK_DEGRADED REPAIR_WAITING
        STORAGE  | cluster?version=azure-local cluster/repair?host=hv2 | SPACES_DIRECT VIRTUAL_DISK_DEGRADED
        STORAGE  | cluster/repair?host=hv2 7 | SPACES_DIRECT VIRTUAL_DISK_DEGRADED REPAIR_WAITING
        STORAGE  | cluster?repairs=hanging cluster/repair?host=hv2 200 | SPACES_DIRECT VIRTUAL_DISK_DEGRADED REPAIR_RUNNING
        STORAGE  | cluster?repairs=translated cluster/repair?host=hv2 20 | SPACES_DIRECT VIRTUAL_DISK_DEGRADED ROUTINE_JOB
        STORAGE  | cluster?repairs=staying-listed cluster/repair?host=hv2 100 | SPACES_DIRECT VIRTUAL_DISK_HEALTHY
        STORAGE  | cluster?repairs=beside-optimize | SPACES_DIRECT VIRTUAL_DISK_HEALTHY ROUTINE_JOB
        STORAGE  | cluster/virtual-disk?state=unhealthy | SPACES_DIRECT VIRTUAL_DISK_INACCESSIBLE
        STORAGE  | cluster/virtual-disk?state=detached | SPACES_DIRECT VIRTUAL_DISK_INACCESSIBLE
        STORAGE  | cluster/virtual-disk?state=offline | SPACES_DIRECT VIRTUAL_DISK_OFFLINE
        POOL     | cluster/pool?health=2 | POOL_READ_ONLY
        POOL     | cluster/pool-disk?host=hv2&health=1 | POOL_WARNING POOL_DISK_WARNING
        POOL     | cluster/pool-disk?host=hv2&health=2 | POOL_WARNING POOL_DISK_LOST
        POOL     | cluster/pool-disk?host=hv2&health=2&retired=true host?host=hv1&disk-health=2 | POOL_HEALTHY
        POOL     | power-off?host=hv2 | POOL_WARNING POOL_DISK_LOST
        POOL     | cluster/storage-maintenance?host=hv2 power-off?host=hv2 | POOL_WARNING POOL_DISK_IN_MAINTENANCE
        WITNESS  | cluster/witness?state=failed | WITNESS_NOT_ONLINE
        WITNESS  | cluster/witness?state=offline | WITNESS_NOT_ONLINE
        WITNESS  | cluster?witness=false&forced=true | QUORUM_FORCED NO_WITNESS
        VOLUMES  | cluster/volume?backup=true&used=100 | VOLUME_SPACE VOLUME_IN_BACKUP
        NETWORKS | cluster/network?state=down | NETWORK_DOWN
        NETWORKS | cluster/network?state=partitioned&role=1 | NETWORK_PARTITIONED
        NETWORKS | cluster/network?state=down&role=0 cluster/interface?host=hv2&state=failed | UNUSED_NETWORK_DOWN
        NETWORKS | cluster/interface?host=hv2&state=unreachable | NETWORK_UP INTERFACE_DOWN
        GROUPS   | cluster/group?name=broker&type=4711&state=failed | GROUP_ONLINE GROUP_NOT_ONLINE GROUP_FAILED
        """)
    void eachStateIsRead(Signal signal, String steps, String expected) throws Exception {
        play(steps);

        assertThat(states(parts(signal))).isEqualTo(expected);
    }

    @Test
    void aRepairAfterAResumeCountsTheBytesThatBecameStale() throws Exception {
        play("cluster/drain?host=hv2 1 100 cluster/resume?host=hv2 50");

        ObservedPart repair = parts(Signal.STORAGE).get(2);
        assertThat(repair.state()).isEqualTo(PartState.REPAIR_RUNNING);
        assertThat(repair.totalBytes()).isGreaterThan(2000L << 20).isEqualTo(2 * repair.usedBytes());
        advance(50);
        assertThat(states(parts(Signal.STORAGE))).isEqualTo("SPACES_DIRECT VIRTUAL_DISK_HEALTHY");
    }

    @Test
    void aRoleHasTheOwnersOfAllItsResourcesAndNoMemoryWhileItIsOff() throws Exception {
        post(
                "vm/create?vm=db&host=hv1&folder=C:%5CClusterStorage%5CVolume1%5Cdb&on=false",
                "cluster/role?vm=db&possible=hv1");

        assertThat(parts(Signal.OWNERS)).contains(ObservedPart.of(PartState.ROLE_OWNERS, "db", "hv1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STORAGE  | MSCluster_Cluster MSFT_VirtualDisk Win32_OperatingSystem | MSFT_StorageJob
        POOL     | MSCluster_Cluster MSFT_StoragePool MSFT_PhysicalDisk |
        WITNESS  | MSCluster_Cluster MSCluster_Node MSCluster_ClusterToQuorumResource MSCluster_Resource |
        VOLUMES  | MSCluster_DiskPartition MSCluster_ClusterSharedVolumeToPartition | MSCluster_ClusterSharedVolume
        NETWORKS | MSCluster_Network MSCluster_NetworkInterface |
        GROUPS   | MSCluster_ResourceGroup |
        OWNERS   | MSCluster_Resource Win32_ComputerSystem | MSCluster_ResourceGroup
        """)
    void aClassThatIsAbsentDeniedOrEmptyIsNeverGood(Signal signal, String neverEmpty, String mayBeEmpty)
            throws Exception {
        for (String type : neverEmpty.split(" ", -1)) {
            assertUnknownWith(signal, type, "absent", "denied", "empty");
        }
        if (mayBeEmpty != null) {
            assertUnknownWith(signal, mayBeEmpty, "absent", "denied");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STORAGE  | MSCluster_Cluster.S2DEnabled MSFT_VirtualDisk.HealthStatus MSFT_StorageJob.JobState
        POOL     | MSFT_StoragePool.HealthStatus MSFT_PhysicalDisk.HealthStatus
        WITNESS  | MSCluster_Cluster.FixQuorum MSCluster_Node.NodeWeight MSCluster_Resource.State
        VOLUMES  | MSCluster_DiskPartition.TotalSize
        NETWORKS | MSCluster_Network.Role MSCluster_Network.State MSCluster_NetworkInterface.State
        GROUPS   | MSCluster_ResourceGroup.State
        """)
    void aDecidingValueThatIsMissingOrUnlistedIsNeverGood(Signal signal, String properties) throws Exception {
        post("cluster?repairs=beside-optimize");
        for (String property : properties.split(" ", -1)) {
            assertUnknownWith(signal, property, "absent", "fixed&value=77", "fixed&value=4294967295");
        }
    }

    private void assertUnknownWith(Signal signal, String name, String... faults) throws Exception {
        for (String fault : faults) {
            post("class?host=hv1&name=" + name + "&fault=" + fault);
            assertThat(signals.read(signal).trouble()).as(name + " " + fault).isNotEmpty();
        }
        post("class?host=hv1&fault=none&name=" + name);
        assertThat(parts(signal)).isNotEmpty();
    }

    @Test
    void whatOnlyExplainsMayBeMissingAndWhatWasReadCountsBesideAFailure() throws Exception {
        play("cluster/repair?host=hv2 20 class?name=MSFT_StorageJob.BytesTotal&fault=absent");
        assertThat(states(parts(Signal.STORAGE))).endsWith("REPAIR_RUNNING");

        post("class?name=MSFT_VirtualDisk&fault=denied");

        assertThat(states(signals.read(Signal.STORAGE).parts())).isEqualTo("SPACES_DIRECT REPAIR_RUNNING");
    }

    private RoleFacts facts(String role) {
        SignalReading reading = signals.read(Signal.OWNERS);
        assertThat(reading.trouble()).isEmpty();
        assertThat(reading.parts()).extracting(ObservedPart::name).contains(role);
        return reading.roles().get(role);
    }

    private String state() {
        return String.join("\n", hosts.site().cluster().describe());
    }

    /** Lets time pass, and returns the states that the VMs have had meanwhile. */
    private Set<EnabledState> statesDuring(int seconds) throws Exception {
        Set<EnabledState> seen = new HashSet<>();
        for (int i = 0; i < seconds; i++) {
            advance(1);
            hosts.site().hosts().stream()
                    .flatMap(host -> host.vms().stream().flatMap(vm -> host.vm(vm.id()).stream()))
                    .forEach(vm -> seen.add(vm.state()));
        }
        return seen;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster?move-threshold=2000                                        | LIVE      | RUNNING
            cluster?move-threshold=2001                                        | SAVE      | SAVED
            cluster?move-threshold=3001 cluster/role/move?role=web&type=live   | LIVE      | RUNNING
            cluster/role/move?role=web&type=save                               | SAVE      | SAVED
            cluster/role/move?role=web&type=force-shut-down                    | SHUT_DOWN | OFF
            cluster/role/move?role=web&type=turn-off                           | TURN_OFF  | OFF
            """)
    void aDrainMovesARoleInTheWayThatIsRead(String steps, DrainMove move, EnabledState onItsWay) throws Exception {
        play(steps);

        assertThat(facts("web")).isEqualTo(new RoleFacts(move, Optional.of(GroupDisks.NONE), ""));

        post("cluster/drain?host=hv1");
        assertThat(statesDuring(15))
                .filteredOn(List.of(EnabledState.RUNNING, EnabledState.SAVED, EnabledState.OFF)::contains)
                .containsOnly(EnabledState.RUNNING, onItsWay);
        assertThat(state()).contains("role web HV2 ONLINE");
    }

    private void addRoleWithOwnDisks() throws Exception {
        play("cluster/drive?host=hv1&drive=E: vm/create?vm=db&host=hv1&mib=512&folder=E:%5Cdb&with=pass-through-lun"
                + " cluster/role?vm=db cluster/role/disk?role=db&name=Data&drive=E:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster/drain?host=hv1 15", "cluster?resiliency=1 power-off?host=hv1 15"})
    void theDisksOfAGroupAreReadAndMoveWithItsRole(String steps) throws Exception {
        addRoleWithOwnDisks();

        assertThat(facts("db").disks()).contains(new GroupDisks(List.of("E:"), 1));
        assertThat(facts("web")).isEqualTo(RoleFacts.USUAL);

        play(steps);
        assertThat(state()).contains("role db HV2 ONLINE");
    }

    @ParameterizedTest
    @CsvSource({
        "MSCluster_ResourceType&fault=denied, UNKNOWN, true",
        "MSCluster_ResourceType&fault=empty, UNKNOWN, true",
        "MSCluster_ResourceGroup.Priority&fault=fixed&value=4294967295, UNKNOWN, true",
        "MSCluster_ResourceToDiskPartition&fault=absent, LIVE, false",
        "MSCluster_DiskPartition&fault=empty, LIVE, false",
        "MSCluster_Resource.State&fault=fixed&value=3, LIVE, false"
    })
    void aFactOfARoleThatCannotBeReadCostsNoOther(String fault, DrainMove move, boolean hasDisks) throws Exception {
        addRoleWithOwnDisks();
        post("class?name=" + fault);

        RoleFacts facts = facts("db");

        assertThat(facts.move()).isEqualTo(move);
        assertThat(facts.disks().isPresent()).isEqualTo(hasDisks);
        assertThat(facts.trouble()).isNotEmpty();
    }

    @Test
    void aNodeThatHasLostAVolumeSaysSoAndGetsNoRoleOnIt() throws Exception {
        FailoverCluster cluster = new FailoverCluster(new HostCalls(session));
        play("cluster/volume?host=hv2&state=no-access cluster/drain?host=hv1 15");

        assertThat(cluster.poll(Map.of()).orElseThrow().volumes())
                .containsExactly(new WindowsCluster.Volume(ClusterStorage.VOLUME, VolumeState.ONLINE));
        assertThat(state()).contains("role web HV1 ONLINE");

        post("cluster/volume?host=hv1&state=no-access");
        assertThat(cluster.poll(Map.of()).orElseThrow().volumes())
                .containsExactly(new WindowsCluster.Volume(ClusterStorage.VOLUME, VolumeState.NO_ACCESS));
    }

    @Test
    void aRecordingOfTheReadingsHasNoNames() throws Exception {
        play("cluster/virtual-disk?name=Payroll&state=healthy cluster/network?name=Payroll&state=up"
                + " cluster/group?name=Payroll&state=online cluster/repair?host=hv2 20");
        Stream.of(Signal.values()).forEach(this::parts);
        Scrubber scrubber = new Scrubber("hv1");
        String[] names = {"Payroll", "WINCLUSTER", "Volume1", "hv2", "web"};

        assertThat(String.join("", answers)).contains(names);
        assertThat(Stream.concat(requests.stream(), answers.stream()).map(scrubber::scrub))
                .allSatisfy(xml -> assertThat(xml).doesNotContain(names));
    }

    @Test
    void aListingCostsAllRowsOfItsClassAndASlowProviderAnswersAfterThatTime() throws Exception {
        post("cluster/slow-provider");

        CompletableFuture<SignalReading> reading =
                CompletableFuture.supplyAsync(() -> signals.read(Signal.GROUPS), task -> new Thread(task).start());

        // The query excludes the role, which is one of three groups.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> get("cluster/provider-time").startsWith("HV1 24\n"));
        assertThat(reading).isNotDone();
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            advance(1);
            return reading.isDone();
        });
        assertThat(reading.join().parts()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "5, true"})
    void aLongerLimitOfInspectReachesASlowProvider(int minutes, boolean isRead) throws Exception {
        post("class?fault=slow&name=MSCluster_ResourceGroup&seconds=30");
        HostCalls calls = new HostCalls(new ReadOnlySession(session, Duration.ofMinutes(minutes)));

        CompletableFuture<SignalReading> reading = CompletableFuture.supplyAsync(
                () -> new ClusterSignals(calls, List::of).read(Signal.GROUPS), task -> new Thread(task).start());
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    advance(5);
                    return reading.isDone();
                });

        assertThat(reading.join().isComplete()).as(reading.join().trouble()).isEqualTo(isRead);
    }

    @Test
    void nothingIsKnownOfASilentCluster() throws Exception {
        post("misbehave?name=cluster-silent");

        assertThat(Signal.values()).noneMatch(signal -> signals.read(signal).isComplete());
    }

    @ParameterizedTest
    @CsvSource({
        "STORAGE, MSFT_VirtualDisk, 230, true",
        "STORAGE, MSFT_VirtualDisk, 3000, false",
        "NETWORKS, MSCluster_Network, 30, false"
    })
    void onlyStorageMayTakeMinutes(Signal signal, String type, int seconds, boolean isRead) throws Exception {
        post("class?fault=slow&name=" + type + "&seconds=" + seconds);

        CompletableFuture<SignalReading> reading =
                CompletableFuture.supplyAsync(() -> signals.read(signal), task -> new Thread(task).start());
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    advance(5);
                    return reading.isDone();
                });

        assertThat(reading.join().isComplete()).as(reading.join().trouble()).isEqualTo(isRead);
    }
}
