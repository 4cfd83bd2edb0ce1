package io.drover.codec;

import com.google.common.collect.Maps;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsNotes;
import io.drover.model.windows.WindowsState;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.NotedRole;
import io.drover.proto.v1.RoleLoss;
import java.util.List;
import java.util.Optional;

/** Converts the notes on a host's roles to and from the part of its record that holds them. */
final class WindowsNotesCodec {
    private WindowsNotesCodec() {}

    static io.drover.proto.v1.WindowsNotes toProto(WindowsNotes notes) {
        io.drover.proto.v1.WindowsNotes.Builder message = io.drover.proto.v1.WindowsNotes.newBuilder()
                .setNode(notes.node())
                .setIncarnation(notes.incarnation())
                .addAllRoles(toProto(notes.roles()))
                .setEmptied(notes.isEmptied())
                .setBootId(notes.bootId())
                .setIsolated(notes.isIsolated())
                .setCoordinator(notes.isCoordinator());
        notes.away()
                .forEach(away ->
                        message.addAwayBuilder().setRole(toProto(away.role())).setNode(away.node()));
        notes.loss()
                .ifPresent(loss -> message.setLoss(RoleLoss.newBuilder()
                        .setAt(Times.toProto(loss.at()))
                        .setNodeOut(loss.isNodeOut())
                        .addAllDown(toProto(loss.down()))
                        .addAllBack(toProto(loss.back()))
                        .putAllBackOn(Maps.transformValues(loss.backOn(), NodeId::value))));
        return message.build();
    }

    private static List<NotedRole> toProto(List<WindowsNotes.NotedRole> roles) {
        return roles.stream().map(WindowsNotesCodec::toProto).toList();
    }

    private static NotedRole toProto(WindowsNotes.NotedRole role) {
        return NotedRole.newBuilder()
                .setName(role.vm().value())
                .setGroup(role.group())
                .build();
    }

    static WindowsNotes fromProto(io.drover.proto.v1.WindowsNotes message) {
        RoleLoss loss = message.getLoss();
        return new WindowsNotes(
                message.getNode(),
                message.getIncarnation(),
                fromProto(message.getRolesList()),
                message.hasLoss()
                        ? Optional.of(new WindowsNotes.RoleLoss(
                                Times.fromProto(loss.getAt()),
                                loss.getNodeOut(),
                                fromProto(loss.getDownList()),
                                fromProto(loss.getBackList()),
                                Maps.transformValues(loss.getBackOnMap(), NodeId::new)))
                        : Optional.empty(),
                message.getAwayList().stream()
                        .map(away -> new WindowsNotes.AwayRole(fromProto(away.getRole()), away.getNode()))
                        .toList(),
                message.getEmptied(),
                message.getBootId(),
                message.getIsolated(),
                message.getCoordinator());
    }

    private static List<WindowsNotes.NotedRole> fromProto(List<NotedRole> roles) {
        return roles.stream().map(WindowsNotesCodec::fromProto).toList();
    }

    private static WindowsNotes.NotedRole fromProto(NotedRole role) {
        return new WindowsNotes.NotedRole(VmId.of(role.getName()), role.getGroup());
    }

    static io.drover.proto.v1.StoppedRole toProto(StoppedRole stopped) {
        return io.drover.proto.v1.StoppedRole.newBuilder()
                .setGroup(stopped.group())
                .setVm(stopped.role().vm().value())
                .setDrain(stopped.drain().value())
                .setStage(stopped.stage().text())
                .setSince(Times.toProto(stopped.since()))
                .setIncarnation(stopped.incarnation())
                .build();
    }

    static StoppedRole fromProto(io.drover.proto.v1.StoppedRole message) {
        return new StoppedRole(
                new WindowsNotes.NotedRole(VmId.of(message.getVm()), message.getGroup()),
                new OperationId(message.getDrain()),
                WindowsState.parse(message.getStage(), StoppedRole.Stage.STOPPING),
                Times.fromProto(message.getSince()),
                message.getIncarnation());
    }
}
