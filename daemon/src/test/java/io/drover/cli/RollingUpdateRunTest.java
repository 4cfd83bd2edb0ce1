package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.TerminalCommand;
import io.drover.model.update.TerminalRun;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.TerminalRunCodec;
import io.drover.proto.v1.BlockedMove;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.SetMaintenanceRequest;
import io.drover.proto.v1.SetMaintenanceResponse;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The terminal of a rolling update, against a coordinator that the test plays. */
class RollingUpdateRunTest {
    private static final String WORK = "running the command";

    @TempDir
    private Path home;

    private final Cluster cluster = new Cluster();
    private Server server;

    /** It offers these commands for node1 in turn, and then ends the run. */
    private static final class Cluster extends ClusterServiceGrpc.ClusterServiceImplBase {
        private final Deque<RollingUpdateTask> offers = new ArrayDeque<>();
        private final List<Integer> exits = new CopyOnWriteArrayList<>();
        private final List<String> outcomes = new CopyOnWriteArrayList<>();
        private MaintenanceRecord run = MaintenanceRecord.getDefaultInstance();
        private Optional<TerminalRun> terminal = Optional.empty();
        private volatile Ending ending = Ending.FINISHED;
        private volatile Duration takenAfter = Duration.ZERO;

        private static <T> void answer(StreamObserver<T> out, T answer) {
            out.onNext(answer);
            out.onCompleted();
        }

        @Override
        public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
            GetStatusResponse.Builder status = GetStatusResponse.newBuilder().setCoordinator("node2");
            List.of("node1", "node2", "node3")
                    .forEach(name -> status.addNodesBuilder().setName(name).setState(NodeState.NODE_STATE_UP));
            answer(out, status.build());
        }

        @Override
        public synchronized void getConfig(GetConfigRequest request, StreamObserver<GetConfigResponse> out) {
            RollingUpdateLead lead = RollingUpdateLead.NONE
                    .withTerminal(terminal)
                    .withNote(ending == Ending.FINISHED ? "" : "2 of 3 voters answer");
            answer(
                    out,
                    GetConfigResponse.newBuilder()
                            .setMaintenance(run)
                            .setMaintenanceLead(RollingUpdateCodec.toProto(lead))
                            .build());
        }

        @Override
        public synchronized void setMaintenance(
                SetMaintenanceRequest request, StreamObserver<SetMaintenanceResponse> out) {
            if (request.getSignOfLife()) {
                hear(TerminalRunCodec.fromProto(request.getTerminal()));
            } else if (!request.getContext().getDryRun()) {
                run = request.getMaintenance();
            }
            answer(out, SetMaintenanceResponse.getDefaultInstance());
        }

        private void hear(TerminalRun said) {
            TerminalRun next = terminal.orElse(said).after(said.commands(), Instant.EPOCH.plus(takenAfter));
            said.commands().stream()
                    .filter(command -> command.state() == TerminalCommand.State.EXITED)
                    .forEach(command -> {
                        exits.add(command.code());
                        outcomes.add(command.text());
                    });
            if (next.commands().stream().noneMatch(command -> command.state() == TerminalCommand.State.RUNNING)) {
                next = offers.isEmpty()
                        ? end(next)
                        : next.offering(new NodeId("node1"), offers.remove(), Instant.EPOCH);
            }
            terminal = Optional.of(next);
        }

        private TerminalRun end(TerminalRun last) {
            if (ending == Ending.FINISHED) {
                run = run.toBuilder().clearPending().addDone("node1").build();
            }
            return last.ended(ending);
        }

        @Override
        public void drainNode(DrainNodeRequest request, StreamObserver<DrainNodeResponse> out) {
            DrainNodeResponse.Builder response = DrainNodeResponse.newBuilder();
            response.getPlanBuilder()
                    .addBlocked(BlockedMove.newBuilder().setVm("dc1").setReason("a rule keeps it apart"));
            answer(out, response.build());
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

    private Run.Result run(String... options) {
        Stream<String> command =
                Stream.of("rolling-update", "run", "--command", "exit 194", "--reboot-command", "echo restarting");
        return new Run(home)
                .agents("127.0.0.1:" + server.getPort())
                .drover(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void itRunsEachCommandThatTheCoordinatorAsksForAndFreesTheRun() {
        cluster.offers.addAll(List.of(RollingUpdateTask.COMMAND, RollingUpdateTask.REBOOT_COMMAND));

        Run.Result result = run("--nodes", "node1", "--limit", "1m", "--immovable", "save", "--max-failures", "1");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).containsOnlyOnce(WORK).contains("restarting");
        assertThat(cluster.exits).containsExactly(194, 0);
        assertThat(cluster.terminal.orElseThrow().terms())
                .isEqualTo(new RollingUpdateTerms(
                        DrainPolicy.DEFAULT.withImmovable(Immovable.SAVE),
                        RollingUpdateTerms.Reboots.ON_REQUEST,
                        1,
                        Duration.ofMinutes(1)));
        assertThat(cluster.run.getRunner()).isEmpty();
    }

    @Test
    void aCommandThatItTakesTooLateDoesNotRun() {
        cluster.offers.add(RollingUpdateTask.COMMAND);
        cluster.takenAfter = Duration.ofMinutes(1);
        cluster.ending = Ending.HOST_IS_NEEDED;

        Run.Result result = run("--nodes", "node1");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err())
                .contains("stopped before updating node1", "2 of 3 voters answer")
                .doesNotContain(WORK);
    }

    @Test
    void aCommandThatHangsIsEndedAtTheLimit() {
        cluster.offers.add(RollingUpdateTask.COMMAND);

        Run.Result result = new Run(home)
                .agents("127.0.0.1:" + server.getPort())
                .drover("rolling-update", "run", "--nodes", "node1", "--limit", "1s", "--command", "sleep 600");

        assertThat(cluster.outcomes).as(result.err()).containsExactly("did not end within 1s");
    }

    @Test
    void aDryRunNamesWhatWouldStay() {
        Run.Result result = run("--dry-run");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("node3: dc1 would stay: a rule keeps it apart");
        assertThat(cluster.run.getPendingList()).isEmpty();
    }
}
