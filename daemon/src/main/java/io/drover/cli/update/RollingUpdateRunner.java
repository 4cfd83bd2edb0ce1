package io.drover.cli.update;

import io.drover.cli.command.OperationWatch;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.NextStep;
import io.drover.engine.update.RollingUpdateFacts;
import io.drover.engine.update.RollingUpdateRun;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.RollingUpdateTerms;
import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.update.ClusterSnapshots;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Leads a rolling update from this process: carries out what {@link NextStep} decides. */
final class RollingUpdateRunner {
    private final RootCommand program;
    private final ClusterClient client;
    private final RollingUpdateCalls calls;
    private final RollingUpdateShell shell;
    private final RollingUpdateTerms terms;
    private final String name;

    /** The command ends with this if the run cannot do without the call. */
    private Optional<CommandException> lastFailure = Optional.empty();

    /** Shows the progress of the drain that the run is following. */
    private Optional<Runnable> progress = Optional.empty();

    RollingUpdateRunner(WriteCommand command, ClusterClient client, RollingUpdateOptions options) {
        this.program = command.program();
        this.client = client;
        this.calls = new RollingUpdateCalls(command, client);
        this.shell = new RollingUpdateShell(program, options);
        this.terms = options.terms();
        this.name = program.surroundings().account() + ", process "
                + ProcessHandle.current().pid() + " ("
                + UUID.randomUUID().toString().substring(0, 8) + ")";
    }

    /** Returns what identifies this process in the record. */
    String name() {
        return name;
    }

    /** Tries the drain of each host as the cluster is now, and returns what would stay or wait. */
    List<String> obstacles(List<NodeId> hosts) {
        Stream<String> waits = ClusterSnapshots.of(client.status()).nodes().stream()
                .filter(node -> hosts.contains(node.id()))
                .flatMap(node -> node
                        .windows()
                        .holdup()
                        .map(holdup -> node.id() + ": its update would wait, because " + holdup.why())
                        .stream());
        Stream<String> stays = hosts.stream()
                .flatMap(node -> calls.tryDrain(node, terms.policy(), terms.limit()).staying().stream()
                        .map(staying -> node + ": " + staying.vm() + " would stay: " + staying.why()));
        return Stream.concat(waits, stays).toList();
    }

    /** Returns what would happen to the guests that do not migrate live. */
    List<String> interruptions(List<NodeId> hosts) {
        return hosts.stream()
                .flatMap(node -> calls.interruptions(node, terms.policy(), terms.limit()).stream())
                .toList();
    }

    /** Works from a record that names this process, until the run ends or has to stop. */
    ExitCode proceed(RollingUpdate record) {
        Thread farewell = new Thread(this::release, "maintenance-farewell");
        Runtime.getRuntime().addShutdownHook(farewell);
        ScheduledExecutorService signs = Executors.newSingleThreadScheduledExecutor();
        long every = RollingUpdateLead.SIGN_EVERY.toMillis();
        NextStep.Decided next;
        try {
            calls.giveSignOfLife(name);
            var _ = signs.scheduleWithFixedDelay(() -> calls.giveSignOfLife(name), every, every, TimeUnit.MILLISECONDS);
            next = decide(RollingUpdateRun.of(terms, record.revised()), StepResult.NONE);
            while (!(next.step() instanceof RollingUpdateStep.End)) {
                next = decide(next.run(), carryOut(next.step()));
            }
        } finally {
            shell.awaitEnd();
            signs.shutdownNow();
            release();
            OperationWatch.removeHook(farewell);
        }
        return report((RollingUpdateStep.End) next.step(), next.run().record());
    }

    private NextStep.Decided decide(RollingUpdateRun run, StepResult result) {
        ClusterSnapshot cluster;
        try {
            cluster = ClusterSnapshots.of(client.status());
        } catch (CommandException e) {
            cluster = new ClusterSnapshot.Unseen(remember(e));
        }
        NextStep.Decided next = NextStep.next(run, new RollingUpdateFacts(System.nanoTime(), result, cluster));
        if (!next.step().equals(run.last())) {
            progress.ifPresent(Runnable::run);
            progress = next.step() instanceof RollingUpdateStep.Follow follow
                    ? Optional.of(new OperationWatch(program, client)
                            .snapshots(follow.drain().value()))
                    : Optional.empty();
        }
        next.notes().forEach(program::note);
        return next;
    }

