package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.status.FailoverEstimate;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the estimates of {@code drover validate} with a simulated loss of power. */
class EstimateAccuracyTest {
    private static final long GIB = 1L << 30;
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final int VMS_PER_HOST = 12;

    /** Six starts follow each other. Each takes 0.4 to 1.2 s in the simulator, and 1 s in the estimate. */
    private static final Duration TOLERANCE = Duration.ofSeconds(3);

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void eachVmRunsAgainWhenItWasEstimatedTo(boolean hasDevices, boolean coordinatorFails) {
        SimCluster cluster = new SimCluster(plan(hasDevices), 1, 0);
        cluster.runUntil(MINUTE);
        ClusterView view = cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .orElseThrow();
        NodeId host = view.nodes().keySet().stream()
                .filter(node -> view.findings().self().orElseThrow().equals(node) == coordinatorFails)
                .findFirst()
                .orElseThrow();
        Map<VmId, Duration> estimated = new TreeMap<>();
        for (VmRecord vm : view.vms().placedOn(host)) {
            FailoverEstimate estimate = Validation.failoverOf(vm, view)
                    .flatMap(Validation.Outlook::estimate)
                    .orElseThrow();
            estimated.put(
                    vm.id(), estimate.knownAfterPowerLoss().or(estimate::total).orElseThrow());
        }

        Map<VmId, Duration> measured = new TreeMap<>();
        cluster.machine(host).powerOff("it loses its power");
        cluster.runUntil(2 * MINUTE, () -> {
            Duration elapsed = Duration.ofNanos(cluster.world().kernel().now() - MINUTE);
            estimated.keySet().stream()
                    .filter(vm -> !cluster.ledger().account(vm).hosts().isEmpty())
                    .forEach(vm -> measured.putIfAbsent(vm, elapsed));
            return measured.size() == estimated.size();
        });

        assertThat(measured)
                .hasSize(VMS_PER_HOST)
                .allSatisfy((vm, time) ->
                        assertThat(estimated.get(vm)).as(vm.value()).isCloseTo(time, TOLERANCE));
    }

    /** Each host's VMs queue for single start slots, and its last VM starts 10 s after its first. */
    private static ClusterPlan plan(boolean hasDevices) {
        List<ClusterPlan.Node> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(number ->
                        new ClusterPlan.Node(new NodeId("node" + number), 64 * GIB, 64, true, hasDevices, false, 0))
                .toList();
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        for (ClusterPlan.Node node : nodes) {
            for (int number = 1; number <= VMS_PER_HOST; number++) {
                Map<String, String> settings =
                        number == VMS_PER_HOST ? Map.of("startAfter", node.id() + "-1") : Map.of("readyAfter", "10s");
                VmSpec vm = VmSpec.SETTINGS.with(
                        VmSpec.of(new VmId(node.id() + "-" + number), GIB), VmSpec.SETTINGS.parse(settings));
                vms.add(new ClusterPlan.Vm(vm, Optional.of(node.id()), true));
            }
        }
        ClusterSettings settings = ClusterSettings.SETTINGS.with(
                ClusterSettings.DEFAULTS.upToDate(),
                ClusterSettings.SETTINGS.parse(Map.of("failover.startsPerNode", "1")));
        return new ClusterPlan(nodes, vms, settings, 3, 100, false);
    }
}
