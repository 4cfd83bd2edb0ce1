package io.drover.runtime.maintenance;

import io.drover.api.ClusterAccess;
import io.drover.api.Observers;
import io.drover.api.maintenance.Sights;
import io.drover.config.AgentConfig;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.maintenance.Chore;
import io.drover.engine.maintenance.ClusterSight;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.NodeId;
import io.drover.node.Node;
import io.drover.node.maintenance.HostChores;
import io.drover.node.maintenance.MaintenanceLeader;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.proto.v1.ChoreServiceGrpc;
import io.drover.proto.v1.RunChoreRequest;
import io.drover.proto.v1.RunChoreResponse;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An agent's part in maintenance runs: it serves its own host's chores, and asks for those of others. Thread-safe. */
public final class AgentMaintenance extends ChoreServiceGrpc.ChoreServiceImplBase implements MaintenanceLeader.Ports {
    private static final Duration CALL = Duration.ofSeconds(10);

    private final Loop loop;
    private final ClusterAccess cluster;
    private final Optional<HostChores> chores;

    private AgentMaintenance(Loop loop, ClusterAccess cluster, Optional<HostChores> chores) {
        this.loop = loop;
        this.cluster = cluster;
        this.chores = chores;
    }

    /** Attaches itself to a node that has not started yet, and returns the service. */
    public static BindableService of(AgentConfig config, Node node, Loop loop, ClusterAccess cluster, Log log) {
        Path folder = config.dataDirectory().resolve("maintenance");
        Optional<HostChores> chores = config.maintenance()
                .map(commands -> new HostChores(config.node(), loop, new ChoreCommands(commands, folder), log));
        chores.ifPresent(node::updateHostBy);
        AgentMaintenance own = new AgentMaintenance(loop, cluster, chores);
        node.tellSettingsTo(new MaintenanceLeader(loop, node.seat(), own, log)::settingsAre);
        return own;
    }

    @Override
    public void runChore(RunChoreRequest request, StreamObserver<RunChoreResponse> out) {
        Chore chore = request.getReboot() ? Chore.REBOOT_COMMAND : Chore.COMMAND;
        Observers.answer(
                CompletableFuture.supplyAsync(() -> response(ask(request.getRun(), chore)), loop::execute), out);
    }

    private static RunChoreResponse response(Optional<StepResult.Exited> exit) {
        RunChoreResponse.Builder answer = RunChoreResponse.newBuilder();
        exit.ifPresent(ended -> answer.setExitCode(ended.code()).setText(ended.text()));
        return answer.build();
    }

    private Optional<StepResult.Exited> ask(long run, Chore chore) {
        return chores.map(own -> own.ask(run, chore))
                .orElse(Optional.of(new StepResult.Exited(-1, "is not in the agent's configuration")));
    }

    @Override
    public CompletionStage<ClusterSight> sight(ClusterView view) {
        return cluster.status().thenApply(Sights::of);
    }

    @Override
    public CompletionStage<Optional<StepResult.Exited>> chore(NodeId host, long run, Chore chore) {
        Optional<Channel> agent = cluster.agent(host);
        if (agent.isEmpty()) {
            return CompletableFuture.failedStage(
                    Status.UNAVAILABLE.withDescription("it is away").asRuntimeException());
        }
        CompletableFuture<RunChoreResponse> answer = new CompletableFuture<>();
        ChoreServiceGrpc.newStub(agent.get())
                .withDeadlineAfter(CALL)
                .runChore(
                        RunChoreRequest.newBuilder()
                                .setRun(run)
                                .setReboot(chore == Chore.REBOOT_COMMAND)
                                .build(),
                        Observers.completing(answer));
        return answer.thenApply(said -> said.hasExitCode()
                ? Optional.of(new StepResult.Exited(said.getExitCode(), said.getText()))
                : Optional.empty());
    }
}
