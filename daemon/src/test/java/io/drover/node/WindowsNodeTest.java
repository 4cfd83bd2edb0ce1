package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.Survey;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.Signal;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.Management;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How an agent follows its Windows failover cluster and passes orders on. */
class WindowsNodeTest {
    private static final WindowsOrder DRAIN = WindowsOrder.drain(new OperationId("op-1"));
    private static final Duration LOOK = Duration.ofSeconds(2);

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final Host host = new Host();
    private final AtomicInteger changes = new AtomicInteger();
    private final TestDisk disk = new TestDisk();
    private final WindowsNode node =
            new WindowsNode(new NodeId("hv1"), loop, host, disk, log, changes::incrementAndGet, () -> {});

    private static final class Host implements Management {
        int polls;
        final List<WindowsOrder> orders = new ArrayList<>();
        CompletableFuture<Optional<WindowsCluster>> seen = CompletableFuture.completedFuture(Optional.empty());
        final CompletableFuture<Void> answer = new CompletableFuture<>();

        void has(WindowsNodeState state, String... roles) {
            List<WindowsCluster.Role> own = Stream.of(roles)
                    .map(role -> new WindowsCluster.Role(role, role, "HV1", RoleState.ONLINE))
                    .toList();
            seen = CompletableFuture.completedFuture(Optional.of(new WindowsCluster(
                    "HV1", "WIN", List.of(new WindowsCluster.Node("hv1", state)), own, List.of(), List.of(), "")));
        }

        @Override
        public CompletionStage<Long> noteEra(VmSpec vm, QuorumEra own) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> undo(VmId vm, BootChange change) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> noteAgain(VmId vm, BootValues former) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<StorageFacts> inspectStorage(Set<String> shares) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Optional<WindowsCluster>> windowsCluster() {
            polls++;
            return seen;
        }

        @Override
        public CompletionStage<DefinitionImport.Result> copyDefinition(DefinitionImport request) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> prepareImport(VmSpec vm, Permit permit) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<DefinitionImport.Result> locate(VmSpec vm) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> retire(VmSpec vm, RemovalUrgency urgency, Announcer acts) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> separate(VmSpec vm, long generation) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> tidy(VmSpec vm, long generation, Announcer acts) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<SignalReading> readSignal(Signal signal) {
            return CompletableFuture.completedStage(SignalReading.of(signal, List.of()));
        }

        @Override
        public CompletionStage<Void> migrateRole(String group, String node) {
            return CompletableFuture.failedStage(new IllegalStateException("no role may be migrated"));
        }

        @Override
        public CompletionStage<PowerAnswer.Course> changeRolePower(PowerOrder order) {
            return CompletableFuture.failedStage(new IllegalStateException("no role may be stopped or started"));
        }

        @Override
        public CompletionStage<Optional<String>> roleMigrationError(String group) {
            return CompletableFuture.completedStage(Optional.empty());
        }

        @Override
        public CompletionStage<Void> obey(WindowsOrder order) {
            orders.add(order);
            return answer;
        }

        @Override
        public CompletionStage<Survey> survey() {
            throw new AssertionError("not asked");
        }

        @Override
        public CompletionStage<ClosedHandles> closeHandles(
                VmSpec vm, ClosingOrder order, boolean overSmb, Permit permit) {
            throw new AssertionError("not asked");
        }
    }

    private WindowsMembership reported() {
        return node.membership().orElseThrow();
    }

    @Test
    void aHostThatJoinsLaterIsNoticedAndGetsNoOrderBefore() {
        node.orderIs(Optional.of(DRAIN));
        node.start();
        loop.pass(Duration.ofMinutes(1));
        assertThat(node.membership()).isEmpty();
        assertThat(host.orders).isEmpty();

        host.has(WindowsNodeState.UP);
        loop.pass(Duration.ofSeconds(20));

        assertThat(host.orders).containsExactly(DRAIN);
    }

    @Test
    void anOrderIsGivenOnceAndReportedOnlyWithWhatWasReadAfterIt() {
        host.has(WindowsNodeState.DRAIN_FAILED, "role");
        node.start();
        node.orderIs(Optional.of(DRAIN));
        loop.pass(LOOK);
        host.seen = CompletableFuture.failedFuture(new IllegalStateException("no answer"));

        host.answer.complete(null);
        loop.pass(Duration.ofMinutes(1));

        assertThat(reported().obeyed())
                .as("the earlier failure is not this order's")
                .isEmpty();
        host.has(WindowsNodeState.DRAINING, "role");
        loop.pass(LOOK);
        assertThat(reported().obeyed()).contains(DRAIN);
        assertThat(reported().cluster().ownState()).isEqualTo(WindowsNodeState.DRAINING);
        assertThat(host.orders).containsExactly(DRAIN);
    }

