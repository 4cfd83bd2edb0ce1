package io.drover.sim.shell;

import io.drover.engine.coordinator.status.UpdateSnapshots;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.model.problem.RequestException;
import io.drover.model.update.RollingUpdateTask;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.update.HostAnswers;
import io.drover.node.update.HostTasks;
import io.drover.node.update.RollingUpdateLeader;
import io.drover.node.update.UpdateParts;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** Connects an agent's part in rolling updates to the simulated host and network. */
final class AgentUpdates implements RollingUpdateLeader.Ports, HostTasks.Commands {

    private static final Duration CALL = Duration.ofSeconds(10);

    /** The host goes down a little after the command's end, so its answer may or may not arrive. */
    private static final Duration REBOOT_DELAY_MOST = Duration.ofSeconds(2);

    private final SimCluster cluster;
    private final Machine machine;
    private final Loop loop;
    private final HostTasks tasks;
    private List<Object> lastProgress = List.of();

    AgentUpdates(SimCluster cluster, Machine machine, Loop loop, Log log) {
        this.cluster = cluster;
        this.machine = machine;
        this.loop = loop;
        this.tasks = new HostTasks(machine.id(), loop, this, log);
    }

    /** Returns what the node is constructed with. */
    UpdateParts parts() {
        HostUpdates updates = cluster.updates();
        HostAnswers.Ports asked = new HostAnswers.Ports(
                Optional.of(() -> updates.checks().check(machine.id(), loop)),
                Optional.of(() -> updates.checks().startTestVm(machine.id(), loop)),
                () -> updates.installed(machine.id()),
                tasks::applied);
        return new UpdateParts(Optional.of(tasks), new HostAnswers(machine.id(), loop, asked), this);
    }

    @Override
    public ClusterSnapshot snapshot(ClusterView view) {
        // Mere polling changes nothing, and must not keep idle time from being skipped.
        List<Object> progress =
                List.of(view.settings(), Set.copyOf(view.operations().keySet()));
        if (!progress.equals(lastProgress)) {
            lastProgress = progress;
            cluster.disturb();
        }
        return UpdateSnapshots.of(view, pinned -> "role " + pinned.role().name() + " would stay");
    }

    @Override
    public CompletionStage<StepResult.CommandState> task(long run, RollingUpdateStep.Execute step) {
        CompletableFuture<StepResult.CommandState> answer = new CompletableFuture<>();
        loop.pollAfter(CALL, () -> answer.completeExceptionally(new TimeoutException("no answer")));
        cluster.network()
                .ask(
                        machine.id(),
                        AgentCalls.addressOf(step.node()),
                        (other, reply) -> {
                            try {
                                StepResult.CommandState exit =
                                        other.updates().tasks.ask(run, step.task(), step.starts());
                                reply.accept(() -> answer.complete(exit));
                            } catch (RequestException e) {
                                reply.accept(() -> answer.completeExceptionally(e));
                            }
                        },
                        Runnable::run);
        return answer;
    }

    @Override
    public CompletionStage<HostTasks.Outcome> run(long run, RollingUpdateTask task, Duration limit) {
        cluster.updates().storeResult(machine.id(), Optional.empty());
        CompletionStage<HostTasks.Outcome> outcome = start(run, task, limit);
        loop.when(
                outcome,
                (ended, never) -> cluster.updates()
                        .storeResult(machine.id(), Optional.of(new HostTasks.Finished(run, task, ended.exit()))));
        return outcome;
    }

    @Override
    public CompletionStage<Optional<HostTasks.Finished>> recover() {
        CompletableFuture<Optional<HostTasks.Finished>> result = new CompletableFuture<>();
        awaitOrphan(result);
        return result;
    }

    private void awaitOrphan(CompletableFuture<Optional<HostTasks.Finished>> result) {
        if (cluster.updates().isUpdating(machine.id())) {
            loop.after(Duration.ofSeconds(1), () -> awaitOrphan(result));
        } else {
            result.complete(cluster.updates().storedResult(machine.id()));
        }
    }

    private CompletionStage<HostTasks.Outcome> start(long run, RollingUpdateTask task, Duration limit) {
        if (task == RollingUpdateTask.REBOOT_COMMAND) {
            cluster.updates().announce(machine.id(), task);
            // The operating system carries the order out, even if the agent ends first.
            int boot = machine.powerCycles();
            cluster.world()
                    .kernel()
                    .after((long) (machine.dice().share() * REBOOT_DELAY_MOST.toNanos()), () -> reboot(boot));
            return CompletableFuture.completedStage(outcome(0));
        }
        CompletableFuture<HostTasks.Outcome> outcome = new CompletableFuture<>();
        cluster.updates().run(machine.id(), limit, code -> {
            if (code == 0 || code == StepResult.Exited.REBOOT_REQUIRED) {
                cluster.updates().storeInstalled(machine.id(), run);
            }
            outcome.complete(outcome(code));
        });
        return outcome;
    }

    private void reboot(int boot) {
        if (machine.powerCycles() == boot) {
            cluster.updates().reboot(machine.id());
            cluster.disturb();
            cluster.rebootAsPlanned(machine.id());
        }
    }

    private static HostTasks.Outcome outcome(int code) {
        return new HostTasks.Outcome(StepResult.Exited.with(code), "");
    }
}
