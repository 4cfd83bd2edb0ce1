package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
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
import java.util.UUID;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/**
 * Works through a maintenance run. Each stage is stored before it begins and may be repeated, so another process can go
 * on where this one ended. The stages use ordinary requests, which follow the coordinator wherever it moves.
 */
final class MaintenanceRun {

    private static final int MESSAGE_MAX = 190;
    private static final int WRITES_MAX = 3;

    /** Begins the message for a host that somebody else has taken out of service. It is not counted as a failure. */
    private static final String LEFT_ALONE = "it was left alone";

    private final WriteCommand command;
    private final ClusterClient client;
    private final Work work;
    private final String name;

    private final MaintenanceSteps steps;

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

        @Option(names = "--leave-others", description = NodeCommand.LEAVE_OTHERS)
        boolean leaveOthers;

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
    }

    MaintenanceRun(WriteCommand command, ClusterClient client, Work work) {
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
                        .setMaintenance(run)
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
                        steps.drain(node),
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
        steps.awaitQuorum(node).ifPresent(why -> {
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

    /** A drain may take an hour, so what allowed it is checked again before the command. */
    private MaintenanceRecord work(String node) {
        steps.awaitQuorum(node).ifPresent(why -> {
            steps.resume(node);
            update(next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WAITING));
            throw stopped(node, why);
        });
        return next(node, steps.runCommand(node), next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_RETURNING));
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

    /** Changes the record, as long as the run belongs to this process. Somebody may pause it at the same moment. */
    private synchronized MaintenanceRecord update(Consumer<MaintenanceRecord.Builder> change) {
        for (int attempt = 1; ; attempt++) {
            MaintenanceRecord stored = read(client);
            if (!stored.getRunner().equals(name)) {
                throw CommandException.of(
                        ExitCode.FAILED,
                        "this process stops",
                        "the run was cancelled or taken over",
                        "drover maintenance status");
            }
            MaintenanceRecord.Builder next = stored.toBuilder();
            change.accept(next);
            if (next.build().equals(stored)) {
                return stored;
            }
            try {
                store(
                        command,
                        client,
                        next.setRevision(stored.getRevision() + 1).build(),
                        false);
                return next.build();
            } catch (CommandException e) {
                if (e.code() != ExitCode.REFUSED || attempt == WRITES_MAX) {
                    throw e;
                }
            }
        }
    }

    /** Frees the run, so that it can be resumed without force. */
    private void release() {
        try {
            if (read(client).getRunner().equals(name)) {
                update(MaintenanceRecord.Builder::clearRunner);
            }
        } catch (CommandException e) {
            note("the run still belongs to this process; go on with: drover maintenance resume --force --command C");
        }
    }

    private void note(String text) {
        command.program().note(text);
    }
}
