package io.drover.runtime.update;

import io.drover.api.Observers;
import io.drover.api.UpdateWording;
import io.drover.config.AgentConfig;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.TestStart;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.update.HostAnswers;
import io.drover.node.update.HostTasks;
import io.drover.node.update.RollingUpdateLeader;
import io.drover.node.update.UpdateParts;
import io.drover.proto.v1.ChoreServiceGrpc;
import io.drover.proto.v1.RunChoreRequest;
import io.drover.proto.v1.RunChoreResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** An agent's part in rolling updates: it serves its own host's chores, and asks for those of others. Thread-safe. */
public final class AgentRollingUpdate extends ChoreServiceGrpc.ChoreServiceImplBase
        implements RollingUpdateLeader.Ports {
    private static final Duration CALL = Duration.ofSeconds(10);

    private final Loop loop;
    private final Function<NodeId, Optional<Channel>> agents;
    private final Optional<HostTasks> tasks;
    private final HostAnswers answers;

    /**
     * Creates the service.
     *
     * @param agents returns the channel to a node's agent, if that can be reached
     * @param testVm see {@link HostAnswers.Ports#testVm}
     */
    public AgentRollingUpdate(
            AgentConfig config,
            String bootId,
            Loop loop,
            Function<NodeId, Optional<Channel>> agents,
            Optional<Supplier<CompletionStage<TestStart>>> testVm,
            Log log) {
        Path folder = config.dataDirectory().resolve("maintenance");
        Optional<TaskCommands> commands = config.maintenance().map(own -> new TaskCommands(own, folder, bootId));
        this.loop = loop;
        this.agents = agents;
        this.tasks = commands.map(own -> new HostTasks(config.node(), loop, own, log));
        this.answers = new HostAnswers(
                config.node(),
                loop,
                new HostAnswers.Ports(
                        commands.flatMap(own -> own.check(loop::wallTime)),
                        testVm,
                        () -> commands.flatMap(TaskCommands::installed),
                        () -> tasks.flatMap(HostTasks::applied)));
    }

    /** Returns what the node is constructed with. */
    public UpdateParts parts() {
        return new UpdateParts(tasks, answers, this);
    }

    @Override
    public void runChore(RunChoreRequest request, StreamObserver<RunChoreResponse> out) {
        RollingUpdateTask task = request.getReboot() ? RollingUpdateTask.REBOOT_COMMAND : RollingUpdateTask.COMMAND;
        Observers.answer(
                CompletableFuture.supplyAsync(
                        () -> response(ask(request.getRun(), task, !request.getObserveOnly())), loop::execute),
                out);
    }

    private static RunChoreResponse response(StepResult.CommandState state) {
        RunChoreResponse.Builder answer =
                RunChoreResponse.newBuilder().setNotStarted(state instanceof StepResult.NotStarted);
        if (state instanceof StepResult.Exited exit) {
            answer.setExitCode(exit.code()).setText(exit.text());
        }
        return answer.build();
    }

    private static StepResult.CommandState state(RunChoreResponse answer) {
        if (answer.hasExitCode()) {
            return new StepResult.Exited(answer.getExitCode(), answer.getText());
        }
        return answer.getNotStarted() ? new StepResult.NotStarted() : new StepResult.Running();
    }

    private StepResult.CommandState ask(long run, RollingUpdateTask task, boolean starts) {
        return tasks.map(own -> own.ask(run, task, starts))
                .orElse(new StepResult.Exited(-1, "is not in the agent's configuration"));
    }

    @Override
    public ClusterSnapshot snapshot(ClusterView view) {
        return UpdateWording.snapshot(view);
    }

    @Override
    public CompletionStage<StepResult.CommandState> task(long run, RollingUpdateStep.Execute step) {
        Optional<Channel> agent = agents.apply(step.node());
        if (agent.isEmpty()) {
            return CompletableFuture.failedStage(
                    Status.UNAVAILABLE.withDescription("it is unreachable").asRuntimeException());
        }
        CompletableFuture<RunChoreResponse> answer = new CompletableFuture<>();
        ChoreServiceGrpc.newStub(agent.get())
                .withDeadlineAfter(CALL)
                .runChore(
                        RunChoreRequest.newBuilder()
                                .setRun(run)
                                .setReboot(step.task() == RollingUpdateTask.REBOOT_COMMAND)
                                .setObserveOnly(!step.starts())
                                .build(),
                        Observers.completing(answer));
        return answer.thenApply(AgentRollingUpdate::state);
    }
}