    @Test
    void aRefusalIsReportedAndToldWithTheCmdlet() {
        host.has(WindowsNodeState.DRAINED);
        host.answer.completeExceptionally(new IllegalStateException("access denied"));
        node.start();

        node.orderIs(Optional.of(new WindowsOrder(DRAIN.operation(), Optional.of(FailbackMode.IMMEDIATE))));
        loop.pass(Duration.ofMinutes(1));

        assertThat(reported().refusal()).isEqualTo("access denied");
        assertThat(log.texts())
                .singleElement()
                .asString()
                .endsWith("run: Resume-ClusterNode -Name HV1 -Failback Immediate");
    }

    @Test
    void aRefusedOrderIsRepeatedOnlyWhileTheCoordinatorGivesItAndIsToldOnce() {
        host.has(WindowsNodeState.UP, "role");
        host.answer.completeExceptionally(new IllegalStateException("the storage is being repaired"));
        node.start();
        for (int second = 0; second < 45; second++) {
            node.orderIs(Optional.of(DRAIN));
            loop.pass(Duration.ofSeconds(1));
        }
        assertThat(host.orders).containsExactly(DRAIN, DRAIN, DRAIN);

        loop.pass(Duration.ofMinutes(5));

        assertThat(host.orders).hasSize(3);
        assertThat(log.texts()).hasSize(1);
    }

    private void drainFailsWith(HypervisorException.Kind kind) {
        host.has(WindowsNodeState.UP, "role");
        host.answer.completeExceptionally(new HypervisorException(kind, "a fault", ""));
        node.start();
        node.orderIs(Optional.of(DRAIN));
        loop.pass(LOOK);
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, 2", "FAILED, 12", "TIMEOUT, 50"})
    void aFaultIsNotToldIfThePollsShowTheDrain(HypervisorException.Kind kind, int seconds) {
        drainFailsWith(kind);
        loop.pass(Duration.ofSeconds(seconds));
        assertThat(reported().obeyed()).isEmpty();

        host.has(WindowsNodeState.DRAINING, "role");
        loop.pass(LOOK);

        assertThat(reported().obeyed()).contains(DRAIN);
        assertThat(reported().refusal()).isEmpty();
        assertThat(reported().late()).isEmpty();
        assertThat(log.texts()).singleElement().asString().doesNotContain("a fault");
    }

    @Test
    void aSuccessWithoutAnEffectIsNoSuccess() {
        host.has(WindowsNodeState.UP, "role");
        host.answer.complete(null);
        node.start();
        node.orderIs(Optional.of(DRAIN));

        loop.pass(Duration.ofMinutes(2));

        assertThat(reported().refusal()).isEqualTo("the call succeeded, but the node is up");
    }

    @ParameterizedTest
    @CsvSource({
        "TIMEOUT, 10, DRAINED, true",
        "TIMEOUT, 20, DRAINED, false",
        "TIMEOUT, 1, PAUSED, false",
        "REFUSED, 1, DRAINED, false",
        "FAILED, 1, DRAINED, false"
    })
    void onlyARecentCallWithoutAnAnswerExplainsALaterDrain(
            HypervisorException.Kind kind, int minutes, WindowsNodeState state, boolean isOwn) {
        drainFailsWith(kind);
        node.orderIs(Optional.of(new WindowsOrder(DRAIN.operation(), Optional.of(FailbackMode.NONE))));
        loop.pass(Duration.ofMinutes(minutes));

        host.has(state);
        loop.pass(LOOK);

        assertThat(reported().late()).isEqualTo(Optional.of(DRAIN).filter(_ -> isOwn));
        assertThat(disk.unansweredCalls().late()).isEqualTo(reported().late());
    }

    @Test
    void theLastAnswerDoesNotOutliveAFailedPoll() {
        host.has(WindowsNodeState.UP, "role");
        node.start();
        host.seen = CompletableFuture.failedFuture(new IllegalStateException("no answer"));

        loop.pass(LOOK);

        assertThat(reported().cluster()).isEqualTo(WindowsCluster.unknown("HV1", "no answer"));
    }

    @Test
    void aRoleThatHasLeftIsListedOnceMore() {
        host.has(WindowsNodeState.DRAINING, "role");
        node.start();
        host.has(WindowsNodeState.DRAINED);

        loop.pass(LOOK);
        assertThat(reported().cluster().isEmptied()).isFalse();
        loop.pass(LOOK);
        assertThat(reported().cluster().isEmptied()).isTrue();
    }

    @Test
    void anIdleClusterIsAskedLessOftenUntilItChanges() {
        host.has(WindowsNodeState.UP, "sql");
        node.start();
        loop.pass(Duration.ofMinutes(2));
        host.polls = 0;
        changes.set(0);

        loop.pass(Duration.ofMinutes(1));
        assertThat(host.polls).isEqualTo(10);
        assertThat(changes).hasValue(0);

        host.has(WindowsNodeState.UP, "sql", "web");
        loop.pass(Duration.ofSeconds(6));
        assertThat(changes).hasValue(1);
        host.polls = 0;
        loop.pass(Duration.ofSeconds(20));
        assertThat(host.polls).isEqualTo(10);
    }
}
