package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.operation.Operation;
import io.drover.model.update.DrainPolicy;
import io.drover.sim.checks.Checks;
import io.drover.sim.shell.LargeCluster;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts with hundreds of VMs in the simulator, with every invariant checked. */
@Tag("extended")
class LargeHostTest {
    private static final long SECOND = 1_000_000_000L;
    private static final NodeId LARGE = LargeCluster.host(5);

    @Test
    void allVmsOfADeadHostAreGivenAwayWithinSecondsOfTheProof() {
        assertGivenAway(200, 2);
    }

    /** Long, because each invariant is checked for each VM after each step. */
    @Tag("campaign")
    @Test
    void aThousandVmsAreGivenAwayWithinSecondsToo() {
        assertGivenAway(1000, 5);
    }

    private static void assertGivenAway(int vms, int seconds) {
        SimCluster cluster =
                new LargeCluster().hosts(4, 0, vms).hosts(1, vms, 0).start(1);
        Checks checks = Checks.of(cluster);
        Ensemble records = cluster.world().ensemble();
        pass(cluster, 20 * SECOND);

        cluster.machine(LARGE).powerOff("the test says so");
        cluster.runUntil(
                120 * SECOND,
                () -> records.truth(RecordKey.of(LARGE)).orElseThrow().fencing() == FencingState.FENCED);
        pass(cluster, seconds * SECOND);

        assertThat(records.truth(RecordKind.VMS))
                .hasSize(vms)
                .allSatisfy(vm -> assertThat(vm.phase().nodes()).hasSize(1).doesNotContain(LARGE));
        assertThat(checks.violations()).isEmpty();
    }

    @Test
    void aDrainThatIsStoredInPagesOutlivesItsCoordinators() {
        assertDrainOutlivesCoordinators(1);
    }

    /** Long, because each seed moves 80 VMs again. */
    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4, 5})
    void aDrainOutlivesRestartsAtOtherMoments(long seed) {
        assertDrainOutlivesCoordinators(seed);
    }

    private static void assertDrainOutlivesCoordinators(long seed) {
        SimCluster cluster = new LargeCluster().hosts(4, 0, 40).hosts(1, 80, 0).start(seed);
        Checks checks = Checks.of(cluster);
        SplittableRandom random = new SplittableRandom(seed);
        pass(cluster, 20 * SECOND);

        cluster.console()
                .submit(
                        new Request.Drain(
                                new Request.Context("admin", "", false, ""),
                                LARGE,
                                Optional.empty(),
                                Optional.of(Duration.ofHours(1)),
                                DrainPolicy.DEFAULT),
                        refusal -> {});
        for (int i = 0; i < 3; i++) {
            pass(cluster, SECOND + random.nextLong(10 * SECOND));
            cluster.coordinator()
                    .ifPresent(agent -> cluster.restart(agent.machine().id()));
        }
        pass(cluster, 600 * SECOND);

        ClusterView view =
                cluster.coordinator().orElseThrow().node().seat().view().orElseThrow();
        assertThat(view.epoch()).isGreaterThan(1);
        assertThat(view.operations().values()).extracting(Operation::message).containsExactly("80 of 80 moved");
        assertThat(view.vms().on(LARGE)).isEmpty();
        assertThat(cluster.world().ensemble().truth(RecordKind.STEPS)).hasSize(3);
        assertThat(checks.violations()).isEmpty();
    }

    private static void pass(SimCluster cluster, long nanos) {
        cluster.runUntil(cluster.world().kernel().now() + nanos);
    }
}
