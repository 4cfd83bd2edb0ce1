package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.local.ClusterPoller;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.ShellCommand;
import io.drover.model.Immovable;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.BlockedMove;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.ResumeNodeRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
        return MaintenanceChecks.node(client.status(), node);
    }

    /** Tries the drain of each host as the cluster is now, and returns what would stay. */
    List<String> obstacles(List<String> hosts) {
        List<String> found = new ArrayList<>();
        for (String node : hosts) {
            requestDrain(node, work.staying.immovable, true)
                    .getPlan()
                    .getBlockedList()
                    .forEach(blocked ->
                            found.add(node + ": " + blocked.getVm() + " would stay: " + blocked.getReason()));
        }
        return found;
    }

    /** Returns why the quorum still cannot spare a host when the limit passes. */
    Optional<String> awaitQuorum(String node) {
        return awaitAloud(node, status -> MaintenanceChecks.lackOfQuorum(status, node));
    }

    /** Returns why the quorum or the other hosts' room still cannot spare a host when the limit passes. */
    Optional<String> awaitQuorumAndRoom(String node) {
        return awaitAloud(
                node,
                status -> MaintenanceChecks.lackOfQuorum(status, node)
                        .or(() -> MaintenanceChecks.lackOfRoom(status, node, () -> staying(node))));
    }

    /** Returns why the VMs of a host that has failed meanwhile need the room of a drained one. */
    Optional<String> needOfRoom(String node) {
        return MaintenanceChecks.lackOfRoom(client.status(), node, Set::of);
    }

    private Set<String> staying(String node) {
        return requestDrain(node, Immovable.FAIL, true).getPlan().getBlockedList().stream()
                .map(BlockedMove::getVm)
                .collect(Collectors.toSet());
    }

    /** Returns whether there is a coordinator before the limit passes. Of two hosts, one alone has none. */
    boolean awaitCoordinator() {
        return await(status -> status.getCoordinator().isEmpty() ? Optional.of("none") : Optional.empty())
                .isEmpty();
    }

    private Optional<String> awaitAloud(String node, Function<GetStatusResponse, Optional<String>> missing) {
        boolean[] isTold = {false};
        return await(status -> {
            Optional<String> why = missing.apply(status);
            if (why.isPresent() && !isTold[0]) {
                isTold[0] = true;
                note(node + ": waiting, because " + why.get());
            }
            return why;
        });
    }

    /** Returns why the host is not empty. It then goes back into service. */
    Optional<String> drain(String node, Immovable immovable) {
        GetStatusResponse status = client.status();
        NodeStatus before = MaintenanceChecks.node(status, node);
        try {
            boolean hasBegun = before.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS;
            Optional<String> inTheWay = hasBegun ? Optional.empty() : otherVmInTheWay(status, node);
            if (inTheWay.isPresent()) {
                return inTheWay;
            }
            String id = hasBegun
                    ? before.getDrainOperation()
                    : requestDrain(node, immovable, false).getOperation().getId();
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
        Set<String> others = new HashSet<>(MaintenanceChecks.node(status, node).getOtherVmsList());
        status.getVmsList().stream()
                .filter(vm -> vm.getCare() == Care.CARE_WATCHED && vm.getNode().equals(node))
                .forEach(vm -> others.add(vm.getName()));
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return requestDrain(node, Immovable.FAIL, true).getPlan().getBlockedList().stream()
                .filter(blocked -> others.contains(blocked.getVm()))
                .findFirst()
                .map(blocked -> "it was not drained: VM " + blocked.getVm() + " would stay, because "
                        + blocked.getReason() + "; see --leave-others");
    }

    private DrainNodeResponse requestDrain(String node, Immovable immovable, boolean isDryRun) {
        DrainNodeRequest.Builder request = DrainPolicyCodec.toRequest(
                        work.staying.policy().withImmovable(immovable))
                .setNode(node)
                .setDeadline(Times.toProto(work.limit));
        return command.write(
                client,
                (stub, context) -> stub.drainNode(request.setContext(context).build()),
                isDryRun);
    }

    /** Runs a command, unless the host has VMs again. */
    ShellCommand.Outcome run(String node, String what, String line) {
        Optional<String> newcomer = newcomer(client.status(), node);
        if (newcomer.isPresent()) {
            return ShellCommand.Outcome.failed(newcomer.get());
        }
        note(node + ": running the " + what);
        return new ShellCommand(line, command.program().surroundings()).run(Map.of("DROVER_NODE", node), work.limit);
    }

    private Optional<String> newcomer(GetStatusResponse status, String node) {
        NodeStatus host = MaintenanceChecks.node(status, node);
        if (host.getState() == NodeState.NODE_STATE_UP) {
            return Optional.of("was not run, because somebody has taken the host back into service");
        }
        return host.getOtherVmsList().stream()
                .filter(vm -> !work.staying.leaveOthers)
                .findFirst()
                .map(vm -> "was not run, because VM " + vm + " runs there now");
    }

    /** Waits for a host and resumes it. Returns why it is not back. */
    Optional<String> takeBack(String node, long incarnation) {
        Optional<String> absence =
                await(status -> MaintenanceChecks.absence(status, node, work.mayReboot() ? incarnation : 0));
        if (absence.isEmpty()) {
            resume(node);
        }
        return absence.map(why -> "it has not returned: " + why + "; it stays drained");
    }

    /** A VM that fails to move back runs on where it is, so that is no failure of the host. */
    void resume(String node) {
        NodeStatus host = MaintenanceChecks.node(client.status(), node);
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
