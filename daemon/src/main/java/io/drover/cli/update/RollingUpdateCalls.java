package io.drover.cli.update;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.update.DrainPolicy;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.SetMaintenanceRequest;
import io.drover.shell.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The calls of a rolling update. They are ordinary requests, which follow the coordinator wherever it moves. */
record RollingUpdateCalls(WriteCommand command, ClusterClient client) {

    static MaintenanceRecord read(ClusterClient client) {
        return config(client).getMaintenance();
    }

    /** Waits for a coordinator as a write does. */
    static GetConfigResponse config(ClusterClient client) {
        return client.write(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()));
    }

    void giveSignOfLife(String runner) {
        SetMaintenanceRequest.Builder request =
                SetMaintenanceRequest.newBuilder().setSignOfLife(true);
        request.getMaintenanceBuilder().setRunner(runner);
        try {
            command.write(
                    client,
                    (stub, context) ->
                            stub.setMaintenance(request.setContext(context).build()),
                    false);
        } catch (CommandException lost) {
            // The next one follows, and the run itself notices a cluster that is away.
        }
    }

    void store(MaintenanceRecord run, boolean isDryRun) {
        SetMaintenanceRequest.Builder request = SetMaintenanceRequest.newBuilder()
                .setMaintenance(run.toBuilder().clearChangedAt());
        command.write(
                client,
                (stub, context) ->
                        stub.setMaintenance(request.setContext(context).build()),
                isDryRun);
    }

    StepResult.Tried tryDrain(NodeId node, DrainPolicy policy, Duration limit) {
        return new StepResult.Tried(requestDrain(node, policy, limit, true).getPlan().getBlockedList().stream()
                .map(blocked -> new StepResult.Staying(blocked.getVm(), blocked.getReason()))
                .toList());
    }

    /** Returns what a drain would do besides live migrations, in sentences. */
    List<String> interruptions(NodeId node, DrainPolicy policy, Duration limit) {
        DrainNodeResponse preview = requestDrain(node, policy, limit, true);
        Stream<String> restarts = preview.getPlan().getMovesList().stream()
                .filter(move -> move.getKind() != MoveKind.MOVE_KIND_LIVE)
                .map(move -> move.getVm() + " restarts on " + move.getTarget() + ", and again when it returns");
        return Stream.concat(restarts, preview.getNotesList().stream())
                .map(line -> node + ": " + line)
                .toList();
    }

    StepResult drain(NodeId node, DrainPolicy policy, Duration limit) {
        return new StepResult.Begun(new OperationId(
                requestDrain(node, policy, limit, false).getOperation().getId()));
    }

    private DrainNodeResponse requestDrain(NodeId node, DrainPolicy policy, Duration limit, boolean isDryRun) {
        DrainNodeRequest.Builder request =
                DrainPolicyCodec.toRequest(policy).setNode(node.value()).setDeadline(Times.toProto(limit));
        return send(request.setForUpdate(!isDryRun), isDryRun);
    }

    private DrainNodeResponse send(DrainNodeRequest.Builder request, boolean isDryRun) {
        return command.write(
                client,
                (stub, context) -> stub.drainNode(request.setContext(context).build()),
                isDryRun);
    }

    StepResult resume(RollingUpdateStep.Resume step) {
        ResumeNodeRequest.Builder request = ResumeNodeRequest.newBuilder()
                .setNode(step.node().value())
                .setFailback(
                        step.failback() == io.drover.model.settings.FailbackMode.NONE
                                ? FailbackMode.FAILBACK_MODE_NONE
                                : FailbackMode.FAILBACK_MODE_IMMEDIATE);
        String id = command.write(
                        client,
                        (stub, context) ->
                                stub.resumeNode(request.setContext(context).build()),
                        false)
                .getOperation()
                .getId();
        return id.isEmpty() ? StepResult.NONE : new StepResult.Begun(new OperationId(id));
    }

    StepResult cancel(OperationId id) {
        CancelOperationRequest.Builder request =
                CancelOperationRequest.newBuilder().setId(id.value());
        command.write(
                client,
                (stub, context) ->
                        stub.cancelOperation(request.setContext(context).build()),
                false);
        return StepResult.NONE;
    }
}
