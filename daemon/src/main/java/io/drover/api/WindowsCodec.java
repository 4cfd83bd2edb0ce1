package io.drover.api;

import io.drover.coordination.codec.Enums;
import io.drover.model.OperationId;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsOrder;
import io.drover.proto.v1.WindowsClusterPart;
import java.util.List;
import java.util.Optional;

/** Converts what concerns Windows failover clusters to and from messages. */
final class WindowsCodec {
    private WindowsCodec() {}

    static io.drover.proto.v1.WindowsMembership toProto(WindowsMembership membership) {
        io.drover.proto.v1.WindowsMembership.Builder message = io.drover.proto.v1.WindowsMembership.newBuilder()
                .setNode(membership.cluster().self())
                .setCluster(toProto(membership.cluster()))
                .setRefusal(membership.refusal());
        membership.obeyed().map(WindowsCodec::toProto).ifPresent(message::setObeyed);
        return message.build();
    }

    static WindowsMembership fromProto(io.drover.proto.v1.WindowsMembership message) {
        io.drover.proto.v1.WindowsCluster cluster = message.getCluster();
        return new WindowsMembership(
                new WindowsCluster(
                        message.getNode(),
                        cluster.getName(),
                        fromProto(cluster.getNodesList()),
                        fromProto(cluster.getRolesList()),
                        fromProto(cluster.getVolumesList()),
                        cluster.getTrouble()),
                fromProto(message.getObeyed()),
                message.getRefusal());
    }

    static io.drover.proto.v1.WindowsCluster toProto(WindowsCluster cluster) {
        return io.drover.proto.v1.WindowsCluster.newBuilder()
                .setName(cluster.name())
                .addAllNodes(toProto(cluster.nodes(), ""))
                .addAllRoles(toProto(cluster.roles(), cluster.self()))
                .addAllVolumes(toProto(cluster.volumes(), ""))
                .setTrouble(cluster.trouble())
                .build();
    }

    private static List<WindowsClusterPart> toProto(List<WindowsCluster.Part> parts, String owner) {
        return parts.stream()
                .map(part -> WindowsClusterPart.newBuilder()
                        .setName(part.name())
                        .setState(part.state())
                        .setOwner(owner)
                        .build())
                .toList();
    }

    private static List<WindowsCluster.Part> fromProto(List<WindowsClusterPart> parts) {
        return parts.stream()
                .map(part -> new WindowsCluster.Part(part.getName(), part.getState()))
                .toList();
    }

    static io.drover.proto.v1.WindowsOrder toProto(WindowsOrder order) {
        io.drover.proto.v1.WindowsOrder.Builder message = io.drover.proto.v1.WindowsOrder.newBuilder()
                .setOperation(order.operation().value());
        order.failback().map(Enums.FAILBACK_MODE::toProto).ifPresent(message::setFailback);
        return message.build();
    }

    /** Returns empty for a message that is absent. */
    static Optional<WindowsOrder> fromProto(io.drover.proto.v1.WindowsOrder message) {
        return message.getOperation().isEmpty()
                ? Optional.empty()
                : Optional.of(new WindowsOrder(
                        new OperationId(message.getOperation()), Enums.FAILBACK_MODE.find(message.getFailback())));
    }
}
