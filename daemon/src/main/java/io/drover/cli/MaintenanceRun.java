package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.local.ClusterPoller;
import io.drover.cli.output.StateLabels;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.ShellCommand;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.MaintenanceStage;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.SetMaintenanceRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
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

    /** The drain of the current host; empty if another process has made it. */
    private Optional<String> ownDrain = Optional.empty();

    /** What to do on each host. It is not stored: it may hold secrets, and would run under another person's account. */
    static final class Work {

        @Option(
                names = "--command",
                required = true,
                paramLabel = "COMMAND",
                description = "Runs here in a shell, with the host's name in DROVER_NODE. Exit code 0 means success.")
        private String line = "";

        @Option(
                names = "--reboots",
                description = "The command restarts the host or its agent: wait until that has happened.")
        private boolean reboots;

        @Option(names = "--leave-others", description = NodeCommand.LEAVE_OTHERS)
        private boolean leaveOthers;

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
        private Duration limit = Duration.ofHours(1);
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
        this.name = command.program().surroundings().account() + ", process "
                + ProcessHandle.current().pid() + " ("
                + UUID.randomUUID().toString().substring(0, 8) + ")";
    }

    /** Returns what identifies this process in the record. */
    String name() {
        return name;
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
                        drain(node),
                        next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WORKING)
                                .setIncarnation(status(client.status(), node).getIncarnation()));
            }
            case MAINTENANCE_STAGE_WORKING -> work(node);
            case MAINTENANCE_STAGE_RETURNING -> {
                note(node + ": waiting for it to return");
                yield next(
                        node,
                        takeBack(node, run.getIncarnation()),
                        next -> finish(next).addDone(node));
            }
            default -> begin(node);
        };
    }

    private MaintenanceRecord begin(String node) {
        awaitQuorum(node).ifPresent(why -> {
            throw stopped(node, why);
        });
        NodeStatus host = status(client.status(), node);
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
        awaitQuorum(node).ifPresent(why -> {
            resume(node);
            update(next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_WAITING));
            throw stopped(node, why);
        });
        Optional<String> failure = newcomer(client.status(), node).or(() -> {
            note(node + ": running the command");
            return new ShellCommand(work.line, command.program().surroundings())
                    .run(Map.of("DROVER_NODE", node), work.limit)
                    .map(why -> "the command " + why + "; it stays drained");
        });
        return next(node, failure, next -> next.setStage(MaintenanceStage.MAINTENANCE_STAGE_RETURNING));
    }

    private Optional<String> newcomer(GetStatusResponse status, String node) {
        NodeStatus host = status(status, node);
        if (host.getState() == NodeState.NODE_STATE_UP) {
            return Optional.of("the command was not run, because somebody has taken the host back into service");
        }
        return host.getOtherVmsList().stream()
                .filter(vm -> !work.leaveOthers)
                .findFirst()
                .map(vm -> "the command was not run, because VM " + vm + " runs there now; it stays drained");
    }

    private Optional<String> awaitQuorum(String node) {
        lackOfQuorum(client.status(), node).ifPresent(why -> note(node + ": waiting, because " + why));
        return await(status -> lackOfQuorum(status, node));
    }

    private static CommandException stopped(String node, String why) {
        return CommandException.of(
                ExitCode.REFUSED,
                "the run stops before " + node,
                why,
                "drover quorum show",
                "then: drover maintenance resume --command C");
    }

    /** Tries the drain of each host as the cluster is now, and returns what would stay. */
    List<String> obstacles(List<String> hosts) {
        List<String> found = new ArrayList<>();
        for (String node : hosts) {
            requestDrain(node, true)
                    .getPlan()
                    .getBlockedList()
                    .forEach(blocked ->
                            found.add(node + ": " + blocked.getVm() + " would stay: " + blocked.getReason()));
        }
        return found;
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

    /** A host may go only if all voters are there, or it can be spared. */
    private static Optional<String> lackOfQuorum(GetStatusResponse status, String node) {
        QuorumStatus quorum = status.getQuorum();
        boolean votes = quorum.getVotersList().stream()
                .anyMatch(voter -> voter.getAlive() && voter.getNode().equals(node));
        boolean isSafe = !status.getCoordinator().isEmpty()
                && (quorum.getSpare() >= (votes ? 1 : 0) || quorum.getAlive() == quorum.getVotersCount());
        return isSafe ? Optional.empty() : Optional.of(quorum.getText());
    }

    /** Returns why the host is not empty. It then goes back into service. */
    private Optional<String> drain(String node) {
        GetStatusResponse status = client.status();
        NodeStatus before = status(status, node);
        try {
            boolean hasBegun = before.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS;
            Optional<String> inTheWay = hasBegun ? Optional.empty() : otherVmInTheWay(status, node);
            if (inTheWay.isPresent()) {
                return inTheWay;
            }
            String id = hasBegun
                    ? before.getDrainOperation()
                    : requestDrain(node, false).getOperation().getId();
            ownDrain = Optional.of(id);
            OperationRecord drain = new OperationWatch(command.program(), client).untilEnd(id);
            if (drain.getState() == OperationState.OPERATION_STATE_COMPLETED) {
                return Optional.empty();
            }
            resume(node);
            return Optional.of("it was not drained: " + drain.getMessage());
        } catch (CommandException e) {
            if (e.code() != ExitCode.REFUSED && e.code() != ExitCode.USAGE) {
                throw e;
            }
            return Optional.of(e.getMessage() + ": " + e.why());
        }
    }

    /** A VM that Drover does not move would fail the drain at its end, so the others need not leave and return. */
    private Optional<String> otherVmInTheWay(GetStatusResponse status, String node) {
        Set<String> others = new HashSet<>(status(status, node).getOtherVmsList());
        status.getVmsList().stream()
                .filter(vm -> vm.getCare() == Care.CARE_WATCHED && vm.getNode().equals(node))
                .forEach(vm -> others.add(vm.getName()));
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return requestDrain(node, true).getPlan().getBlockedList().stream()
                .filter(blocked -> others.contains(blocked.getVm()))
                .findFirst()
                .map(blocked -> "it was not drained: VM " + blocked.getVm() + " would stay, because "
                        + blocked.getReason() + "; see --leave-others");
    }

    private DrainNodeResponse requestDrain(String node, boolean isDryRun) {
        DrainNodeRequest.Builder request = DrainNodeRequest.newBuilder()
                .setNode(node)
                .setLeaveOthers(work.leaveOthers)
                .setDeadline(Times.toProto(work.limit));
        return command.write(
                client,
                (stub, context) -> stub.drainNode(request.setContext(context).build()),
                isDryRun);
    }

    private Optional<String> takeBack(String node, long incarnation) {
        Optional<String> absence = await(status -> absence(status, node, incarnation));
        if (absence.isEmpty()) {
            resume(node);
        }
        return absence.map(why -> "it has not returned: " + why + "; it stays drained");
    }

    private Optional<String> absence(GetStatusResponse status, String node, long incarnation) {
        NodeStatus host = status(status, node);
        if (work.reboots && host.getIncarnation() <= incarnation) {
            return Optional.of("its agent has not restarted");
        }
        boolean isBack = !status.getCoordinator().isEmpty()
                && (host.getState() == NodeState.NODE_STATE_PAUSED || host.getState() == NodeState.NODE_STATE_UP)
                && host.getLease() == LeaseState.LEASE_STATE_HELD
                && host.getClosedForCount() == 0
                && host.getHealthValue() < HealthLevel.HEALTH_LEVEL_CRITICAL_VALUE;
        return isBack
                ? Optional.empty()
                : Optional.of("it is " + StateLabels.lower(host.getState())
                        + (host.getMessage().isEmpty() ? "" : ", " + host.getMessage()));
    }

    /** A VM that fails to move back runs on where it is, so that is no failure of the host. */
    private void resume(String node) {
        NodeStatus host = status(client.status(), node);
        if (host.getState() == NodeState.NODE_STATE_UP) {
            return;
        }
        String lastDrain = host.getDrainOperation();
 if (!lastDrain.isEmpty() && ownDrain.filter(own -> !own.equals(lastDrain)).isPresent()) {
            note(node + " stays drained, because " + host.getActor() + " has drained it meanwhile");
            return;
        }
        ResumeNodeRequest.Builder request =
                ResumeNodeRequest.newBuilder().setNode(node).setFailback(FailbackMode.FAILBACK_MODE_IMMEDIATE);
        String id = command.write(
                        client,
                        (stub, context) ->
                                stub.resumeNode(request.setContext(context).build()),
                        false)
                .getOperation()
                .getId();
        Predicate<OperationRecord> isUnderWay = operation ->
                operation.getId().equals(id) && operation.getState() == OperationState.OPERATION_STATE_RUNNING;
        await(status -> status.getOperationsList().stream()
                        .filter(isUnderWay)
                        .findFirst()
                        .map(OperationRecord::getId))
                .ifPresent(late -> {
                    note(node + ": its VMs have not all returned within the limit; the others stay where they are");
                    command.write(
                            client,
                            (stub, context) -> stub.cancelOperation(CancelOperationRequest.newBuilder()
                                    .setContext(context)
                                    .setId(id)
                                    .build()),
                            false);
                });
    }

    private static NodeStatus status(GetStatusResponse status, String node) {
        return status.getNodesList().stream()
                .filter(each -> each.getName().equals(node))
                .findFirst()
                .orElse(NodeStatus.getDefaultInstance());
    }

    /** Returns what is still missing when the limit passes. */
    private Optional<String> await(Function<GetStatusResponse, Optional<String>> missing) {
        try {
            new ClusterPoller("the cluster", client::status, work.limit, () -> {}).until(missing);
            return Optional.empty();
        } catch (CommandException e) {
            return Optional.of(e.why());
        }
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
