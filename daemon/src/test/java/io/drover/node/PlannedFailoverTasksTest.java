package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.Announcer;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaOrder.Kind;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.node.port.PlannedFailoverCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PlannedFailoverTasksTest {
    private final TestLoop loop = new TestLoop();
    private final Host host = new Host();
    private final PlannedFailoverTasks tasks = new PlannedFailoverTasks(loop, host, new TestLog(), vm -> {});

    private static final class Host implements PlannedFailoverCalls {
        final List<Long> preparations = new ArrayList<>();
        final CompletableFuture<Void> cancellation = new CompletableFuture<>();

        @Override
        public CompletionStage<ReplicatedCopy> read(String guid) {
            return CompletableFuture.completedStage(
                    new ReplicatedCopy(ReplicationRole.PRIMARY, ReplicationState.PREPARED_FOR_FAILOVER, true, false));
        }

        @Override
        public CompletionStage<Integer> prepareFailover(String guid, long attempt) {
            preparations.add(attempt);
            return CompletableFuture.completedStage(ReplicaResult.COMPLETE);
        }

        @Override
        public CompletionStage<Void> cancelPreparation(String guid) {
            return cancellation;
        }

        @Override
        public CompletionStage<Void> testReverseConnection(String guid) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> resumeReplication(String guid) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> reverseReplication(String guid, Announcer acts) {
            throw new AssertionError();
        }
    }

    private static ReplicaOrder order(Kind kind, int attempt) {
        return new ReplicaOrder(kind, new VmId("db"), "DB", Optional.of(new OperationId("1-1")), attempt);
    }

    private void obey(ReplicaOrder... orders) {
        tasks.obey(List.of(orders));
        loop.pass(Duration.ofSeconds(1));
    }

    @Test
    void aPreparationOutlastsAMomentWithoutOrdersButNotItsAttempt() {
        obey(order(Kind.SYNCHRONIZE, 1));
        obey();
        obey(order(Kind.SYNCHRONIZE, 1));
        obey(order(Kind.SYNCHRONIZE, 2));

        assertThat(host.preparations).containsExactly(1L, 1L, 2L);
    }

    @Test
    void aPreparationWaitsForASlowCancellation() {
        obey(order(Kind.CANCEL, 1));
        obey(order(Kind.SYNCHRONIZE, 2));
        assertThat(host.preparations).isEmpty();

        host.cancellation.complete(null);
        loop.pass(Duration.ofSeconds(1));

        assertThat(tasks.results()).extracting(ReplicaResult::order).containsExactly(order(Kind.SYNCHRONIZE, 2));
    }

    @Test
    void aResultExpiresWhenItIsNoLongerRenewed() {
        obey(order(Kind.READ, 1));
        assertThat(tasks.results()).hasSize(1);

        loop.pass(Duration.ofSeconds(20));

        assertThat(tasks.results()).isEmpty();
    }
}
