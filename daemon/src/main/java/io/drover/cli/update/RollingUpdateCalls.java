package io.drover.cli.update;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.model.NodeId;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TerminalRun;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.TerminalRunCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.SetMaintenanceRequest;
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

    void giveSignOfLife(String runner, TerminalRun terminal) {
        SetMaintenanceRequest.Builder request =
                SetMaintenanceRequest.newBuilder().setSignOfLife(true).setTerminal(TerminalRunCodec.toProto(terminal));
        request.getMaintenanceBuilder().setRunner(runner);
        command.write(
                client,
                (stub, context) ->
                        stub.setMaintenance(request.setContext(context).build()),
                false);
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

    /** Returns which hosts of a run would stay unproven, in sentences. */
    List<String> unprovable(RollingUpdate run, TerminalRun terminal) {
        SetMaintenanceRequest.Builder request = SetMaintenanceRequest.newBuilder()
                .setMaintenance(
                        RollingUpdateCodec.toProto(run.revised()).toBuilder().clearChangedAt())
                .setTerminal(TerminalRunCodec.toProto(terminal));
        return command.write(
                        client,
                        (stub, context) ->
                                stub.setMaintenance(request.setContext(context).build()),
                        true)
                .getEffectsList();
    }

    /** Returns the VMs that a drain would leave, in sentences. */
    List<String> staying(NodeId node, DrainPolicy policy, Duration limit) {
        return tryOut(node, policy, limit).getPlan().getBlockedList().stream()
                .map(blocked -> node + ": " + blocked.getVm() + " would stay: " + blocked.getReason())
                .toList();
    }

    /** Returns what a drain would do besides live migrations, in sentences. */
    List<String> interruptions(NodeId node, DrainPolicy policy, Duration limit) {
        DrainNodeResponse preview = tryOut(node, policy, limit);
        Stream<String> restarts = preview.getPlan().getMovesList().stream()
                .filter(move -> move.getKind() != MoveKind.MOVE_KIND_LIVE)
                .map(move -> move.getVm() + " restarts on " + move.getTarget() + ", and again when it returns");
        return Stream.concat(restarts, preview.getNotesList().stream())
                .map(line -> node + ": " + line)
                .toList();
    }

    private DrainNodeResponse tryOut(NodeId node, DrainPolicy policy, Duration limit) {
        DrainNodeRequest.Builder request =
                DrainPolicyCodec.toRequest(policy).setNode(node.value()).setDeadline(Times.toProto(limit));
        return command.write(
                client,
                (stub, context) -> stub.drainNode(request.setContext(context).build()),
                true);
    }
}
