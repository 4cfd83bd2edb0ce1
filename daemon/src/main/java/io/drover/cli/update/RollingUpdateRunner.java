package io.drover.cli.update;

import io.drover.cli.command.OperationProgress;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.update.Ending;
import io.drover.model.update.HostTurn;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.TerminalCommand;
import io.drover.model.update.TerminalRun;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Runs the commands of a rolling update when the coordinator asks for them, and shows its progress. */
final class RollingUpdateRunner {
    private final RootCommand program;
    private final ClusterClient client;
    private final RollingUpdateCalls calls;
    private final RollingUpdateShell shell;
    private final RollingUpdateTerms terms;
    private final String name;

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** The drain whose progress is shown, and what shows it. */
    private Optional<Map.Entry<OperationId, Runnable>> progress = Optional.empty();

    private final Set<NodeId> toldFailures = new HashSet<>();
    private String toldNote = "";

    /** When the last sign of life was given, in nanoseconds. */
    private long signedAt;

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
        Stream<String> waits = client.status().getNodesList().stream()
                .filter(node -> hosts.contains(new NodeId(node.getName()))
                        && !node.getWindows().getUpdateHoldup().isEmpty())
                .map(node -> node.getName() + ": its update would wait, because "
                        + node.getWindows().getUpdateHoldup());
        Stream<String> stays =
                hosts.stream().flatMap(node -> calls.staying(node, terms.policy(), terms.limit()).stream());
        return Stream.concat(waits, stays).toList();
    }

    /** Returns what would happen to the guests that do not migrate live, and which hosts would stay unproven. */
    List<String> effects(RollingUpdate run) {
        return Stream.concat(
                        run.pending().stream()
                                .flatMap(node -> calls.interruptions(node, terms.policy(), terms.limit()).stream()),
                        calls.unprovable(run, TerminalRun.of(terms)).stream())
                .toList();
    }

    /** Works from a record that names this process, until the run ends or has to stop. */
    ExitCode proceed(RollingUpdate record) {
        Thread farewell = new Thread(this::release, "maintenance-farewell");
        Runtime.getRuntime().addShutdownHook(farewell);
        toldFailures.addAll(record.failed().keySet());
        GetConfigResponse last;
        try {
            last = serve(record.revised());
        } finally {
            shell.awaitEnd();
            release();
            OperationProgress.removeHook(farewell);
        }
        RollingUpdate run = RollingUpdateCodec.fromProto(last.getMaintenance());
        RollingUpdateLead lead = RollingUpdateCodec.fromProto(last.getMaintenanceLead());
        return report(
                lead.terminal()
                        .filter(_ -> run.runner().equals(name))
                        .flatMap(TerminalRun::ending)
                        .orElse(Ending.TAKEN_AWAY),
                lead.note(),
                run);
    }

    /** Returns the answer that shows the end. A cluster that is away is waited for, up to the limit. */
    private GetConfigResponse serve(RollingUpdate first) {
        Deadline end = MonotonicClock.SYSTEM.in(terms.limit());
        while (true) {
            try {
                GetConfigResponse config = RollingUpdateCalls.config(client);
                RollingUpdate run = RollingUpdateCodec.fromProto(config.getMaintenance());
                RollingUpdateLead lead = RollingUpdateCodec.fromProto(config.getMaintenanceLead());
                // A busy coordinator may answer with a record from before this process took the run up.
                if (run.revision() >= first.revision()) {
                    show(run, lead);
                    if (!run.runner().equals(name)
                            || lead.terminal().flatMap(TerminalRun::ending).isPresent()) {
                        return config;
                    }
                    answer(run, lead);
                }
                end = MonotonicClock.SYSTEM.in(terms.limit());
            } catch (CommandException e) {
                if (e.code() == ExitCode.USAGE || end.isOver()) {
                    throw e;
                }
                tell("waiting, because " + e.getMessage());
            }
            ClusterPoller.pause(PAUSE);
        }
    }

    private void answer(RollingUpdate run, RollingUpdateLead lead) {
        List<TerminalCommand> answers = lead.terminal()
                .map(terminal -> terminal.answers(shell::execute))
                .orElse(List.of());

        if (!answers.isEmpty()
                || lead.heardAt().isEmpty()
                || MonotonicClock.SYSTEM.since(signedAt).compareTo(run.signEvery()) >= 0) {
            calls.giveSignOfLife(name, TerminalRun.of(terms).withCommands(answers));
            signedAt = MonotonicClock.SYSTEM.nanos();
        }
    }

    private void show(RollingUpdate run, RollingUpdateLead lead) {
        Optional<HostTurn> turn = lead.turn().filter(_ -> run.runner().equals(name));
        progress.ifPresent(shown -> shown.getValue().run());
        if (turn.isPresent() && !turn.map(HostTurn::drain).equals(progress.map(Map.Entry::getKey))) {
            program.note(turn.get().node() + ": draining");
        }
        // The drain is looked at once more after its end, and then no longer.
        progress = turn.map(HostTurn::drain)
                .map(drain -> progress.filter(shown -> shown.getKey().equals(drain))
                        .map(shown -> run.stage() == RollingUpdate.Stage.DRAINING
                                ? shown
                                : Map.<OperationId, Runnable>entry(drain, () -> {}))
                        .orElseGet(() ->
                                Map.entry(drain, new OperationProgress(program, client).snapshots(drain.value()))));
        run.failed().forEach((node, setback) -> {
            if (toldFailures.add(node)) {
                program.note(node + " failed: " + setback.why());
            }
        });
        if (lead.terminal().isEmpty()
                && lead.heardAt().isPresent()
                && run.runner().equals(name)) {
            tell("waiting, because the coordinator's agent has to be upgraded first");
        } else if (lead.terminal()
                .filter(terminal -> terminal.commands().stream()
                        .allMatch(command -> command.state() == TerminalCommand.State.EXITED))
                .isPresent()) {
            // The shell tells of a command that runs.
            tell(lead.note());
        } else {
            toldNote = lead.note();
        }
    }

    private void tell(String note) {
        if (!note.isEmpty() && !note.equals(toldNote)) {
            program.note(note);
        }
        toldNote = note;
    }

    int maxFailures() {
        return terms.maxFailures();
    }

    private ExitCode report(Ending ending, String why, RollingUpdate record) {
        switch (ending) {
            case CALL_FAILED, TAKEN_AWAY ->
                throw CommandException.of(
                        ExitCode.FAILED,
                        "this process has stopped orchestrating the rolling update",
                        "the rolling update was cancelled, or another process now orchestrates it",
                        "drover rolling-update status");
            case HOST_IS_NEEDED, GATE_CLOSED ->
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "the rolling update stopped before updating " + record.current(),
                        why,
                        "drover status",
                        "then: drover rolling-update resume --command C");
            case REPAIR_UNFINISHED ->
                throw CommandException.of(
                        ExitCode.FAILED,
                        "the rolling update stopped before the storage was repaired",
                        why,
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
                    + " rolling-update resume --force --command C");
        }
    }
}
