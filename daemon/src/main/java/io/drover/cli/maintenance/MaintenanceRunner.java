package io.drover.cli.maintenance;

import io.drover.cli.command.OperationWatch;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.engine.maintenance.ClusterSnapshot;
import io.drover.engine.maintenance.MaintenanceFacts;
import io.drover.engine.maintenance.MaintenanceRun;
import io.drover.engine.maintenance.MaintenanceStep;
import io.drover.engine.maintenance.MaintenanceTerms;
import io.drover.engine.maintenance.NextStep;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.NodeId;
import io.drover.model.maintenance.Maintenance;
import io.drover.model.maintenance.MaintenanceLead;
import io.drover.platform.maintenance.ClusterSnapshots;
import io.drover.platform.messages.MaintenanceCodec;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Leads a maintenance run from this process: carries out what {@link NextStep} decides. */
final class MaintenanceRunner {
    private final RootCommand program;
    private final ClusterClient client;
    private final MaintenanceCalls calls;
    private final MaintenanceShell shell;
    private final MaintenanceTerms terms;
    private final String name;

    /** The command ends with this if the run cannot do without the call. */
    private Optional<CommandException> lastFailure = Optional.empty();

    /** Shows the progress of the drain that the run is following. */
    private Optional<Runnable> progress = Optional.empty();

    MaintenanceRunner(WriteCommand command, ClusterClient client, MaintenanceOptions options) {
        this.program = command.program();
        this.client = client;
        this.calls = new MaintenanceCalls(command, client);
        this.shell = new MaintenanceShell(program, options);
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
    ExitCode proceed(Maintenance record) {
        Thread farewell = new Thread(this::release, "maintenance-farewell");
        Runtime.getRuntime().addShutdownHook(farewell);
        ScheduledExecutorService signs = Executors.newSingleThreadScheduledExecutor();
        long every = MaintenanceLead.SIGN_EVERY.toMillis();
        NextStep.Decided next;
        try {
            calls.giveSignOfLife(name);
            var unused =
                    signs.scheduleWithFixedDelay(() -> calls.giveSignOfLife(name), every, every, TimeUnit.MILLISECONDS);
            next = decide(MaintenanceRun.of(terms, record.revised()), StepResult.NONE);
            while (!(next.step() instanceof MaintenanceStep.End)) {
                next = decide(next.run(), carryOut(next.step()));
            }
        } finally {
            shell.awaitEnd();
            signs.shutdownNow();
            release();
            OperationWatch.removeHook(farewell);
        }
        return report((MaintenanceStep.End) next.step(), next.run().record());
    }

    private NextStep.Decided decide(MaintenanceRun run, StepResult result) {
        ClusterSnapshot cluster;
        try {
            cluster = ClusterSnapshots.of(client.status());
        } catch (CommandException e) {
            cluster = new ClusterSnapshot.Unseen(remember(e));
        }
        NextStep.Decided next = NextStep.next(run, new MaintenanceFacts(System.nanoTime(), result, cluster));
        if (!next.step().equals(run.last())) {
            progress.ifPresent(Runnable::run);
            progress = next.step() instanceof MaintenanceStep.Follow follow
                    ? Optional.of(new OperationWatch(program, client)
                            .snapshots(follow.drain().value()))
                    : Optional.empty();
        }
        next.notes().forEach(program::note);
        return next;
    }

    private StepResult carryOut(MaintenanceStep step) {
        if (step instanceof MaintenanceStep.Wait || step instanceof MaintenanceStep.Follow) {
            progress.ifPresent(Runnable::run);
            ClusterPoller.pause();
            return StepResult.NONE;
        } else if (step instanceof MaintenanceStep.Execute execute) {
            return shell.execute(execute);
        }
        try {
            return call(step);
        } catch (CommandException e) {
            boolean isRefused = e.code() == ExitCode.REFUSED || e.code() == ExitCode.USAGE;
            return isRefused ? new StepResult.Refused(remember(e)) : new StepResult.Unanswered(remember(e));
        }
    }

    private StepResult call(MaintenanceStep step) {
        if (step instanceof MaintenanceStep.TryDrain drain) {
            return calls.tryDrain(drain.node(), drain.policy(), terms.limit());
        } else if (step instanceof MaintenanceStep.Drain drain) {
            return calls.drain(drain.node(), drain.policy(), terms.limit());

        } else if (step instanceof MaintenanceStep.Resume resume) {
            return calls.resume(resume);
        } else if (step instanceof MaintenanceStep.Cancel cancel) {
            return calls.cancel(cancel.operation());
        }
        calls.store(MaintenanceCodec.toProto(((MaintenanceStep.Store) step).next()), false);
        return StepResult.NONE;
    }

    private String remember(CommandException failure) {
        lastFailure = Optional.of(failure);
        return failure.getMessage() + (failure.why().isEmpty() ? "" : ": " + failure.why());
    }

    private ExitCode report(MaintenanceStep.End end, Maintenance record) {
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
            case HOST_IS_NEEDED, SUSPECT_HOST ->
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
            case FINISHED, PAUSED, TOO_LATE -> MaintenanceCommand.Status.show(program, client);
            case TOO_MANY_FAILURES -> {
                MaintenanceCommand.Status.show(program, client);
                program.note("the rolling update stopped, because more hosts failed to update than --max-failures "
                        + terms.maxFailures() + " allows");
            }
        }
        return record.pending().isEmpty() && record.failed().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Frees the run, so that it can be resumed without force. The farewell calls it on a thread of its own. */
    private synchronized void release() {
        try {
            Maintenance stored = MaintenanceCodec.fromProto(MaintenanceCalls.read(client));
            if (stored.runner().equals(name)) {
                calls.store(MaintenanceCodec.toProto(stored.releasedBy(name)), false);
            }
        } catch (CommandException e) {
            program.note("the rolling update is still assigned to this process; to continue: drover"
                    + " maintenance resume --force --command C");
        }
    }
}
