package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.vm.GuestState;
import io.drover.node.MemoryRecords;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmState;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a status says of hosts that have not reported. */
class StoredStatusTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 4).ticks(4);
    private final MemoryRecords records = new MemoryRecords();

    private ClusterView stored(String... connected) {
        cluster.nodes().forEach((id, node) -> records.put(RecordKey.of(id), node));
        cluster.vms().forEach((id, vm) -> records.put(RecordKey.of(id), vm));
        records.put(RecordKey.VOTERS, cluster.voters());
        for (String name : connected) {
            records.put(
                    new RecordKey<>(RecordKind.LIVE, name),
                    cluster.view()
                            .node(new NodeId(name))
                            .flatMap(NodeView::live)
                            .orElseThrow());
        }
        return new StoredStatus(records, cluster::now, Duration.ofMinutes(1))
                .view()
                .toCompletableFuture()
                .join();
    }

    @Test
    void anElectionNeitherStartsVmsNorMakesHostsJoin() {
        cluster.put(cluster.node("hv3").joined());
        ClusterView view = stored("hv2", "hv3");

        GetStatusResponse.Builder status = StoredStatus.of(view);

        assertThat(status.getNodesList())
                .allMatch(NodeStatus::getVoter)
                .map(NodeStatus::getState)
                .containsExactly(NodeState.NODE_STATE_ISOLATED, NodeState.NODE_STATE_UP, NodeState.NODE_STATE_JOINING);
        assertThat(status.getVms(0).getState()).isEqualTo(VmState.VM_STATE_UNMONITORED);
        assertThat(FaultMessages.problems(status.build())).noneMatch(fault -> fault.kind() == FaultKind.VM_UNMONITORED);
        FaultMessages.setProblems(status, List.of(StoredStatus.problem(view)));
        assertThat(FaultMessages.problems(status.build())).map(Fault::remedy).containsExactly(FaultRemedy.NONE);
    }

    @Test
    void withoutMostVotersTheHostsHaveToComeBack() {
        assertThat(StoredStatus.problem(stored("hv2")).remedy()).isEqualTo(FaultRemedy.BRING_HOSTS_BACK);
    }

    @Test
    void aReadThatHangsDoesNotHoldUpTheNext() {
        AtomicBoolean hangs = new AtomicBoolean(true);
        RecordStore store = (RecordStore) Proxy.newProxyInstance(
                RecordStore.class.getClassLoader(),
                new Class<?>[] {RecordStore.class},
                (proxy, method, arguments) ->
                        hangs.getAndSet(false) ? new CompletableFuture<>() : method.invoke(records, arguments));
        StoredStatus status = new StoredStatus(store, cluster::now, Duration.ofMillis(50));

        assertThat(status.view()).failsWithin(Duration.ofSeconds(30));
        assertThat(status.view()).succeedsWithin(Duration.ofSeconds(30));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadHostKeepsItsUnclusteredVmsUntilItReportsAgain(boolean isProvedOff) {
        if (isProvedOff) {
            cluster.device("hv1");
        }
        cluster.host("hv1").guest("lab", GuestState.RUNNING, 1);
        cluster.ticks(4).host("hv1").powerOff();

        cluster.newCoordinator().ticks(120);
        assertThat(cluster.node("hv1").unmanaged().vms().isEmpty()).isEqualTo(isProvedOff);
        assertThat(unclusteredOnFirstHost()).containsExactly("lab");

        cluster.host("hv1").powerOn();
        cluster.ticks(20);
        assertThat(unclusteredOnFirstHost()).isEmpty();
        assertThat(cluster.node("hv1").unmanaged().lastKnown()).isEmpty();
    }

    private List<String> unclusteredOnFirstHost() {
        return StatusResponses.of(cluster.view(), key -> Optional.empty())
                .getNodes(0)
                .getOtherVmsList();
    }
}
