package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.settings.BalanceMode;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.DesiredState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A week of changing load: office VMs run by day, batch VMs by night, and others come and go at random. */
class AutomaticBalanceTest extends AffinityRulesFixture {
    private static final Duration STEP = Duration.ofMinutes(30);
    private static final int STEPS_A_DAY = 48;

    private record Week(double meanGap, List<Operation> balances) {}

    private static Week week(BalanceMode mode) {
        ClusterModel cluster = with(ClusterModel.of(4), PlacementPolicy.DEFAULTS.withBalance(mode));
        for (int i = 0; i < 8; i++) {
            cluster.running("office" + i, "hv1", 6)
                    .running("batch" + i, "hv2", 5)
                    .running("other" + i, "hv" + (3 + i % 2), 4);
        }
        SplittableRandom random = new SplittableRandom(1);
        Map<OperationId, Operation> balances = new LinkedHashMap<>();
        double gaps = 0;
        for (int step = 0; step < 7 * STEPS_A_DAY; step++) {
            int hour = step % STEPS_A_DAY / 2;
            for (int i = 0; i < 8; i++) {
                run(cluster, "office" + i, hour >= 8 && hour < 18);
                run(cluster, "batch" + i, hour < 5);
            }
            if (random.nextInt(3) == 0) {
                run(cluster, "other" + random.nextInt(8), random.nextBoolean());
            }
            pass(cluster.quiet());
            cluster.operations().values().stream()
                    .filter(Operation::isBalance)
                    .forEach(each -> balances.put(each.id(), each));
            DoubleSummaryStatistics shares = cluster.hosts().values().stream()
                    .mapToDouble(host -> (double) host.memoryHeld() / host.memory())
                    .summaryStatistics();
            gaps += shares.getMax() - shares.getMin();
        }
        return new Week(gaps / (7 * STEPS_A_DAY), List.copyOf(balances.values()));
    }

    private static void run(ClusterModel cluster, String vm, boolean isOn) {
        if (isOn != (cluster.vm(vm).desired() == DesiredState.RUNNING)) {
            cluster.begin(isOn ? Requests.start(vm) : Requests.stop(vm));
        }
    }

    /** Skips half an hour in which leases are renewed and nothing else happens. */
    private static void pass(ClusterModel cluster) {
        cluster.now = cluster.now.plus(STEP).truncatedTo(ChronoUnit.MINUTES);
        cluster.hosts().values().forEach(host -> host.lease().renew());
        cluster.quiet();
    }

    @Test
    @Tag("search")
    void theClusterSettlesOnALayoutThatSuitsDayAndNight() {
        Week left = week(BalanceMode.MANUAL);
        Week balanced = week(BalanceMode.AUTOMATIC);
        List<OperationStep> moves = balanced.balances.stream()
                .flatMap(balance -> balance.steps().stream())
                .toList();

        assertThat(left.balances).isEmpty();
        assertThat(balanced.meanGap).isLessThan(left.meanGap / 2);
        assertThat(moves).as("fewer moves in a week than there are VMs").hasSizeBetween(8, 23);
        Map<VmId, Instant> movedAt = new HashMap<>();
        for (OperationStep move : moves) {
            Instant at = move.startedAt().orElseThrow();
            assertThat(movedAt.getOrDefault(move.vm(), Instant.MIN)).isBefore(at.minus(Duration.ofDays(1)));
            movedAt.put(move.vm(), at);
        }
    }

    @Test
    void balanceThatIsOffIsRefused() {
        ClusterModel cluster = with(ClusterModel.of(2), PlacementPolicy.DEFAULTS.withBalance(BalanceMode.OFF));

        assertThat(cluster.refused(new Request.Balance(Requests.ADMIN)).why()).isEqualTo("placement.balance is off");
    }
}
