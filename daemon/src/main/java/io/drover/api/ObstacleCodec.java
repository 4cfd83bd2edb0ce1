package io.drover.api;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;

/** Writes obstacles into responses. Pure. */
final class ObstacleCodec {
    private ObstacleCodec() {}

    static io.drover.proto.v1.Obstacle toProto(Obstacle obstacle) {
        return io.drover.proto.v1.Obstacle.newBuilder()
                .setKind(obstacle.kind().label())
                .setVm(obstacle.vm().map(VmId::value).orElse(""))
                .setNode(obstacle.host().map(NodeId::value).orElse(""))
                .setCause(obstacle.cause())
                .setWhy(obstacle.why())
                .setRemedy(RemedyText.of(obstacle.remedy()))
                .addAllRemedySteps(RemedyMessages.toProto(obstacle.remedy()))
                .addAllParts(
                        obstacle.parts().stream().map(ObstacleCodec::toProto).toList())
                .build();
    }
}
