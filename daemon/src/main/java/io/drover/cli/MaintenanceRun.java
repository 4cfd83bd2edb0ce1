package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.ShellCommand;
import io.drover.model.Immovable;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.MaintenanceStage;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.SetMaintenanceRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Works through a maintenance run. Each stage is stored before it begins and may be repeated, so another process can go
 * on where this one ended. The stages use ordinary requests, which follow the coordinator wherever it moves.
 */
final class MaintenanceRun {

    private static final int MESSAGE_MAX = 190;
    private static final int WRITES_MAX = 3;

    /** Windows' code for "done, but a reboot is needed", and what is left of it in the single byte of other systems. */
    private static final Set<Integer> NEEDS_REBOOT = Set.of(3010, 194);

    /** Begins the message for a host that somebody else has taken out of service. It is not counted as a failure. */
    private static final String LEFT_ALONE = "it was left alone";

    private final WriteCommand command;
    private final ClusterClient client;
    private final Work work;
    private final String name;

    private final MaintenanceSteps steps;
    private MaintenanceRecord lastRead = MaintenanceRecord.getDefaultInstance();

    /** What to do on each host. It is not stored: it may hold secrets, and would run under another person's account. */
    static final class Work {

        @Option(
                names = "--command",
                required = true,
                paramLabel = "COMMAND",
                description = "Runs here in a shell, with the host's name in DROVER_NODE. Exit code 0 means success.")
        String line = "";

        @Option(
                names = "--reboots",
                description = "The command restarts the host or its agent: wait until that has happened.")
        boolean reboots;

        @Option(
                names = "--reboot-command",
                paramLabel = "COMMAND",
                description =
                        "Runs if --command exits with 3010 or 194, which says that the host needs a reboot. The run then waits until that has happened.")
        String rebootLine = "";

        @Mixin
        DrainOptions staying = new DrainOptions();

        @Option(
                names = "--max-failures",
                paramLabel = "N",
                description = "Go on until more hosts than this have failed. Default: 0.")
        private int maxFailures;

        @Option(
                names = "--limit",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "The longest time for the command, for a drain and for each wait. Default: 1h.")
        Duration limit = Duration.ofHours(1);

        boolean mayReboot() {
            return reboots || !rebootLine.isBlank();
        }

        /** Whether VMs that cannot leave run on until the command says that the host needs a reboot. */
        boolean stopsLate() {
            return !rebootLine.isBlank()
                    && (staying.immovable == Immovable.SAVE || staying.immovable == Immovable.SHUT_DOWN);
        }
    }

