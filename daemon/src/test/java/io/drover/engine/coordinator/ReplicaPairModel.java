package io.drover.engine.coordinator;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.report.CopyReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The VMs app and db run on the local disks of hv1, and hv2 has their replicas. Any third host only votes. */
public final class ReplicaPairModel {
    /** How old the data in each replica is. */
    public static final Duration DATA_AGE = Duration.ofSeconds(40);

    private static final Replication COPY = Replication.unknown(ReplicationRole.STANDBY)
            .withState(ReplicationState.REPLICATING)
            .withStartAction(StartAction.NOTHING)
            .withIsReplicaServer(true)
            .withAge(Optional.of(Duration.ofSeconds(10)))
            .withDataAge(Optional.of(DATA_AGE));

    public final ClusterModel cluster;

    private final Map<VmId, CopyReport> copies = new HashMap<>();
    private final Map<String, Replication> replicas = new HashMap<>();

    /** Each VM needs 4 GiB, and hv2 has 16. */
    public ReplicaPairModel(int hosts) {
        cluster = ClusterModel.of(hosts).host("hv2", 16);
        cluster.settings(cluster.settings().withFeatureLevel(FeatureLevel.NEWEST));
        Map<String, Replication> primaries = new HashMap<>();
        for (String vm : List.of("app", "db")) {
            cluster.running(local(vm, 4), "hv1");
            primaries.put(key(vm), COPY.withRole(ReplicationRole.PRIMARY));
            replicas.put(key(vm), COPY);
            copies.put(new VmId(vm), new CopyReport(GuestState.OFF, "R:\\" + vm + ".vmcx", ReplicationRole.STANDBY));
        }
        cluster.host("hv1").offers(HostAbilities.UNKNOWN.withComputer("hv1").withReplications(primaries));
        report();
        cluster.ticks(25);
    }

    /** Returns a VM on local disks. */
    public static VmSpec local(String name, long gib) {
        return Specs.of(name, gib)
                .knownAs(name, "D:\\" + name + ".vmcx")
                .withCare(ProtectionLevel.MOVED)
                .withUnleased(true)
                .withTraits(new VmTraits("hv1", 0, List.of(MobilityLimit.LOCAL_FILES), List.of(), 0));
    }

    private static String key(String vm) {
        return vm.toUpperCase(Locale.ROOT);
    }

    private void report() {
        cluster.host("hv2")
                .offers(HostAbilities.UNKNOWN
                        .withComputer("hv2")
                        .withCopies(Set.copyOf(copies.keySet()))
                        .withCopyReports(Map.copyOf(copies))
                        .withReplications(Map.copyOf(replicas)));
    }

    /** Orders an unplanned failover. */
    public OperationId failOver(String... vms) {
        return cluster.begin(new Request.FailOverReplicas(
                Requests.ADMIN, Stream.of(vms).map(VmId::new).toList(), Optional.empty(), false));
    }

    /** Hyper-V has failed over to these replicas, and hv2 lists them as guests. */
    public void promote(String... vms) {
        for (String vm : vms) {
            copies.remove(new VmId(vm));
            cluster.host("hv2").guest(vm, GuestState.OFF, 4).identifies(vm, vm);
        }
        report();
    }

    /** A survey of hv2 shows that it has failed over to these replicas. */
    public void survey(String... vms) {
        for (String vm : vms) {
            replicas.put(key(vm), COPY.withRole(ReplicationRole.PROMOTED).withState(ReplicationState.FAILED_OVER));
        }
        report();
    }

    public GetStatusResponse status() {
        return StatusResponses.of(cluster.view(), key -> Optional.empty()).build();
    }
}
