package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.BlockedMove;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.CancelOperationResponse;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationKind;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.ResumeNodeResponse;
import io.drover.proto.v1.SetMaintenanceRequest;
import io.drover.proto.v1.SetMaintenanceResponse;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a rolling update does when the cluster changes under it. */
class RollingUpdateRunTest {
    private static final String WORK = "running the command";

    @TempDir
    private Path home;

    private final Cluster cluster = new Cluster();
    private Server server;

    /** Three voters of release 0.4.0. A drain ends when it is watched, and a resume at once unless it is to be slow. */
    private static final class Cluster extends ClusterServiceGrpc.ClusterServiceImplBase {
        private final GetStatusResponse.Builder status =
                GetStatusResponse.newBuilder().setCoordinator("node2");
        private final List<String> calls = new CopyOnWriteArrayList<>();
        private MaintenanceRecord run = MaintenanceRecord.getDefaultInstance();
        private volatile Runnable duringDrain = () -> {};
        private volatile boolean isResumeSlow;
        private volatile boolean isBlocked;
        private Optional<NodeStatus.Builder> draining = Optional.empty();

        Cluster() {
            for (String name : List.of("node1", "node2", "node3")) {
                status.addNodesBuilder()
                        .setName(name)
                        .setState(NodeState.NODE_STATE_UP)
                        .setIncarnation(1)
                        .setLease(LeaseState.LEASE_STATE_HELD);
                status.getQuorumBuilder().addVotersBuilder().setNode(name).setAlive(true);
            }
            status.getQuorumBuilder().setAlive(3).setSpare(1);
        }

        synchronized NodeStatus.Builder node(String name) {
            return status.getNodesBuilderList().stream()
                    .filter(node -> node.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
        }

        synchronized void pause(String name, String operation) {
            node(name)
                    .setState(NodeState.NODE_STATE_PAUSED)
                    .setDrainOperation(operation)
                    .setDrainStatus(DrainStatus.DRAIN_STATUS_COMPLETED)
                    .setActor("ada")
                    .setReason("bad memory");
            status.addOperations(0, operation(operation, OperationState.OPERATION_STATE_COMPLETED));
        }

        synchronized void loseThirdVoter() {
            status.getQuorumBuilder()
                    .setAlive(2)
                    .setSpare(0)
                    .setText("2 of 3 voters answer")
                    .getVotersBuilder(2)
                    .setAlive(false);
        }

        private static <T> void answer(StreamObserver<T> out, T answer) {
            out.onNext(answer);
            out.onCompleted();
        }

        private static OperationRecord.Builder operation(String id, OperationState state) {
            return OperationRecord.newBuilder().setId(id).setState(state);
        }

        @Override
        public synchronized void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
            status.getSettingsBuilder().setMaintenance(run);
            answer(out, status.build());
        }

        @Override
        public synchronized void getConfig(GetConfigRequest request, StreamObserver<GetConfigResponse> out) {
            answer(out, GetConfigResponse.newBuilder().setMaintenance(run).build());
        }

        @Override
        public synchronized void setMaintenance(
                SetMaintenanceRequest request, StreamObserver<SetMaintenanceResponse> out) {
            run = request.getContext().getDryRun() || request.getSignOfLife() ? run : request.getMaintenance();
            answer(out, SetMaintenanceResponse.getDefaultInstance());
        }

        @Override
        public synchronized void drainNode(DrainNodeRequest request, StreamObserver<DrainNodeResponse> out) {
            DrainNodeResponse.Builder response = DrainNodeResponse.newBuilder();
            if (!request.getContext().getDryRun()) {
                calls.add("drain " + request.getNode() + " within "
                        + request.getDeadline().getSeconds()
                        + (request.getImmovableValue() == 0 ? "" : ", " + request.getImmovable()));
                pause(request.getNode(), "1-1");
                status.getOperationsBuilder(0).setImmovable(request.getImmovable());
                draining = Optional.of(node(request.getNode()).setDrainStatus(DrainStatus.DRAIN_STATUS_IN_PROGRESS));
                response.setOperation(operation("1-1", OperationState.OPERATION_STATE_RUNNING));
            } else if (isBlocked) {
                response.getPlanBuilder()
                        .addBlocked(BlockedMove.newBuilder().setVm("dc1").setReason("a rule keeps it apart"));
            }
            node(request.getNode())
                    .getOtherVmsList()
                    .forEach(vm -> response.getPlanBuilder()
                            .addBlockedBuilder()
                            .setVm(vm)
                            .setReason("it is not in the cluster"));
            answer(out, response.build());
        }

        @Override
        public synchronized void watchOperation(
                WatchOperationRequest request, StreamObserver<WatchOperationResponse> out) {
            draining.ifPresent(node -> {
                node.setDrainStatus(DrainStatus.DRAIN_STATUS_COMPLETED);
                duringDrain.run();
            });
            draining = Optional.empty();
            answer(
                    out,
                    WatchOperationResponse.newBuilder()
                            .setOperation(operation(request.getId(), OperationState.OPERATION_STATE_COMPLETED))
                            .build());
        }

