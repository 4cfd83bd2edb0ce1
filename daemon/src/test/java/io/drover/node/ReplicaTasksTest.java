package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.report.ReplicaResult.Outcome;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.ReplicaCalls;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaTasksTest {
    private static final ReplicaOrder TEST = ReplicaOrder.test(vm("a"), new OperationId("op-1"));

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final Host host = new Host();
    private final ReplicaTasks tasks = new ReplicaTasks(new NodeId("hv2"), loop, host, log, vm -> {});

    private static final class Host implements ReplicaCalls {
        final Set<String> broken = new HashSet<>();
        int testCalls;
        boolean hasCopy;
        boolean hasHeartbeat;
        boolean losesAnswers;

        private static <T> CompletionStage<T> failure(Kind kind) {
            return CompletableFuture.failedStage(new HypervisorException(kind, "no", ""));
        }

        @Override
        public CompletionStage<Void> delayAutomaticStart(String guid, Optional<Duration> ownDelay) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> disableAutomaticStart(String guid) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> saveOldCopy(String guid) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> confirmOff(String guid) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> failOver(String guid) {
            return broken.contains(guid) ? failure(Kind.REFUSED) : CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Boolean> runTestCopy(String guid) {
            testCalls++;
            hasCopy = true;
            return losesAnswers ? failure(Kind.UNREACHABLE) : CompletableFuture.completedStage(hasHeartbeat);
        }

        @Override
        public CompletionStage<Void> removeTestCopies(Announcer acts) {
            if (hasCopy && !broken.isEmpty()) {
                return failure(Kind.FAILED);
            }
            hasCopy = false;
            return CompletableFuture.completedStage(null);
        }
    }

    private static VmSpec vm(String name) {
        return VmSpec.of(new VmId(name), 1 << 30).knownAs(name, "");
    }

    private List<Outcome> obey(int seconds, ReplicaOrder... orders) {
        for (int i = 0; i < seconds; i++) {
            tasks.obey(List.of(orders));
            loop.pass(Duration.ofSeconds(1));
        }
        return tasks.addTo(HostAbilities.UNKNOWN, List.of()).replicaResults().stream()
                .map(ReplicaResult::outcome)
                .toList();
    }

    @Test
    void refusedFailoversDoNotHoldUpOthersAndContinueAfterARepair() {
        ReplicaOrder[] orders = Stream.of("a", "b", "c")
                .map(name -> ReplicaOrder.failOver(vm(name)))
                .toArray(ReplicaOrder[]::new);
        host.broken.addAll(Set.of("A", "B"));
        assertThat(obey(2, orders)).containsExactly(Outcome.REFUSED, Outcome.REFUSED, Outcome.SUCCEEDED);

        host.broken.clear();
        assertThat(obey(5, orders)).containsOnly(Outcome.SUCCEEDED);
        assertThat(obey(1)).isEmpty();
    }

    @Test
    void aTestSurvivesLostAnswersAndRunsOnce() {
        host.losesAnswers = true;
        assertThat(obey(10, TEST)).isEmpty();

        host.losesAnswers = false;
        host.hasHeartbeat = true;
        assertThat(obey(2, TEST)).containsExactly(Outcome.SUCCEEDED);
        int calls = host.testCalls;
        obey(10, TEST);

        assertThat(host.hasCopy).isFalse();
        assertThat(host.testCalls).isEqualTo(calls);
    }

    @Test
    void aTestWithoutAHeartbeatEndsWithoutTheCoordinator() {
        obey(3, TEST);
        assertThat(host.hasCopy).isTrue();

        loop.pass(Duration.ofMinutes(6));

        assertThat(host.hasCopy).isFalse();
        assertThat(obey(1, TEST)).containsExactly(Outcome.FAILED);
    }

    @Test
    void aNewAgentRemovesALeftoverCopyWithoutAnOrder() {
        host.hasCopy = true;

        tasks.start();

        assertThat(host.hasCopy).isFalse();
    }

    @Test
    void aCopyThatCannotBeRemovedFailsTheTestAndIsRemovedLater() {
        host.hasHeartbeat = true;
        host.broken.add("A");
        assertThat(obey(240, TEST)).containsExactly(Outcome.FAILED);
        assertThat(log.reasons()).extracting(Reason::severity).containsExactly(Severity.WARNING);

        host.broken.clear();
        obey(61);

        assertThat(host.hasCopy).isFalse();
    }
}
