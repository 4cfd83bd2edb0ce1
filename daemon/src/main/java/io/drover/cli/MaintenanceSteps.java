package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.local.ClusterPoller;
import io.drover.cli.output.StateLabels;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.ShellCommand;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.ResumeNodeRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** What a {@link MaintenanceRun} does with a host. Each step may be repeated, and none outlasts the run's limit. */
final class MaintenanceSteps {
    private final WriteCommand command;
    private final ClusterClient client;
    private final MaintenanceRun.Work work;

    /** The drain of the current host; empty if another process has made it. */
    private Optional<String> ownDrain = Optional.empty();

    MaintenanceSteps(WriteCommand command, ClusterClient client, MaintenanceRun.Work work) {
        this.command = command;
        this.client = client;
        this.work = work;
    }

    NodeStatus status(String node) {
        return status(client.status(), node);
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

    /** Returns why the quorum still cannot spare a host when the limit passes. */
    Optional<String> awaitQuorum(String node) {
        lackOfQuorum(client.status(), node).ifPresent(why -> note(node + ": waiting, because " + why));
        return await(status -> lackOfQuorum(status, node));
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
    Optional<String> drain(String node) {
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

    /** Runs the command, unless the host has VMs again. Returns why it has failed or was not run. */
    Optional<String> runCommand(String node) {
        return newcomer(client.status(), node).or(() -> {
            note(node + ": running the command");
            return new ShellCommand(work.line, command.program().surroundings())
                    .run(Map.of("DROVER_NODE", node), work.limit)
                    .map(why -> "the command " + why + "; it stays drained");
        });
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

    /** Waits for a host and resumes it. Returns why it is not back. */
    Optional<String> takeBack(String node, long incarnation) {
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
    void resume(String node) {
        NodeStatus host = status(client.status(), node);
        if (host.getState() == NodeState.NODE_STATE_UP) {
            return;
        }
        String lastDrain = host.getDrainOperation();
        if (!lastDrain.isEmpty()
                && ownDrain.filter(own -> !own.equals(lastDrain)).isPresent()) {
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

    private void note(String text) {
        command.program().note(text);
    }
}
