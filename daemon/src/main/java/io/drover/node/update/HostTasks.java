package io.drover.node.update;

import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.AppliedUpdate;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.RollingUpdateTask;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Runs this host's update and reboot commands, one at a time, also across restarts of the agent. It checks the
 * stored rolling update, so no caller can have a host updated out of turn. Runs on the node's loop.
 */
public final class HostTasks {
    /** In characters. */
    private static final int OUTPUT_TOLD = 600;

    private final NodeId self;
    private final Loop loop;
    private final Commands commands;
    private final Log log;
    private Optional<RollingUpdateOrder> due = Optional.empty();

    /** Incomplete while a command runs. */
    private CompletableFuture<Optional<Finished>> last;

    /** The commands that the agent's configuration names. */
    public interface Commands {
        /** Starts one, ends it at the limit, and stores its result for the next agent. The stage does not fail. */
        CompletionStage<Outcome> run(long run, RollingUpdateTask task, Duration limit);

        /**
         * Completes once no command of an earlier agent is running, with the last result that was stored since the host
         * booted. The stage does not fail.
         */
        CompletionStage<Optional<Finished>> recover();
    }

    /**
     * A command's result.
     *
     * @param run the {@linkplain RollingUpdateOrder#id order} that it ran for
     */
    public record Finished(long run, RollingUpdateTask task, StepResult.Exited exit) {}

    /**
     * How a command has ended.
     *
     * @param output the end of what it has written
     */
    public record Outcome(StepResult.Exited exit, String output) {}

    public HostTasks(NodeId self, Loop loop, Commands commands, Log log) {
        this.self = self;
        this.loop = loop;
        this.commands = commands;
        this.log = log;
        this.last = commands.recover().toCompletableFuture();
    }

    public void settingsAre(ClusterSettings settings) {
        RollingUpdate run = settings.rollingUpdateRun().orElse(RollingUpdate.NONE);
        boolean isOwnTurn = run.stage() == RollingUpdate.Stage.WORKING && run.isAt(self);
        due = settings.openOrder().filter(order -> isOwnTurn);
    }

    /**
     * Returns the state of a command.
     *
     * @param run the {@linkplain RollingUpdateOrder#id order} that the caller leads
     * @param starts whether to start it, unless it is running or has a result
     * @throws RequestException if it is not this host's turn, or the update has not asked for a reboot since the last one
     */
    public StepResult.CommandState ask(long run, RollingUpdateTask task, boolean starts) {
        RollingUpdateOrder order = due.filter(known -> known.id() == run)
                .orElseThrow(() -> refusal(task, "it is not the turn of " + self));
        if (!last.isDone()) {
            return new StepResult.Running();
        }
        Optional<Finished> finished = last.getNow(Optional.empty()).filter(result -> result.run() == run);
        if (finished.isPresent() && finished.get().task() == task) {
            return finished.get().exit();
        } else if (finished.isPresent() && task == RollingUpdateTask.COMMAND) {
            // The reboot command has followed it.
            return StepResult.Exited.with(StepResult.Exited.REBOOT_REQUIRED);
        } else if (!starts) {
            return new StepResult.NotStarted();
        } else if (task == RollingUpdateTask.REBOOT_COMMAND
                && finished.filter(update -> update.exit().asksForReboot()).isEmpty()) {
            throw refusal(task, "no update has asked for it");
        }
        last = new CompletableFuture<>();
        loop.when(commands.run(run, task, order.limit()), (outcome, never) -> {
            last.complete(Optional.of(new Finished(run, task, outcome.exit())));
            report(task, outcome);
        });
        return new StepResult.Running();
    }

    /** Returns the update that has succeeded, whether or not its rolling update still waits for that. */
    public Optional<AppliedUpdate> applied() {
        return last.getNow(Optional.empty()).flatMap(result -> {
            boolean needsReboot = result.task() == RollingUpdateTask.REBOOT_COMMAND
                    || result.exit().asksForReboot();
            return Optional.of(new AppliedUpdate(result.run(), needsReboot))
                    .filter(update -> needsReboot || result.exit().code() == 0);
        });
    }

    private static RequestException refusal(RollingUpdateTask task, String why) {
        return new RequestException(RequestError.of(ErrorKind.REFUSED, task.text() + " is not run", why));
    }

    private void report(RollingUpdateTask task, Outcome outcome) {

        StepResult.Exited exit = outcome.exit();

        String output = outcome.output()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" | "));
        String told = output.length() > OUTPUT_TOLD ? "..." + output.substring(output.length() - OUTPUT_TOLD) : output;
        log.tell(Reason.of(
                exit.code() == 0 || exit.asksForReboot() ? Severity.INFO : Severity.WARNING,
                EventKind.MAINTENANCE,
                self,
                "maintenance: " + task.text() + " " + exit.text() + (told.isEmpty() ? "" : ": " + told)));
    }
}
