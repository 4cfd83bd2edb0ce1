package io.drover.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.client.AgentAddress;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.model.settings.FeatureLevel;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmsRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.Problem;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.SetConfigResponse;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmResults;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LocalStartupTest {
    private static final Duration AMPLE = Duration.ofMinutes(1);
    private static final long MEMORY = 64L << 20;

    private final Agent agent = new Agent();

    @Test
    void aCalmClusterKeepsItsSettings() throws IOException {
        start(Map.of(), AMPLE);
        assertThat(agent.changes).containsExactly("add vm1");
    }

    @Test
    void settingsComeAfterTheNewestFeatureLevelAndBeforeTheGuests() throws IOException {
        agent.answersAtFirstLevel = 2;
        start(Map.of("retryDelay", "2s"), AMPLE);
        assertThat(agent.changes).containsExactly("{retryDelay=2s}", "add vm1");
    }

    @Test
    void aClusterThatFaltersIsPatientUntilItsGuestsRun() throws IOException {
        agent.answersAtFirstLevel = 2;
        agent.status.getNodesBuilder(0).setDepartures(1);
        start(Map.of(), AMPLE);
        assertThat(agent.changes)
                .containsExactly(
                        "{failover.quarantineAfter=0, failover.suspectAfter=10s}",
                        "add vm1",
                        "{failover.quarantineAfter=, failover.suspectAfter=}");
    }

    @Test
    void patienceLeavesTheUsersSettingsAlone() throws IOException {
        agent.status.getNodesBuilder(0).setDepartures(1);
        start(Map.of("Lease.Duration", "5s"), AMPLE);
        assertThat(agent.changes).first().isEqualTo("{Lease.Duration=5s}");
        assertThat(agent.changes).noneMatch(change -> change.contains("lease.duration"));
    }

    @Test
    void aRefusedGuestIsTriedAgain() throws IOException {
        agent.refusals = 3;
        start(Map.of(), AMPLE);
        assertThat(agent.changes).containsExactly("add vm1");
    }

    @Test
    void aGuestThatWasAddedDespiteAnErrorIsNotAddedTwice() throws IOException {
        agent.failsAfterAdding = true;
        start(Map.of(), AMPLE);
        assertThat(agent.changes).containsExactly("add vm1");
    }

    @Test
    void aGuestThatIsRefusedUntilTheTimeoutIsNamedWithTheReason() {
        agent.refusals = Integer.MAX_VALUE;
        assertThatThrownBy(() -> start(Map.of(), Duration.ofSeconds(5)))
                .isInstanceOfSatisfying(
                        CommandException.class,
                        failure -> assertThat(failure.text()).contains("was not ready within 5 s", "vm1 is refused"));
    }

    @Test
    void aGuestThatDoesNotFitIsNotWaitedFor() {
        agent.refusals = Integer.MAX_VALUE;
        agent.status.getNodesBuilder(0).setMemoryAvailable(MEMORY - 1);
        assertThatThrownBy(() -> start(Map.of(), AMPLE))
                .isInstanceOfSatisfying(
                        CommandException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ExitCode.REFUSED));
    }

    private void start(Map<String, String> settings, Duration timeout) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(agent)
                .build()
                .start();
        AgentList agents = new AgentList(
                List.of(new AgentAddress("127.0.0.1", server.getPort())),
                "the test",
                InsecureChannelCredentials.create());
        try (ClusterClient client = new ClusterClient(agents, timeout, note -> {})) {
            LocalStartup startup = new LocalStartup(client, "alice", settings, timeout, () -> {}, note -> {});
            startup.awaitNodes(1);
            startup.runGuests(
                    List.of(VmSpec.newBuilder().setName("vm1").setMemory(MEMORY).build()), List.of("node1"));
            startup.finish();
        } finally {
            server.shutdownNow();
        }
    }

    /** A cluster of one node that notes what is changed. */
    private static final class Agent extends ClusterServiceGrpc.ClusterServiceImplBase {
        private final List<String> changes = new ArrayList<>();
        private final GetStatusResponse.Builder status =
                GetStatusResponse.newBuilder().setQuorate(true).setCoordinator("node1");
        private int answersAtFirstLevel;
        private int refusals;
        private boolean failsAfterAdding;

        Agent() {
            status.addNodesBuilder()
                    .setName("node1")
                    .setState(NodeState.NODE_STATE_UP)
                    .setMemoryTotal(4 * MEMORY)
                    .setMemoryAvailable(MEMORY);
        }

        @Override
        public synchronized void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> answer) {
            if (answersAtFirstLevel-- <= 0 && changes.isEmpty()) {
                status.getSettingsBuilder().setFeatureLevel(FeatureLevel.NEWEST);
            }
            answer.onNext(status.build());
            answer.onCompleted();
        }

        @Override
        public synchronized void setConfig(SetConfigRequest request, StreamObserver<SetConfigResponse> answer) {
            changes.add(new TreeMap<>(request.getValuesMap()).toString());
            answer.onNext(SetConfigResponse.getDefaultInstance());
            answer.onCompleted();
        }

        @Override
        public synchronized void addVms(AddVmsRequest request, StreamObserver<VmResults> answer) {
            VmResults.Builder results = VmResults.newBuilder().setTotal(request.getVmsCount());
            for (AddVmRequest vm : request.getVmsList()) {
                String name = vm.getSpec().getName();
                boolean isRefused = refusals-- > 0;
                if (!isRefused) {
                    changes.add("add " + name);
                    status.addVmsBuilder().setName(name).setState(VmState.VM_STATE_RUNNING);
                }
                VmResult.Builder result = results.addResultsBuilder().setVm(name);
                if (isRefused || failsAfterAdding) {
                    result.setRefusal(Problem.newBuilder()
                            .setKind(ProblemKind.PROBLEM_KIND_REFUSED)
                            .setWhat(name + " is refused"));
                }
            }
            answer.onNext(results.build());
            answer.onCompleted();
        }
    }
}
