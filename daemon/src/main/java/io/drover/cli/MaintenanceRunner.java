package io.drover.cli;

import io.drover.api.maintenance.Sights;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.local.ClusterPoller;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.ShellCommand;
import io.drover.engine.maintenance.ClusterSight;
import io.drover.engine.maintenance.MaintenanceFacts;
import io.drover.engine.maintenance.MaintenanceRun;
import io.drover.engine.maintenance.MaintenanceStep;
import io.drover.engine.maintenance.MaintenanceTerms;
import io.drover.engine.maintenance.NextStep;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.Maintenance;
import io.drover.model.MaintenanceLead;
import io.drover.model.NodeId;
import io.drover.platform.messages.MaintenanceCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Leads a maintenance run from this process: carries out what {@link NextStep} decides. */
final class MaintenanceRunner {
    private final Drover program;
    private final ClusterClient client;
    private final MaintenanceCalls calls;
    private final MaintenanceOptions options;
    private final MaintenanceTerms terms;
    private final String name;

    /** The command ends with this if the run cannot do without the call. */
    private Optional<CommandException> lastFailure = Optional.empty();

    MaintenanceRunner(WriteCommand command, ClusterClient client, MaintenanceOptions options) {
        this.program = command.program();
        this.client = client;
        this.calls = new MaintenanceCalls(command, client);
        this.options = options;
        this.terms = options.terms();
        this.name = program.surroundings().account() + ", process "
                + ProcessHandle.current().pid() + " ("
                + UUID.randomUUID().toString().substring(0, 8) + ")";
    }

    /** Returns what identifies this process in the record. */
    String name() {
        return name;
    }

    /** Tries the drain of each host as the cluster is now, and returns what would stay. */
    List<String> obstacles(List<NodeId> hosts) {
        return hosts.stream()
                .flatMap(node -> calls.tryDrain(node, terms.policy(), terms.limit()).staying().stream()
                        .map(staying -> node + ": " + staying.vm() + " would stay: " + staying.why()))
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
            next = decide(MaintenanceRun.of(terms, record), StepResult.NONE);
            while (!(next.step() instanceof MaintenanceStep.End)) {
                next = decide(next.run(), carryOut(next.step()));
            }
        } finally {
            signs.shutdownNow();
            release();
            OperationWatch.removeHook(farewell);
        }
        return report((MaintenanceStep.End) next.step(), next.run().record());
    }

    private NextStep.Decided decide(MaintenanceRun run, StepResult result) {
        ClusterSight cluster;
        try {
            cluster = Sights.of(client.status());
        } catch (CommandException e) {
            cluster = new ClusterSight.Unseen(remember(e));
        }
        NextStep.Decided next = NextStep.next(run, new MaintenanceFacts(System.nanoTime(), result, cluster));
        next.notes().forEach(program::note);
        return next;
    }

    private StepResult carryOut(MaintenanceStep step) {
        if (step instanceof MaintenanceStep.Wait) {
            ClusterPoller.pause();
            return StepResult.NONE;
        } else if (step instanceof MaintenanceStep.Execute execute) {
            ShellCommand.Outcome outcome = new ShellCommand(options.line(execute.chore()), program.surroundings())
                    .run(Map.of("DROVER_NODE", execute.node().value()), terms.limit());
            return new StepResult.Exited(outcome.code(), outcome.text());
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
        } else if (step instanceof MaintenanceStep.Follow follow) {
            return calls.follow(follow.drain());
        } else if (step instanceof MaintenanceStep.Resume resume) {
            return calls.resume(resume.node());
        } else if (step instanceof MaintenanceStep.Cancel cancel) {
            return calls.cancel(cancel.operation());
        }
        return new StepResult.Stored(update(((MaintenanceStep.Store) step)::onto));
    }

    private String remember(CommandException failure) {
        lastFailure = Optional.of(failure);
        return failure.getMessage() + (failure.why().isEmpty() ? "" : ": " + failure.why());
    }

    private ExitCode report(MaintenanceStep.End end, Maintenance record) {
        switch (end.ending()) {
            case CALL_FAILED -> throw lastFailure.orElseThrow();
            case TAKEN_AWAY ->
                throw CommandException.of(
                        ExitCode.FAILED,
                        "this process stops",
                        "the run was cancelled or taken over",
                        "drover maintenance status");
            case HOST_IS_NEEDED ->
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "the run stops before " + record.current(),
                        end.why(),
                        "drover quorum show",
                        "then: drover maintenance resume --command C");
            case FINISHED, PAUSED, TOO_LATE -> MaintenanceCommand.Status.show(program, client);
            case TOO_MANY_FAILURES -> {
                MaintenanceCommand.Status.show(program, client);
                program.note("stopped, because more than --max-failures " + terms.maxFailures() + " have failed");
            }
        }
        return record.pending().isEmpty() && record.failed().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Synchronized, because the farewell runs on a thread of its own. */
    private synchronized Maintenance update(UnaryOperator<Maintenance> change) {
        Maintenance stored = MaintenanceCodec.fromProto(MaintenanceCalls.read(client));
        Maintenance next = change.apply(stored);
        if (!next.equals(stored)) {
            calls.store(MaintenanceCodec.toProto(next), false);
        }
        return next;
    }

    /** Frees the run, so that it can be resumed without force. */
    private void release() {
        try {
            update(stored -> stored.releasedBy(name));
        } catch (CommandException e) {
            program.note(
                    "the run still belongs to this process; go on with: drover maintenance resume --force --command C");
        }
    }
}
