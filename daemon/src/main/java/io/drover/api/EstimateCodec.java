package io.drover.api;

import io.drover.engine.coordinator.status.DelayCause;
import io.drover.engine.coordinator.status.FailoverAdvice;
import io.drover.engine.coordinator.status.FailoverEstimate;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.messages.Times;
import java.time.Duration;

/** Converts failover estimates and their advice to messages. */
final class EstimateCodec {
    private EstimateCodec() {}

    static io.drover.proto.v1.FailoverEstimate toProto(FailoverEstimate estimate) {
        io.drover.proto.v1.FailoverEstimate.Builder message = io.drover.proto.v1.FailoverEstimate.newBuilder()
                .setKnown(Times.toProto(estimate.known()))
                .setFencing(Times.toProto(estimate.fencing()))
                .setHandles(Times.toProto(estimate.handles()))
                .setCopy(Times.toProto(Duration.ZERO))
                .setQueue(Times.toProto(estimate.queue()))
                .setStart(Times.toProto(estimate.start()));
        estimate.total().ifPresent(time -> message.setTotal(Times.toProto(time)));
        estimate.knownAfterPowerLoss().ifPresent(time -> message.setKnownAfterPowerLoss(Times.toProto(time)));
        estimate.unknown().forEach(wait -> message.addUnknownWaits(wait.label()));
        estimate.causes().stream().map(DelayCause::id).distinct().forEach(message::addAdvice);
        return message.build();
    }

    static io.drover.proto.v1.FailoverAdvice toProto(FailoverAdvice advice) {
        return io.drover.proto.v1.FailoverAdvice.newBuilder()
                .setId(advice.id())
                .setKind(advice.kind().label())
                .setSubject(advice.subject())
                .setText(advice.text())
                .setRemedy(RemedyText.of(advice.remedy()))
                .addAllRemedySteps(RemedyMessages.toProto(advice.remedy()))
                .build();
    }
}
