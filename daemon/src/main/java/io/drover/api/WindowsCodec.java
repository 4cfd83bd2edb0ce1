package io.drover.api;

import io.drover.codec.Enums;
import io.drover.model.OperationId;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.model.windows.WindowsState;
import io.drover.proto.v1.WindowsClusterPart;
import java.util.Optional;

/** Converts what concerns Windows failover clusters to and from messages. */
final class WindowsCodec {
    private WindowsCodec() {}

    static io.drover.proto.v1.WindowsMembership toProto(WindowsMembership membership) {
        io.drover.proto.v1.WindowsMembership.Builder message = io.drover.proto.v1.WindowsMembership.newBuilder()
                .setNode(membership.cluster().self())
                .setCluster(toProto(membership.cluster()))
                .setKeepsOnlyRoles(membership.cluster().keepsOnlyRoles())
                .setRefusal(membership.refusal());
        membership.cluster().otherRoles().forEach(role -> message.addOtherRoles(toProto(role)));
        membership.signals().forEach(signal -> message.addSignals(SignalCodec.toProto(signal)));
        // Release 0.8.0 takes an agent that leaves this field out for one that cannot migrate a role.
        message.getRoleAnswersBuilder()
                .addAllAnswers(membership.roleAnswers().stream()
                        .map(WindowsCodec::toProto)
                        .toList());
        membership.powerAnswers().map(RolePowerCodec::toProto).ifPresent(message::setPowerAnswers);
        membership.obeyed().map(WindowsCodec::toProto).ifPresent(message::setObeyed);
        membership.late().map(WindowsCodec::toProto).ifPresent(message::setLate);
        return message.build();
    }

    static WindowsMembership fromProto(io.drover.proto.v1.WindowsMembership message) {
        io.drover.proto.v1.WindowsCluster cluster = message.getCluster();
        return new WindowsMembership(
                new WindowsCluster(
                        message.getNode(),
                        cluster.getName(),
                        cluster.getNodesList().stream().map(WindowsCodec::node).toList(),
                        cluster.getRolesList().stream().map(WindowsCodec::role).toList(),
                        message.getOtherRolesList().stream()
                                .map(WindowsCodec::role)
                                .toList(),
                        cluster.getVolumesList().stream()
                                .map(WindowsCodec::volume)
                                .toList(),
                        cluster.getTrouble(),
                        message.getKeepsOnlyRoles()),
                fromProto(message.getObeyed()),
                message.getRefusal(),
                message.getSignalsList().stream()
                        .flatMap(signal -> SignalCodec.fromProto(signal).stream())
                        .toList(),
                message.getRoleAnswers().getAnswersList().stream()
                        .map(WindowsCodec::fromProto)
                        .toList(),
                fromProto(message.getLate()),
                Optional.of(RolePowerCodec.fromProto(message.getPowerAnswers()))
                        .filter(_ -> message.hasPowerAnswers()));
    }

    private static io.drover.proto.v1.RoleAnswer toProto(RoleAnswer answer) {
        io.drover.proto.v1.RoleAnswer.Builder message = io.drover.proto.v1.RoleAnswer.newBuilder()
                .setGroup(answer.group())
                .setCourse(answer.course().text())
                .setError(answer.error());
        answer.order().map(WindowsCodec::toProto).ifPresent(message::setOrder);
        return message.build();
    }

    private static RoleAnswer fromProto(io.drover.proto.v1.RoleAnswer message) {
        return new RoleAnswer(
                message.getGroup(),
                message.hasOrder() ? Optional.of(fromProto(message.getOrder())) : Optional.empty(),
                WindowsState.parse(message.getCourse(), RoleAnswer.Course.OPEN),
                message.getError());
    }

    static io.drover.proto.v1.RoleOrder toProto(RoleOrder order) {
        return io.drover.proto.v1.RoleOrder.newBuilder()
                .setOperation(order.operation().value())
                .setGroup(order.group())
                .setNode(order.node())
                .setAttempt(order.attempt())
                .build();
    }

    static RoleOrder fromProto(io.drover.proto.v1.RoleOrder message) {
        return new RoleOrder(
                new OperationId(message.getOperation()), message.getGroup(), message.getNode(), message.getAttempt());
    }

    static io.drover.proto.v1.WindowsCluster toProto(WindowsCluster cluster) {
        io.drover.proto.v1.WindowsCluster.Builder message = io.drover.proto.v1.WindowsCluster.newBuilder()
                .setName(cluster.name())
                .setTrouble(cluster.trouble());
        cluster.nodes().forEach(node -> message.addNodes(toProto(node)));
        cluster.roles().forEach(role -> message.addRoles(toProto(role)));
        cluster.volumes().forEach(volume -> message.addVolumes(part(volume.name(), volume.state())));
        return message.build();
    }

    static WindowsClusterPart toProto(WindowsCluster.Node node) {
        return part(node.name(), node.state()).build();
    }

    static WindowsClusterPart toProto(WindowsCluster.Role role) {
        return part(role.name(), role.state())
                .setOwner(role.owner())
                .setGroup(role.group())
                .build();
    }

    private static WindowsClusterPart.Builder part(String name, WindowsState state) {
        return WindowsClusterPart.newBuilder().setName(name).setState(state.text());
    }

    private static WindowsCluster.Node node(WindowsClusterPart part) {
        return new WindowsCluster.Node(part.getName(), WindowsState.parse(part.getState(), WindowsNodeState.UNKNOWN));
    }

    private static WindowsCluster.Role role(WindowsClusterPart part) {
        return new WindowsCluster.Role(
                part.getName(),
                part.getGroup(),
                part.getOwner(),
                WindowsState.parse(part.getState(), RoleState.UNKNOWN));
    }

    private static WindowsCluster.Volume volume(WindowsClusterPart part) {
        return new WindowsCluster.Volume(part.getName(), WindowsState.parse(part.getState(), VolumeState.UNKNOWN));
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