    private StepResult carryOut(RollingUpdateStep step) {
        return switch (step) {
            case RollingUpdateStep.Wait _, RollingUpdateStep.Follow _ -> {
                progress.ifPresent(Runnable::run);
                ClusterPoller.pause();
                yield StepResult.NONE;
            }
            case RollingUpdateStep.Execute execute -> shell.execute(execute);
            case RollingUpdateStep.TryDrain drain ->
                call(() -> calls.tryDrain(drain.node(), drain.policy(), terms.limit()));
            case RollingUpdateStep.Drain drain -> call(() -> calls.drain(drain.node(), drain.policy(), terms.limit()));
            case RollingUpdateStep.Resume resume -> call(() -> calls.resume(resume));
            case RollingUpdateStep.Cancel cancel -> call(() -> calls.cancel(cancel.operation()));
            case RollingUpdateStep.Store store ->
                call(() -> {
                    calls.store(RollingUpdateCodec.toProto(store.next()), false);
                    return StepResult.NONE;
                });
            case RollingUpdateStep.End _ -> throw new AssertionError("the run has ended");
        };
    }

    private StepResult call(Supplier<StepResult> request) {
        try {
            return request.get();
        } catch (CommandException e) {
            boolean isRefused = e.code() == ExitCode.REFUSED || e.code() == ExitCode.USAGE;
            return isRefused ? new StepResult.Refused(remember(e)) : new StepResult.Unanswered(remember(e));
        }
    }

    private String remember(CommandException failure) {
        lastFailure = Optional.of(failure);
        return failure.getMessage() + (failure.why().isEmpty() ? "" : ": " + failure.why());
    }

    int maxFailures() {
        return terms.maxFailures();
    }

    private ExitCode report(RollingUpdateStep.End end, RollingUpdate record) {
        switch (end.ending()) {
            case CALL_FAILED ->
                throw lastFailure.orElseGet(() -> CommandException.of(
                        ExitCode.FAILED,
                        "this process has stopped orchestrating the rolling update",
                        end.why(),
                        "drover status"));
            case TAKEN_AWAY ->
                throw CommandException.of(
                        ExitCode.FAILED,
                        "this process has stopped orchestrating the rolling update",
                        "the rolling update was cancelled, or another process now orchestrates it",
                        "drover rolling-update status");
            case HOST_IS_NEEDED, GATE_CLOSED ->
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "the rolling update stopped before updating " + record.current(),
                        end.why(),
                        "drover status",
                        "then: drover rolling-update resume --command C");
            case REPAIR_UNFINISHED ->
                throw CommandException.of(
                        ExitCode.FAILED,
                        "the rolling update stopped before the storage was repaired",
                        end.why(),
                        "drover status",
                        "to wait longer: drover rolling-update resume --command C");
            case FINISHED, PAUSED, TOO_LATE -> RollingUpdateCommand.Status.show(program, client);
            case TOO_MANY_FAILURES -> {
                RollingUpdateCommand.Status.show(program, client);
                program.note("the rolling update stopped, because more hosts failed to update than --max-failures "
                        + terms.maxFailures() + " allows");
            }
        }
        return record.pending().isEmpty() && record.failed().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Frees the run, so that it can be resumed without force. The farewell calls it on a thread of its own. */
    private synchronized void release() {
        try {
            RollingUpdate stored = RollingUpdateCodec.fromProto(RollingUpdateCalls.read(client));
            if (stored.runner().equals(name)) {
                calls.store(RollingUpdateCodec.toProto(stored.releasedBy(name)), false);
            }
        } catch (CommandException e) {
            program.note("the rolling update is still assigned to this process; to continue: drover"
                    + " maintenance resume --force --command C");
        }
    }
}
