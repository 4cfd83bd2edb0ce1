package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmSpec;
import io.drover.sim.checks.Checks;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.LivenessCheck;
import io.drover.sim.scenario.Stage;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Five to seven hosts end one after another, each in order or by a crash, down to one. They return in another order. In
 * two of three runs, the agents replace the ZooKeeper servers.
 */
@Tag("search")
class DwindlingTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long GIB = 1L << 30;

    /** {@code -Ddrover.dwindling.seeds=5000} plays more, and {@code -Ddrover.dwindling.first=26} others. */
    static LongStream seeds() {
        long first = Long.getLong("drover.dwindling.first", 1);
        return LongStream.range(first, first + Long.getLong("drover.dwindling.seeds", 25));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLastHostRunsAllVmsAndAllHostsReturn(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        boolean replacesServers = random.nextInt(3) > 0;
        List<NodeId> nodes = IntStream.rangeClosed(1, replacesServers ? 5 + random.nextInt(3) : 5)
                .mapToObj(number -> new NodeId("node" + number))
                .collect(Collectors.toCollection(ArrayList::new));
        ClusterPlan plan = replacesServers ? plan(nodes).replacingServersAfter(Duration.ofSeconds(10)) : plan(nodes);
        SimCluster cluster = new SimCluster(plan, seed, 0);
        Checks checks = Checks.of(cluster);
        Stage stage = new Stage(cluster);
        Collections.shuffle(nodes, random);
        List<NodeId> lost = nodes.subList(1, nodes.size());
        pass(cluster, 30);

        for (NodeId node : lost) {
            stage.perform(random.nextBoolean() ? new Act.Shutdown(node) : new Act.Power(node, false));
            pass(cluster, 60);
            if (!runsAllVms(cluster)) {
                stage.perform(new Act.ForceQuorum());
                pass(cluster, 60);
            }
            assertThat(runsAllVms(cluster))
                    .as("after the loss of %s: %s", node, stage.answers())
                    .isTrue();
            assertThat(LivenessCheck.servers(cluster))
                    .as("after the loss of %s", node)
                    .isEmpty();
        }
        Collections.shuffle(lost, random);
        for (NodeId node : lost) {
            stage.perform(new Act.Power(node, true));
            pass(cluster, random.nextInt(10));
        }
        pass(cluster, 90);

        assertThat(checks.violations()).isEmpty();
        assertThat(LivenessCheck.objection(cluster)).isEmpty();
        assertThat(cluster.world()
                        .ensemble()
                        .truth(RecordKey.VOTERS)
                        .orElseThrow()
                        .members())
                .hasSize(5);
        assertThat(cluster.world().ensemble().truth(RecordKey.CONFIG).flatMap(ClusterSettings::forcedQuorum))
                .isEmpty();
    }

    private static void pass(SimCluster cluster, int seconds) {
        cluster.runUntil(cluster.world().kernel().now() + seconds * SECOND);
    }

    private static boolean runsAllVms(SimCluster cluster) {
        return cluster.plan().vms().stream()
                .allMatch(vm -> cluster.ledger().account(vm.spec().id()).hosts().size() == 1);
    }

    private static ClusterPlan plan(List<NodeId> nodes) {
        return new ClusterPlan(
                nodes.stream()
                        .map(node -> new ClusterPlan.Node(node, 64 * GIB, 16, true, false, false, 0))
                        .toList(),
                nodes.stream()
                        .map(node ->
                                new ClusterPlan.Vm(VmSpec.of(new VmId("vm-of-" + node), GIB), Optional.of(node), true))
                        .toList(),
                ClusterSettings.UNSTORED,
                5,
                400,
                false);
    }
}
