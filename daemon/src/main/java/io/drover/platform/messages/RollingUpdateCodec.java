package io.drover.platform.messages;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.problem.LegacyMessages;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.HostTurn;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdate.Setback;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.proto.v1.MaintenanceRecord;
import io.drover.proto.v1.MaintenanceStage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the record of a rolling update. It has no field for the kind of a setback, which is
 * stored as the beginning of its text.
 */
public final class RollingUpdateCodec {
    private static final EnumMapping<RollingUpdate.Stage, MaintenanceStage> STAGES =
            new EnumMapping<>(RollingUpdate.Stage.class, MaintenanceStage.class);

    private RollingUpdateCodec() {}

    public static MaintenanceRecord toProto(RollingUpdate run) {
        MaintenanceRecord.Builder message = MaintenanceRecord.newBuilder()
                .setRevision(run.revision())
                .setRunner(run.runner())
                .setStage(STAGES.toProto(run.stage()))
                .setIncarnation(run.incarnation())
                .setPaused(run.isPaused())
                .setMaxUnproven(run.maxUnproven());
        run.pending().forEach(node -> message.addPending(node.value()));
        run.done().forEach(node -> message.addDone(node.value()));
        run.changedAt().map(Times::toProto).ifPresent(message::setChangedAt);
        run.failed().forEach((node, setback) -> message.putFailed(node.value(), LegacyMessages.stored(setback)));
        return message.build();
    }

    /**
     * Reads a record. An empty message is a run without hosts, at revision 0.
     *
     * @throws IllegalArgumentException if a node's name is invalid
     */
    public static RollingUpdate fromProto(MaintenanceRecord message) {
        Map<NodeId, Setback> failed = new HashMap<>();
        message.getFailedMap().forEach((node, why) -> failed.put(new NodeId(node), LegacyMessages.setback(why)));
        return new RollingUpdate(
                message.getRevision(),
                message.getRunner(),
                message.getPendingList().stream().map(NodeId::new).toList(),
                STAGES.find(message.getStage()).orElse(RollingUpdate.Stage.WAITING),
                message.getIncarnation(),
                message.getDoneList().stream().map(NodeId::new).toList(),
                failed,
                message.getPaused(),
                message.getMaxUnproven(),
                message.hasChangedAt() ? Optional.of(Times.fromProto(message.getChangedAt())) : Optional.empty());
    }

    public static io.drover.proto.v1.MaintenanceLead toProto(RollingUpdateLead lead) {
        var message = io.drover.proto.v1.MaintenanceLead.newBuilder().setNote(lead.note());
        lead.heardAt().map(Times::toProto).ifPresent(message::setHeardAt);
        lead.turn().ifPresent(turn -> {
            var stored = message.getTurnBuilder()
                    .setNode(turn.node().value())
                    .setDrain(turn.drain().value())
                    .addAllVms(turn.vms().stream().map(VmId::value).toList())
                    .addAllRoles(turn.roles());
            turn.reboot()
                    .ifPresent(reboot -> stored.setRebootOrderedAt(Times.toProto(reboot.at()))
                            .setBootId(reboot.bootId()));
        });
        lead.order().map(RollingUpdateCodec::toProto).ifPresent(message::setOrder);
        lead.terminal().map(TerminalRunCodec::toProto).ifPresent(message::setTerminal);
        return message.build();
    }

    public static RollingUpdateLead fromProto(io.drover.proto.v1.MaintenanceLead message) {
        return new RollingUpdateLead(
                message.hasOrder() ? Optional.of(fromProto(message.getOrder())) : Optional.empty(),
                message.hasHeardAt() ? Optional.of(Times.fromProto(message.getHeardAt())) : Optional.empty(),
                message.getNote(),
                message.hasTurn() ? Optional.of(fromProto(message.getTurn())) : Optional.empty(),
                message.hasTerminal()
                        ? Optional.of(TerminalRunCodec.fromProto(message.getTerminal()))
                        : Optional.empty());
    }

    private static HostTurn fromProto(io.drover.proto.v1.HostTurn message) {
        return new HostTurn(
                new NodeId(message.getNode()),
                new OperationId(message.getDrain()),
                message.hasRebootOrderedAt()
                        ? Optional.of(new HostTurn.OrderedReboot(
                                Times.fromProto(message.getRebootOrderedAt()), message.getBootId()))
                        : Optional.empty(),
                message.getVmsList().stream().map(VmId::new).toList(),
                message.getRolesList());
    }

    static io.drover.proto.v1.MaintenanceOrder toProto(RollingUpdateOrder order) {
        var message = io.drover.proto.v1.MaintenanceOrder.newBuilder()
                .setActor(order.actor())
                .setRequestId(order.requestId())
                .setAt(Times.toProto(order.at()))
                .setImmovable(DrainPolicyCodec.IMMOVABLE.toProto(order.policy().immovable()))
                .setLeaveOthers(order.policy().leavesOthers())
                .setPreferPlannedFailover(order.policy().prefersPlannedFailovers())
                .setMaxFailures(order.maxFailures())
                .setLimit(Times.toProto(order.limit()));
        order.until().map(Times::toProto).ifPresent(message::setUntil);
        return message.build();
    }

    static RollingUpdateOrder fromProto(io.drover.proto.v1.MaintenanceOrder message) {
        Immovable immovable =
                DrainPolicyCodec.IMMOVABLE.find(message.getImmovable()).orElse(Immovable.FAIL);
        return new RollingUpdateOrder(
                message.getActor(),
                message.getRequestId(),
                Times.fromProto(message.getAt()),
                message.hasUntil() ? Optional.of(Times.fromProto(message.getUntil())) : Optional.empty(),
                new DrainPolicy(false, message.getLeaveOthers(), immovable)
                        .preferringPlannedFailovers(message.getPreferPlannedFailover()),
                message.getMaxFailures(),
                Times.fromProto(message.getLimit()));
    }
}
