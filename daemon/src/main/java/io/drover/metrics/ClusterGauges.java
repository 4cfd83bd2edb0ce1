package io.drover.metrics;

import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.vm.Protection;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationKind;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.ReplicationStatus;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gauges for this agent's view of the cluster, using one snapshot per scrape. Each state has its own 0 or 1 gauge, so
 * that rules can select it by name.
 */
final class ClusterGauges {
    private final PrometheusRegistry registry;
    private final Supplier<GetStatusResponse> picture;
    private final Supplier<List<ProbeStatus>> probes;

    /**
     * Registers the gauges.
     *
     * @param picture the current scrape's snapshot, shared by all gauges
     * @param probes the results of this node's probes
     */
    ClusterGauges(
            PrometheusRegistry registry, Supplier<GetStatusResponse> picture, Supplier<List<ProbeStatus>> probes) {
        this.registry = registry;
        this.picture = picture;
        this.probes = probes;
        registerCluster();
        registerNodes();
        registerProbes();
        registerValidation();
        registerReplication();
    }

    private void registerCluster() {
        gauge(
                "drover_quorate",
                "Whether ZooKeeper answers.",
                List.of(),
                callback -> callback.call(picture.get().getQuorate() ? 1 : 0));
        gauge("drover_cluster_health", "Overall health of the cluster.", List.of("health"), callback -> {
            for (ClusterHealth health : Labels.known(ClusterHealth.class)) {
                boolean is = picture.get().getHealth() == health;
                callback.call(is ? 1 : 0, Labels.of(health, "cluster_health_"));
            }
        });
        gauge("drover_voters_spare", "Voters that may still fail; negative without a quorum.", List.of(), callback -> {
            if (picture.get().hasQuorum()) {
                callback.call(picture.get().getQuorum().getSpare());
            }
        });
        gauge("drover_vms", "VMs by state.", List.of("state"), callback -> {
            Map<VmState, Long> counts = counts(picture.get().getVmsList(), VmStatus::getState);
            for (VmState state : Labels.known(VmState.class)) {
                callback.call(counts.getOrDefault(state, 0L), Labels.of(state, "vm_state_"));
            }
        });
        gauge("drover_operations", "Operations that run or ended recently.", List.of("kind", "state"), callback -> {
            Map<List<String>, Long> counts =
                    counts(picture.get().getOperationsList(), operation -> operationLabels(operation));
            for (OperationKind kind : Labels.known(OperationKind.class)) {
                for (OperationState state : Labels.known(OperationState.class)) {
                    List<String> labels = operationLabels(kind, state);
                    callback.call(counts.getOrDefault(labels, 0L), labels.toArray(String[]::new));
                }
            }
        });
    }

    private void registerNodes() {
        gauge(
                "drover_node_state",
                "State of the node, as the coordinator sees it.",
                List.of("node", "state"),
                callback -> {
                    for (NodeStatus node : picture.get().getNodesList()) {
                        for (NodeState state : Labels.known(NodeState.class)) {
                            callback.call(
                                    node.getState() == state ? 1 : 0, node.getName(), Labels.of(state, "node_state_"));
                        }
                    }
                });
        gauge("drover_node_heartbeat_age_seconds", "Time since the node's last report.", List.of("node"), callback -> {
            for (NodeStatus node : picture.get().getNodesList()) {
                if (node.hasHeardAgo()) {
                    double age =
                            node.getHeardAgo().getSeconds() + node.getHeardAgo().getNanos() / 1e9;
                    callback.call(age, node.getName());
                }
            }
        });
        nodeGauge(
                "drover_drain_remaining",
                "VMs and roles that a drain still has to move off.",
                node -> node.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS
                        ? Stream.concat(node.getVmsList().stream(), node.getWindows().getRolesList().stream())
                                .distinct()
                                .count()
                        : 0);
        nodeGauge(
                "drover_node_hardware_faults", "Hardware faults that nobody has cleared.", NodeStatus::getFaultsCount);
        gauge(
                "drover_node_last_update_timestamp_seconds",
                "When a rolling update last updated the host, in Unix time; 0 if none is on record.",
                List.of("node"),
                callback -> picture.get().getNodesList().stream()
                        .filter(node -> !node.getWitness())
                        .forEach(node ->
                                callback.call((double) node.getUpdatedAt().getSeconds(), node.getName())));
        nodeGauge("drover_node_vms", "VMs that the node owns.", NodeStatus::getVmsCount);
        nodeGauge("drover_node_memory_available_bytes", "Memory that the node can still give to VMs.", node ->
                (double) node.getMemoryAvailable());
    }

