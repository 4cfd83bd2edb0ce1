package io.drover.engine.coordinator;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.report.CopyReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicatedCopy;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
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
    private final Map<String, Replication> primaries = new HashMap<>();
    private final Map<VmId, CopyReport> oldCopies = new HashMap<>();
    private final Map<String, List<ReplicaResult>> results = new HashMap<>();
    private boolean hasTested;

    /** Each VM needs 4 GiB, and hv2 has 16. */
    public ReplicaPairModel(int hosts) {
        cluster = ClusterModel.of(hosts).host("hv2", 16);
        cluster.settings(cluster.settings().upToDate());
        for (String vm : List.of("app", "db")) {
            cluster.running(local(vm, 4), "hv1");
            primaries.put(key(vm), COPY.withRole(ReplicationRole.PRIMARY));
            replicas.put(key(vm), COPY);
            copies.put(new VmId(vm), new CopyReport(GuestState.OFF, "R:\\" + vm + ".vmcx", ReplicationRole.STANDBY));
        }
        report();
        cluster.ticks(25);
    }

    /** Returns a VM on local disks. */
    public static VmSpec local(String name, long gib) {
        return Specs.of(name, gib)
                .knownAs(name, "D:\\" + name + ".vmcx")
                .withProtectionLevel(ProtectionLevel.MOVED)
                .withUnleased(true)
                .withTraits(new VmTraits("hv1", 0, List.of(MobilityLimit.LOCAL_FILES), List.of(), 0));
    }

    private static String key(String vm) {
        return vm.toUpperCase(Locale.ROOT);
    }

    private void report() {
        report("hv1", oldCopies, primaries);
        report("hv2", copies, replicas);
    }

    private void report(String host, Map<VmId, CopyReport> others, Map<String, Replication> survey) {
        cluster.host(host)
                .offers(HostAbilities.UNKNOWN
                        .withComputer(host)
                        .withHasTestedPlannedFailover(hasTested)
                        .withCopies(Set.copyOf(others.keySet()))
                        .withCopyReports(Map.copyOf(others))
                        .withReplications(Map.copyOf(survey))
                        .withReplicaResults(results.getOrDefault(host, List.of())));
    }

    /** Orders a planned failover to hv2. It advances only by {@link #obey}. */
    public OperationId failOverAsPlanned(String vm) {
        return cluster.begin(Requests.migrateTo(vm, "hv2", MoveKind.RESTART));
    }

    /** Both hosts carry out their current orders for planned failovers. */
    public void obey() {
        ClusterView view = cluster.view();
        for (String host : List.of("hv1", "hv2")) {
            List<ReplicaOrder> orders = ReplicaOrders.due(
                    () -> view,
                    view.vms(),
                    view.operations().values(),
                    cluster.host(host).report());
            results.put(
                    host,
                    orders.stream()
                            .map(order -> carryOut(order, host.equals("hv1")))
                            .toList());
        }
        report();
    }

    private ReplicaResult carryOut(ReplicaOrder order, boolean isSource) {
        String vm = order.vm().value();
        switch (order.kind()) {
            case ReplicaOrder.Kind.FAIL_OVER -> {
                promote(vm);
                survey(vm);
                cluster.host("hv1").forget(vm);
                return ReplicaResult.success(order);
            }
            case ReplicaOrder.Kind.SYNCHRONIZE ->
                primaries.put(
                        key(vm),
                        COPY.withRole(ReplicationRole.PRIMARY).withState(ReplicationState.PREPARED_FOR_FAILOVER));
            case ReplicaOrder.Kind.REVERSE -> {
                replicas.put(key(vm), COPY.withRole(ReplicationRole.PRIMARY));
                primaries.put(key(vm), COPY);
                oldCopies.put(
                        order.vm(), new CopyReport(GuestState.OFF, "D:\\" + vm + ".vmcx", ReplicationRole.STANDBY));
            }
            default -> {}
        }
        Replication copy = Objects.requireNonNull((isSource ? primaries : replicas).get(key(vm)));
        return ReplicaResult.success(
                order, new ReplicatedCopy(copy.role(), copy.state(), true, true), ReplicaResult.COMPLETE);
    }

    /** Both hosts have passed the test of a planned failover. */
    public void rehearse() {
        hasTested = true;
        report();
    }

    /** Changes what hv1 reports about its primary of a VM. */
    public void primaryIs(String vm, UnaryOperator<Replication> change) {
        primaries.put(key(vm), change.apply(Objects.requireNonNull(primaries.get(key(vm)))));
        report();
    }

    /** Changes what hv2 reports about its replica of a VM. */
    public void replicaIs(String vm, UnaryOperator<Replication> change) {
        replicas.put(key(vm), change.apply(Objects.requireNonNull(replicas.get(key(vm)))));
        report();
    }

    /** After a failover, hv1 lists its primary of a VM as a copy that is off. */
    public void leaveOldCopy(String vm) {
        leaveOldCopy(vm, GuestState.OFF);
    }

    public void leaveOldCopy(String vm, GuestState state) {
        cluster.host("hv1").forget(vm);
        oldCopies.put(new VmId(vm), new CopyReport(state, "D:\\" + vm + ".vmcx", ReplicationRole.PRIMARY));
        report();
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
