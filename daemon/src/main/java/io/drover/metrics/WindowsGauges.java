package io.drover.metrics;

import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.WindowsCluster;
import io.drover.proto.v1.WindowsClusterPart;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Gauges for the nodes, roles and volumes of Windows failover clusters. One that does not answer has none. */
final class WindowsGauges {
    private final PrometheusRegistry registry;
    private final Supplier<GetStatusResponse> picture;

    private WindowsGauges(PrometheusRegistry registry, Supplier<GetStatusResponse> picture) {
        this.registry = registry;
        this.picture = picture;
    }

    /** Registers the gauges, which read the current scrape's snapshot. */
    static void register(PrometheusRegistry registry, Supplier<GetStatusResponse> picture) {
        WindowsGauges gauges = new WindowsGauges(registry, picture);
        gauges.states("node", WindowsCluster::getNodesList, WindowsClusterPart::getName, WindowsNodeState.values());
        // The VMs of two roles may have one name.
        gauges.states("role", WindowsCluster::getRolesList, WindowsClusterPart::getGroup, RoleState.values());
        gauges.states("volume", WindowsCluster::getVolumesList, WindowsClusterPart::getName, VolumeState.values());
        gauges.gauge(
                "role_info",
                "1 for each role, with its VM and the Windows node that has it.",
                List.of("role", "vm", "node"),
                (cluster, out) -> cluster.getRolesList()
                        .forEach(role ->
                                out.call(1, cluster.getName(), role.getGroup(), role.getName(), role.getOwner())));
        gauges.bytes("used", "Space in use on", WindowsClusterPart::getUsedBytes);
        gauges.bytes("size", "Size of", WindowsClusterPart::getTotalBytes);
    }

    private void states(
            String kind,
            Function<WindowsCluster, List<WindowsClusterPart>> parts,
            Function<WindowsClusterPart, String> name,
            WindowsState[] states) {
        String help = "State of the " + kind + " in its Windows cluster: "
                + String.join(", ", Stream.of(states).map(WindowsGauges::label).toList()) + ".";
        gauge(kind + "_state", help, List.of(kind, "state"), (cluster, out) -> {
            for (WindowsClusterPart part : parts.apply(cluster)) {
                for (WindowsState state : states) {
                    boolean is = part.getState().equals(state.text());
                    out.call(is ? 1 : 0, cluster.getName(), name.apply(part), label(state));
                }
            }
        });
    }

    private void bytes(String name, String what, ToLongFunction<WindowsClusterPart> figure) {
        gauge(
                "volume_" + name + "_bytes",
                what + " the Cluster Shared Volume; absent if unknown.",
                List.of("volume"),
                (cluster, out) -> cluster.getVolumesList().stream()
                        .filter(volume -> volume.getTotalBytes() > 0)
                        .forEach(volume ->
                                out.call((double) figure.applyAsLong(volume), cluster.getName(), volume.getName())));
    }

    /** Prometheus setups often add a label "cluster" of their own. */
    private void gauge(
            String name,
            String help,
            List<String> labels,
            BiConsumer<WindowsCluster, GaugeWithCallback.Callback> values) {
        GaugeWithCallback.builder()
                .name("drover_windows_" + name)
                .help(help)
                .labelNames(Stream.concat(Stream.of("windows_cluster"), labels.stream())
                        .toArray(String[]::new))
                .callback(out -> picture.get().getWindowsClustersList().forEach(cluster -> values.accept(cluster, out)))
                .register(registry);
    }

    private static String label(WindowsState state) {
        return state.text().replace(' ', '_');
    }
}