    private void registerValidation() {
        gauge(
                "drover_node_drainable",
                "Whether the node could be drained now.",
                List.of("node"),
                callback -> picture.get().getNodesList().stream()
                        .filter(NodeStatus::hasDrain)
                        .forEach(node -> callback.call(node.getDrain().getPossible() ? 1 : 0, node.getName())));
        gauge(
                "drover_vms_failover",
                "VMs by whether they would run again if their host failed now.",
                List.of("possible"),
                callback -> {
                    Map<Boolean, Long> counts = picture.get().getVmsList().stream()
                            .filter(VmStatus::hasFailover)
                            .collect(Collectors.partitioningBy(
                                    vm -> vm.getFailover().getPossible(), Collectors.counting()));
                    counts.forEach((isPossible, count) -> callback.call(count, isPossible.toString()));
                });
        gauge(
                "drover_vms_protection",
                "VMs that should run, by their kind of protection.",
                List.of("protection"),
                callback -> {
                    for (Protection protection : Protection.values()) {
                        callback.call(
                                (double) VmProtection.count(picture.get().getVmsList(), protection),
                                protection.label());
                    }
                });
    }

    private void registerReplication() {
        gauge(
                "drover_vm_replication_info",
                "1 for each VM that uses Hyper-V Replica.",
                List.of("vm", "health", "role", "state", "peer"),
                callback -> replicatedVms().forEach(vm -> {
                    ReplicationStatus status = vm.getReplication();
                    callback.call(
                            1, vm.getName(), status.getHealth(), status.getRole(), status.getState(), status.getPeer());
                }));
        gauge(
                "drover_vm_replication_age_seconds",
                "Time since the last copy reached the VM's replica; absent if unknown.",
                List.of("vm"),
                callback -> replicatedVms()
                        .filter(vm -> vm.getReplication().hasAge())
                        .forEach(vm -> callback.call(
                                (double) vm.getReplication().getAge().getSeconds(), vm.getName())));
    }

    private Stream<VmStatus> replicatedVms() {
        return picture.get().getVmsList().stream().filter(VmStatus::hasReplication);
    }

    private void nodeGauge(String name, String help, ToDoubleFunction<NodeStatus> value) {
        gauge(
                name,
                help,
                List.of("node"),
                callback -> picture.get()
                        .getNodesList()
                        .forEach(node -> callback.call(value.applyAsDouble(node), node.getName())));
    }

    private void registerProbes() {
        gauge(
                "drover_probe_level",
                "Result of this node's health check: 0 healthy, 1 warning, 2 critical, 3 fatal.",
                List.of("probe"),
                callback -> {
                    for (ProbeStatus probe : probes.get()) {
                        callback.call(figure(probe.level()), probe.name());
                    }
                });
    }

    private static int figure(HealthLevel level) {
        return switch (level) {
            case HEALTHY -> 0;
            case WARNING -> 1;
            case CRITICAL -> 2;
            case FATAL -> 3;
        };
    }

    private void gauge(String name, String help, List<String> labels, Consumer<GaugeWithCallback.Callback> callback) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels.toArray(String[]::new))
                .callback(callback)
                .register(registry);
    }

    private static List<String> operationLabels(OperationRecord operation) {
        return operationLabels(operation.getKind(), operation.getState());
    }

    private static List<String> operationLabels(OperationKind kind, OperationState state) {
        return List.of(Labels.of(kind, "operation_kind_"), Labels.of(state, "operation_state_"));
    }

    private static <T, K> Map<K, Long> counts(List<T> things, Function<T, K> key) {
        return things.stream().collect(Collectors.groupingBy(key, Collectors.counting()));
    }
}
