package io.drover.engine.coordinator.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a round has counted and then changed is the same as if it had changed first and counted then. */
class OccupancyTest {
    private static final int CLUSTERS = 300;
    private static final int HOSTS = 4;
    private static final int VMS = 12;
    private static final int CHANGES = 25;

    @Test
    void changesAfterTheCountAreCountedAsWell() {
        for (long seed = 1; seed <= CLUSTERS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ClusterView view = cluster(random).view();
            List<Consumer<Round>> changes = new ArrayList<>();
            for (int i = 0; i < CHANGES; i++) {
                changes.add(change(random));
            }
            Round countedFirst = new Round(view);
            assertThat(countedFirst.hosts()).hasSize(HOSTS);
            changes.forEach(change -> change.accept(countedFirst));
            Round countedLast = new Round(view);
            changes.forEach(change -> change.accept(countedLast));

            assertThat(countedFirst.hosts()).as("seed %d", seed).isEqualTo(countedLast.hosts());
            assertThat(countedFirst.migrations()).as("seed %d", seed).isEqualTo(countedLast.migrations());
            assertThat(countedFirst.busy()).as("seed %d", seed).isEqualTo(countedLast.busy());
            for (NodeId node : view.nodes().keySet()) {
                assertThat(countedFirst.migrationsOf(node))
                        .as("seed %d, %s", seed, node)
                        .isEqualTo(countedLast.migrationsOf(node));
            }
        }
    }

    private static ClusterModel cluster(SplittableRandom random) {
        ClusterModel cluster = ClusterModel.of(HOSTS);
        for (int number = 1; number <= VMS; number++) {
            if (random.nextBoolean()) {
                cluster.running("vm" + number, node(random).value(), 2);
            } else {
                cluster.off(Specs.of("vm" + number, 2));
            }
        }
        return cluster.ticks(random.nextInt(3));
    }

    private static NodeId node(SplittableRandom random) {
        return new NodeId("hv" + (1 + random.nextInt(HOSTS)));
    }

    private static Consumer<Round> change(SplittableRandom random) {
        VmId vm = new VmId("vm" + (1 + random.nextInt(VMS)));
        NodeId node = node(random);
        int other = 1 + random.nextInt(HOSTS - 1);
        NodeId target = new NodeId("hv" + (1 + (Integer.parseInt(node.value().substring(2)) - 1 + other) % HOSTS));
        OperationId operation = new OperationId("1-1");
        return switch (random.nextInt(8)) {
            case 0 -> round -> round.plan(vm, node);
            case 1 -> round -> round.unplan(vm);
            case 2 -> round -> round.keepMemory(vm, node);
            case 3 -> round -> round.put(record(round, vm).assignedTo(node));
            case 4 -> round -> round.put(record(round, vm).assignedTo(node).claimedBy(node, 1));
            case 5 -> round -> round.put(record(round, vm).stopped(node));
            case 6 ->
                round -> round.put(record(round, vm)
                        .assignedTo(node)
                        .claimedBy(node, 1)
                        .withStopRequest(new StopRequest(operation, StopRequest.Way.SHUT_DOWN))
                        .withDesired(DesiredState.RUNNING));
            default ->
                round -> round.put(record(round, vm)
                        .assignedTo(node)
                        .claimedBy(node, 1)
                        .migrating(new Phase.Migrating(node, 1, target, operation, 1)));
        };
    }

    private static VmRecord record(Round round, VmId vm) {
        return round.vm(vm).orElseThrow();
    }
}
