package io.drover.codec;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepPage;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.Provenance;
import io.drover.proto.v1.StepPageRecord;
import java.util.List;
import java.util.Optional;

/**
 * Converts operations to and from messages. Every {@code fromProto} throws {@link IllegalArgumentException} if a name,
 * range or enum value is invalid in the model.
 */
public final class OperationCodec {
    private OperationCodec() {}

    /** Encodes an operation for storage. */
    public static OperationRecord toProto(Operation operation, Provenance provenance) {
        OperationRecord.Builder message = withoutRoles(operation).setProvenance(provenance);
        if (!operation.roles().isEmpty()) {
            message.getRolesBuilder().addAllSteps(roles(operation));
        }
        return message.build();
    }

    /** Encodes an operation for the wire. */
    public static OperationRecord toProto(Operation operation) {
        return withoutRoles(operation).addAllSteps(roles(operation)).build();
    }

    private static List<io.drover.proto.v1.OperationStep> roles(Operation operation) {
        return operation.roles().stream()
                .map(role ->
                        toProto(role.step()).toBuilder().setRole(role.group()).build())
                .toList();
    }

    private static OperationRecord.Builder withoutRoles(Operation operation) {
        OperationRecord.Builder message = DrainPolicyCodec.toRecord(operation.policy())
                .setId(operation.id().value())
                .setKind(Enums.OPERATION_KIND.toProto(operation.kind()))
                .setPurpose(Enums.PURPOSE.toProto(operation.purpose()))
                .setNode(IdCodec.orEmpty(operation.node()))
                .setVm(IdCodec.orEmpty(operation.vm()))
                .setState(Enums.OPERATION_STATE.toProto(operation.state()))
                .setActor(operation.actor())
                .setReason(operation.reason())
                .setCreatedAt(Times.toProto(operation.createdAt()))
                .setTarget(IdCodec.orEmpty(operation.target()))
                .setFailback(Enums.FAILBACK_MODE.toProto(operation.failback()))
                .setCancelRequested(operation.cancelRequested())
                .setMessage(operation.message())
                .setRequestId(operation.requestId());
        if (operation.stepPages() > 0) {
            message.setStepPages(operation.stepPages());
        }
        operation.deadline().ifPresent(at -> message.setDeadline(Times.toProto(at)));
        operation.finishedAt().ifPresent(at -> message.setFinishedAt(Times.toProto(at)));
        operation.steps().forEach(step -> message.addSteps(toProto(step)));
        return message;
    }

    /** Decodes an operation from storage. */
    public static Operation fromProto(OperationRecord message) {
        return new Operation(
                new OperationId(message.getId()),
                Enums.OPERATION_KIND.fromProto(message.getKind()),
                purposeOf(message),
                IdCodec.node(message.getNode()),
                IdCodec.vm(message.getVm()),
                Enums.OPERATION_STATE.fromProto(message.getState()),
                message.getActor(),
                message.getReason(),
                Times.fromProto(message.getCreatedAt()),
                message.hasDeadline() ? Optional.of(Times.fromProto(message.getDeadline())) : Optional.empty(),
                message.hasFinishedAt() ? Optional.of(Times.fromProto(message.getFinishedAt())) : Optional.empty(),
                IdCodec.node(message.getTarget()),
                Enums.FAILBACK_MODE.fromProto(message.getFailback()),
                message.getCancelRequested(),
                message.getStepsList().stream().map(OperationCodec::fromProto).toList(),
                message.getMessage(),
                message.getRequestId(),
                message.getStepPages(),
                DrainPolicyCodec.fromRecord(message),
                message.getRoles().getStepsList().stream()
                        .map(step -> new RoleStep(step.getRole(), fromProto(step)))
                        .toList());
    }

    /** Infers a purpose that an earlier version did not store, or that only a later version knows. */
    private static Purpose purposeOf(OperationRecord message) {
        if (message.getPurpose() != io.drover.proto.v1.Purpose.PURPOSE_UNSPECIFIED
                && message.getPurpose() != io.drover.proto.v1.Purpose.UNRECOGNIZED) {
            return Enums.PURPOSE.fromProto(message.getPurpose());
        }
        if (!message.getActor().equals(Operation.SELF)) {
            return Purpose.REQUEST;
        }
        return switch (Enums.OPERATION_KIND.fromProto(message.getKind())) {
            case DRAIN -> message.getForce() ? Purpose.HOST_SHUTDOWN : Purpose.REQUEST;
            case RESUME -> Purpose.HOST_RETURN;
            case EVACUATE -> Purpose.FAILING_HOST;
            case STOP -> Purpose.PREEMPTION;
            case MIGRATE -> Purpose.PLACEMENT;
            case START, REPLICA_FAILOVER, REPLICA_TEST -> Purpose.REQUEST;
        };
    }