        @Override
        public synchronized void resumeNode(ResumeNodeRequest request, StreamObserver<ResumeNodeResponse> out) {
            calls.add("resume " + request.getNode());
            node(request.getNode()).setState(NodeState.NODE_STATE_UP);
            OperationRecord.Builder resume = operation("1-2", OperationState.OPERATION_STATE_RUNNING);
            if (isResumeSlow) {
                status.addOperations(
                        resume.setKind(OperationKind.OPERATION_KIND_RESUME).setNode(request.getNode()));
            }
            answer(out, ResumeNodeResponse.newBuilder().setOperation(resume).build());
        }

        @Override
        public synchronized void cancelOperation(
                CancelOperationRequest request, StreamObserver<CancelOperationResponse> out) {
            calls.add("cancel " + request.getId());
            status.clearOperations();
            answer(out, CancelOperationResponse.getDefaultInstance());
        }
    }

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(cluster)
                .build()
                .start();
    }

    @AfterEach
    void end() {
        server.shutdownNow();
    }

    private Run.Result run(String options) {
        return new Run(home)
                .agents("127.0.0.1:" + server.getPort())
                .drover(("maintenance run --command cd " + options).split(" ", -1));
    }

    @Test
    void aHostThatHasComeToCarryTheMajorityIsGivenBackUntouched() {
        cluster.duringDrain = cluster::loseThirdVoter;

        Run.Result result = run("--nodes node1 --limit 1s");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err())
                .contains("node1: waiting, because 2 of 3 voters answer")
                .doesNotContain(WORK);
        assertThat(cluster.calls).containsExactly("drain node1 within 1", "resume node1");
    }

    @Test
    void aHostThatSomebodyHasPausedIsSkippedAndTheRunGoesOn() {
        cluster.duringDrain = () -> cluster.pause("node2", "1-9");

        Run.Result result = run("--limit 1m");

        assertThat(result.exit()).isOne();
        assertThat(result.out()).contains("it was left alone, because ada has paused it: bad memory");
        assertThat(cluster.calls)
                .containsExactly("drain node1 within 60", "resume node1", "drain node3 within 60", "resume node3");
    }

    @Test
    void aHostThatSomebodyDrainsDuringItsTurnStaysDrained() {
        cluster.duringDrain = () -> cluster.pause("node1", "1-9");

        assertThat(run("--nodes node1 --limit 1m").err()).contains(WORK, "node1 stays drained");
        assertThat(cluster.calls).containsExactly("drain node1 within 60");
    }

    @Test
    void aVmThatAppearsAfterTheDrainKeepsTheCommandFromRunning() {
        cluster.duringDrain = () -> cluster.node("node1").addOtherVms("stranger");

        assertThat(run("--nodes node1").err())
                .contains("VM stranger would stay")
                .doesNotContain(WORK);
        assertThat(cluster.calls).endsWith("resume node1");
    }

    private Run.Result runWithReboot(String command) {
        return new Run(home)
                .agents("127.0.0.1:" + server.getPort())
                .drover(
                        "maintenance",
                        "run",
                        "--nodes",
                        "node1",
                        "--limit",
                        "2s",
                        "--immovable",
                        "save",
                        "--command",
                        command,
                        "--reboot-command",
                        "echo restarting");
    }

    @Test
    void withoutARebootNothingIsSaved() {
        Run.Result result = runWithReboot("exit 0");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).doesNotContain("restarting");
        assertThat(cluster.calls).containsExactly("drain node1 within 2, IMMOVABLE_RUN", "resume node1");
    }

    @Test
    void aHostThatNeedsARebootHasItsVmsSavedAndIsWaitedFor() {
        Run.Result result = runWithReboot("exit 3010");

        assertThat(result.err()).contains("restarting", "it has not returned: its agent has not restarted");
        assertThat(cluster.calls)
                .containsExactly("drain node1 within 2, IMMOVABLE_RUN", "drain node1 within 2, IMMOVABLE_SAVE");
    }

    @Test
    void aHostWhoseRoomIsNeededAfterAFailureGoesBackIntoService() {
        cluster.duringDrain = () -> {
            cluster.status.addNodesBuilder().setName("node4").setState(NodeState.NODE_STATE_DOWN);
            cluster.status.addVmsBuilder().setName("erp").setCause("no_capacity");
        };

        Run.Result result = run("--nodes node1 --limit 1s");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err())
                .contains("node node4 is missing, and VM erp finds no capacity without node1")
                .doesNotContain(WORK);
        assertThat(cluster.calls).containsExactly("drain node1 within 1", "resume node1");
    }

    @Test
    void aFailbackEndsWithTheLimit() {
        cluster.isResumeSlow = true;

        assertThat(run("--nodes node1 --limit 5s").exit()).isZero();
        assertThat(cluster.calls).endsWith("resume node1", "cancel 1-2");
    }

    @Test
    void aDryRunNamesWhatWouldStay() {
        cluster.isBlocked = true;

        Run.Result result = run("--dry-run");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("node3: dc1 would stay: a rule keeps it apart");
        assertThat(cluster.calls).isEmpty();
    }
}