    MaintenanceRun(WriteCommand command, ClusterClient client, Work work) {
        if (work.reboots && !work.rebootLine.isBlank()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was changed",
                    "--reboots and --reboot-command exclude each other",
                    "drover maintenance run --help");
        }
        if (work.line.isBlank() || work.maxFailures < 0) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was changed",
                    "--command is empty or --max-failures is negative",
                    "drover maintenance run --help");
        }
        this.command = command;
        this.client = client;
        this.work = work;
        this.steps = new MaintenanceSteps(command, client, work);
        this.name = command.program().surroundings().account() + ", process "
                + ProcessHandle.current().pid() + " ("
                + UUID.randomUUID().toString().substring(0, 8) + ")";
    }

    /** Returns what identifies this process in the record. */
    String name() {
        return name;
    }

    MaintenanceSteps steps() {
        return steps;
    }

    /** Reads the record, and waits for a coordinator as a write does. */
    static MaintenanceRecord read(ClusterClient client) {
        return client.write(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))
                .getMaintenance();
    }

    static void store(WriteCommand command, ClusterClient client, MaintenanceRecord run, boolean isDryRun) {
        command.write(
                client,
                (stub, context) -> stub.setMaintenance(SetMaintenanceRequest.newBuilder()
                        .setContext(context)
                        .setMaintenance(run.toBuilder().clearChangedAt())
                        .build()),
                isDryRun);
    }

    /** Works until the run ends, is paused or has too many failures. */
    ExitCode proceed() {
        Thread farewell = new Thread(this::release, "maintenance-farewell");
        Runtime.getRuntime().addShutdownHook(farewell);
        MaintenanceRecord run;
        try {
            run = update(next -> {});
            while (run.getPendingCount() > 0 && !stops(run)) {
                run = advance(run);
            }
        } finally {
            release();
            OperationWatch.removeHook(farewell);
        }
        MaintenanceCommand.Status.show(command.program(), client);
        if (run.getPendingCount() > 0 && !run.getPaused()) {
            note("stopped, because more than --max-failures " + work.maxFailures + " have failed");
        }
        return run.getPendingCount() == 0 && run.getFailedCount() == 0 ? ExitCode.DONE : ExitCode.FAILED;
    }

    private boolean stops(MaintenanceRecord run) {
        long failed = run.getFailedMap().values().stream()
                .filter(why -> !why.startsWith(LEFT_ALONE))
                .count();
        return run.getStage() == MaintenanceStage.MAINTENANCE_STAGE_WAITING
                && (run.getPaused() || failed > work.maxFailures);
    }

    private MaintenanceRecord advance(MaintenanceRecord run) {
        String node = run.getPending(0);
        return switch (run.getStage()) {
            case MAINTENANCE_STAGE_DRAINING -> {
                note(node + ": draining");
                yield next(
                        node,
                        steps.drain(node, work.stopsLate() ? Immovable.RUN : work.staying.immovable),
                        next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WORKING)
                                .setIncarnation(steps.status(node).getIncarnation()));
            }
            case MAINTENANCE_STAGE_WORKING -> work(node);
            case MAINTENANCE_STAGE_RETURNING -> {
                note(node + ": waiting for it to return");
                yield next(
                        node,
                        steps.takeBack(node, run.getIncarnation()),
                        next -> finish(next).addDone(node));
            }
            default -> begin(node);
        };
    }

    private MaintenanceRecord begin(String node) {
        steps.awaitQuorumAndRoom(node).ifPresent(why -> {
            throw stopped(node, why);
        });
        NodeStatus host = steps.status(node);
        Optional<String> isTaken = host.getState() == NodeState.NODE_STATE_PAUSED
                ? Optional.of(LEFT_ALONE + ", because " + host.getActor() + " has paused it"
                        + (host.getReason().isEmpty() ? "" : ": " + host.getReason()))
                : Optional.empty();
        return next(
                node,
                isTaken,
                next -> next.setStage(
                        next.getPaused() ? next.getStage() : MaintenanceStage.MAINTENANCE_STAGE_DRAINING));
    }

    /** A drain and an update may each take an hour, so what allowed them is checked again before each command. */
    private MaintenanceRecord work(String node) {
        if (!maySpare(node)) {
            return update(next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WAITING));
        }
        ShellCommand.Outcome outcome = steps.run(node, "command", work.line);
        if (NEEDS_REBOOT.contains(outcome.code()) && !work.rebootLine.isBlank()) {
            return reboot(node);
        }
        return next(
                node,
                failure("command", outcome),
                next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_RETURNING)
                        .setIncarnation(work.reboots ? next.getIncarnation() : 0));
    }

    private MaintenanceRecord reboot(String node) {
        note(node + ": it needs a reboot");
        Optional<String> notEmpty = work.stopsLate() ? steps.drain(node, work.staying.immovable) : Optional.empty();
        if (notEmpty.isEmpty() && !maySpare(node)) {
            return update(next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WAITING));
        }
        // The update may have restarted the agent, which is no reboot.
        long incarnation = steps.status(node).getIncarnation();
        return next(
                node,
                notEmpty.or(() -> failure("reboot command", steps.run(node, "reboot command", work.rebootLine))),
                next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_RETURNING)
                        .setIncarnation(incarnation));
    }

    /** Waits for the quorum. A host whose room is needed goes back into service, and its turn begins anew. */
    private boolean maySpare(String node) {
        steps.awaitQuorum(node).ifPresent(why -> {
            steps.resume(node);
            update(next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WAITING));
            throw stopped(node, why);
        });
        Optional<String> need = steps.needOfRoom(node);
        need.ifPresent(why -> {
            note(node + " goes back into service, because " + why);
            steps.resume(node);
        });
        return need.isEmpty();
    }

    private static Optional<String> failure(String what, ShellCommand.Outcome outcome) {
        String hint = NEEDS_REBOOT.contains(outcome.code()) ? ", which asks for --reboot-command" : "";
        return outcome.code() == 0
                ? Optional.empty()
                : Optional.of("the " + what + " " + outcome.text() + hint + "; the run does not resume the host");
    }

    private static CommandException stopped(String node, String why) {
        return CommandException.of(
                ExitCode.REFUSED,
                "the run stops before " + node,
                why,
                "drover quorum show",
                "then: drover maintenance resume --command C");
    }

    private MaintenanceRecord next(String node, Optional<String> failure, Consumer<MaintenanceRecord.Builder> success) {
        failure.ifPresent(why -> note(node + " failed: " + why));
        return update(
                failure.isEmpty()
                        ? success
                        : next -> finish(next).putFailed(node, Summaries.cut(failure.get(), MESSAGE_MAX)));
    }

    private static MaintenanceRecord.Builder finish(MaintenanceRecord.Builder run) {
        List<String> rest = List.copyOf(run.getPendingList().subList(1, run.getPendingCount()));
        return run.clearPending().addAllPending(rest).setStage(MaintenanceStage.MAINTENANCE_STAGE_WAITING);
    }

    /** Changes the record, and waits for a coordinator if it must. The answer to an earlier try may have been lost. */
    private MaintenanceRecord update(Consumer<MaintenanceRecord.Builder> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return updateNow(change, attempt > 1);
            } catch (CommandException e) {
                boolean isAway = e.code() == ExitCode.NO_COORDINATOR || e.code() == ExitCode.UNREACHABLE;
                if (attempt == WRITES_MAX || !(e.code() == ExitCode.REFUSED || (isAway && steps.awaitCoordinator()))) {
                    throw e;
                }
            }
        }
    }

    /** Changes the record, as long as the run belongs to this process. Somebody may pause it at the same moment. */
    private synchronized MaintenanceRecord updateNow(Consumer<MaintenanceRecord.Builder> change, boolean isRepeated) {
        MaintenanceRecord stored = read(client);
        if (!stored.getRunner().equals(name)) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "this process stops",
                    "the run was cancelled or taken over",
                    "drover maintenance status");
        }
        boolean isStored = isRepeated && !progress(stored).equals(progress(lastRead));
        lastRead = stored;
        MaintenanceRecord.Builder next = stored.toBuilder();
        if (!isStored) {
            change.accept(next);
        }
        if (!next.build().equals(stored)) {
            store(command, client, next.setRevision(stored.getRevision() + 1).build(), false);
        }
        lastRead = next.build();
        return lastRead;
    }

    /** Returns the part of the record that only this process changes. */
    private static List<Object> progress(MaintenanceRecord run) {
        return List.of(run.getPendingList(), run.getStage());
    }

    /** Frees the run, so that it can be resumed without force. */
    private void release() {
        try {
            if (read(client).getRunner().equals(name)) {
                updateNow(MaintenanceRecord.Builder::clearRunner, false);
            }
        } catch (CommandException e) {
            note("the run still belongs to this process; go on with: drover maintenance resume --force --command C");
        }
    }

    private void note(String text) {
        command.program().note(text);
    }
}