    static StepPageRecord pageToProto(StepPage page, Provenance provenance) {
        StepPageRecord.Builder message = StepPageRecord.newBuilder().setProvenance(provenance);
        page.steps().forEach(step -> message.addSteps(toProto(step)));
        return message.build();
    }

    static StepPage pageFromProto(StepPageRecord message) {
        return new StepPage(
                message.getStepsList().stream().map(OperationCodec::fromProto).toList());
    }

    public static io.drover.proto.v1.OperationStep toProto(OperationStep step) {
        io.drover.proto.v1.OperationStep.Builder message = io.drover.proto.v1.OperationStep.newBuilder()
                .setVm(step.vm().value())
                .setKind(Enums.MOVE_KIND.toProto(step.kind()))
                .setSource(IdCodec.orEmpty(step.source()))
                .setTarget(IdCodec.orEmpty(step.target()))
                .setState(Enums.STEP_STATE.toProto(step.state()))
                .setAttempts(step.attempts())
                .addAllRefusedBy(IdCodec.values(step.refusedBy()))
                .setMessage(step.message())
                .setRemedy(RemedyText.of(step.remedy()))
                .addAllRemedySteps(RemedyMessages.toProto(step.remedy()))
                .setCancelRequested(step.cancelRequested());
        if (step.isPlannedFailover()) {
            message.setPlannedFailover(true);
        }
        if (step.attemptsPutOff() > 0) {
            message.setAttemptsPutOff(step.attemptsPutOff());
        }
        if (!step.storage().isEmpty()) {
            message.setStorage(StorageCodec.toProto(step.storage()));
        }
        step.previewed().ifPresent(node -> message.setPreviewedTarget(node.value()));
        step.notBefore().ifPresent(at -> message.setNotBefore(Times.toProto(at)));
        step.shuttingDownAt().ifPresent(at -> message.setShuttingDownAt(Times.toProto(at)));
        step.safeUntil().ifPresent(at -> message.setSafeUntil(Times.toProto(at)));
        message.addAllUnreplicatedDisks(step.unreplicatedDisks());
        step.startedAt().ifPresent(at -> message.setStartedAt(Times.toProto(at)));
        step.finishedAt().ifPresent(at -> message.setFinishedAt(Times.toProto(at)));
        step.result()
                .ifPresent(figures -> message.setBlackout(Times.toProto(figures.blackout()))
                        .setDuration(Times.toProto(figures.duration()))
                        .setHypervisorTime(Times.toProto(figures.hypervisorTime()))
                        .setBytes(figures.bytes()));
        return message.build();
    }

    public static OperationStep fromProto(io.drover.proto.v1.OperationStep message) {
        return new OperationStep(
                new VmId(message.getVm()),
                Enums.MOVE_KIND.fromProto(message.getKind()),
                message.getPlannedFailover(),
                IdCodec.node(message.getSource()),
                IdCodec.node(message.getTarget()),
                Enums.STEP_STATE.fromProto(message.getState()),
                message.getAttempts(),
                message.getAttemptsPutOff(),
                IdCodec.nodes(message.getRefusedByList()),
                message.hasNotBefore() ? Optional.of(Times.fromProto(message.getNotBefore())) : Optional.empty(),
                message.hasStartedAt() ? Optional.of(Times.fromProto(message.getStartedAt())) : Optional.empty(),
                message.hasFinishedAt() ? Optional.of(Times.fromProto(message.getFinishedAt())) : Optional.empty(),
                message.getMessage(),
                RemedyMessages.fromProto(message.getRemedyStepsList(), message.getRemedy()),
                figuresOf(message),
                message.getCancelRequested(),
                StorageCodec.fromProto(message.getStorage()),
                message.hasShuttingDownAt()
                        ? Optional.of(Times.fromProto(message.getShuttingDownAt()))
                        : Optional.empty(),
                message.hasSafeUntil() ? Optional.of(Times.fromProto(message.getSafeUntil())) : Optional.empty(),
                message.getUnreplicatedDisksList(),
                IdCodec.node(message.getPreviewedTarget()));
    }

    private static Optional<MigrationFigures> figuresOf(io.drover.proto.v1.OperationStep message) {
        // The three durations are written together: a step that moved nothing has none of them.
        if (!message.hasDuration()) {
            return Optional.empty();
        }
        return Optional.of(new MigrationFigures(
                Times.fromProto(message.getBlackout()),
                Times.fromProto(message.getDuration()),
                Times.fromProto(message.getHypervisorTime()),
                message.getBytes()));
    }
}
