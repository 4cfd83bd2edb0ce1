package io.drover.transport;

import io.drover.codec.VmCodec;
import io.drover.engine.migration.Attempt;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.Refusal;
import io.drover.engine.migration.RefusalCause;
import io.drover.model.operation.MoveProgress;
import io.drover.platform.messages.EnumMapping;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Accept;
import io.drover.proto.v1.Alive;
import io.drover.proto.v1.Cancel;
import io.drover.proto.v1.Committed;
import io.drover.proto.v1.HandOver;
import io.drover.proto.v1.MigrateRequest;
import io.drover.proto.v1.MigrateResponse;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.Offer;
import io.drover.proto.v1.Reject;
import io.drover.proto.v1.RejectReason;
import io.drover.proto.v1.Resumed;
import io.drover.proto.v1.SourceFailed;
import io.drover.proto.v1.TargetFailed;
import java.time.Duration;

/** Converts between migration stream messages and engine types. */
final class MigrationCodec {
    private static final EnumMapping<RefusalCause, RejectReason> REASONS =
            new EnumMapping<>(RefusalCause.class, RejectReason.class);

    private MigrationCodec() {}

    static MigrateRequest offer(Offer offer) {
        return MigrateRequest.newBuilder().setOffer(offer).build();
    }

    static MigrateRequest request(MigrationAction.ToTarget action, Attempt attempt) {
        MigrateRequest.Builder request = MigrateRequest.newBuilder();
        switch (action) {
            case MigrationAction.SendProgress progress -> request.setProgress(progress(progress.progress(), attempt));
            case MigrationAction.SendCancel cancel ->
                request.setCancel(Cancel.newBuilder().setReason(cancel.why()));
            case MigrationAction.SendHandOver handOver ->
                request.setHandOver(HandOver.newBuilder()
                        .setPausedFor(Times.toProto(handOver.pausedFor()))
                        .setHypervisorTime(Times.toProto(handOver.hypervisorTime()))
                        .setBytes(handOver.bytes()));
            case MigrationAction.SendSourceFailed failed ->
                request.setFailed(SourceFailed.newBuilder().setText(failed.text()));
        }
        return request.build();
    }

    /**
     * Decodes a message the target receives after the offer.
     *
     * @throws IllegalArgumentException if it is a second offer or unknown to this version
     */
    static MigrationEvent.ForTarget event(MigrateRequest request) {
        return switch (request.getMessageCase()) {
            case PROGRESS -> new MigrationEvent.ProgressReported(VmCodec.fromProto(request.getProgress()));
            case CANCEL -> new MigrationEvent.CancelReported(request.getCancel().getReason());
            case HAND_OVER -> {
                HandOver handOver = request.getHandOver();
                yield new MigrationEvent.HandedOver(
                        duration(handOver.getPausedFor()), duration(handOver.getHypervisorTime()), handOver.getBytes());
            }
            case FAILED -> new MigrationEvent.SourceFailed(request.getFailed().getText());
            case OFFER, MESSAGE_NOT_SET ->
                throw new IllegalArgumentException("message on a migration stream: " + request.getMessageCase()
                        + " (expected: PROGRESS, CANCEL, HAND_OVER or FAILED after one OFFER)");
        };
    }

    static MigrateResponse response(MigrationAction.ToSource action, long memory) {
        MigrateResponse.Builder response = MigrateResponse.newBuilder();
        switch (action) {
            case MigrationAction.SendAccept accept ->
                response.setAccept(Accept.newBuilder()
                        .setEndpoint(accept.endpoint())
                        .setExpiry(Times.toProto(accept.expiry()))
                        .setMemoryPromised(memory));
            case MigrationAction.SendAlive _ -> response.setAlive(Alive.getDefaultInstance());
            case MigrationAction.SendReject reject -> response.setReject(reject(reject.refusal()));
            case MigrationAction.SendResumed _ -> response.setResumed(Resumed.getDefaultInstance());
            case MigrationAction.SendCommitted committed ->
                response.setCommitted(Committed.newBuilder().setGeneration(committed.generation()));
            case MigrationAction.SendTargetFailed failed ->
                response.setFailed(
                        TargetFailed.newBuilder().setText(failed.text()).setRemedy(failed.remedy()));
        }
        return response.build();
    }

    /**
     * Decodes a message the source receives.
     *
     * @throws IllegalArgumentException if it is unknown to this version
     */
    static MigrationEvent.ForSource event(MigrateResponse response) {
        return switch (response.getMessageCase()) {
            case ACCEPT ->
                new MigrationEvent.Accepted(
                        response.getAccept().getEndpoint(),
                        duration(response.getAccept().getExpiry()));
            case ALIVE -> new MigrationEvent.TargetAlive();
            case REJECT -> new MigrationEvent.Rejected(refusal(response.getReject()));
            case RESUMED -> new MigrationEvent.ResumedAtTarget();
            case COMMITTED ->
                new MigrationEvent.CommittedAtTarget(response.getCommitted().getGeneration());
            case FAILED ->
                new MigrationEvent.TargetFailed(
                        response.getFailed().getText(), response.getFailed().getRemedy());
            case MESSAGE_NOT_SET ->
                throw new IllegalArgumentException(
                        "message on a migration stream: unknown (expected: one that this version of Drover knows)");
        };
    }

    private static Reject reject(Refusal refusal) {
        return Reject.newBuilder()
                .setReason(REASONS.toProto(refusal.cause()))
                .setText(refusal.text())
                .setRemedy(refusal.remedy())
                .setRetryable(refusal.isRetryable())
                .build();
    }

    private static Refusal refusal(Reject reject) {
        // A newer target may send an unknown reason, which the text explains.
        RefusalCause cause = REASONS.find(reject.getReason()).orElse(RefusalCause.NOT_ACCEPTING);
        return new Refusal(cause, reject.getText(), reject.getRemedy(), reject.getRetryable());
    }

    private static io.drover.proto.v1.MoveProgress progress(MoveProgress progress, Attempt attempt) {
        return VmCodec.toProto(progress)
                .setOperation(attempt.migrating().operation().value())
                .setSource(attempt.migrating().source().value())
                .setTarget(attempt.migrating().target().value())
                .setKind(MoveKind.MOVE_KIND_LIVE)
                .build();
    }

    /** Treats a negative duration as zero, because it is no reason to drop a HandOver. */
    private static Duration duration(com.google.protobuf.Duration wire) {
        Duration duration = Times.fromProto(wire);
        return duration.isNegative() ? Duration.ZERO : duration;
    }
}
