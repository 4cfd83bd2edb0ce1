package io.drover.api;

import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.RoleFit;
import io.drover.engine.windows.WindowsPicture;
import io.drover.model.Finding;
import io.drover.model.Grade;
import io.drover.model.settings.Signal;
import io.drover.model.text.Words;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.Ruling;
import io.drover.model.windows.WindowsCluster;
import io.drover.proto.v1.WindowsClusterPart;
import io.drover.proto.v1.WindowsNodeLoss;
import io.drover.proto.v1.WindowsRuling;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Puts the signals of a Windows failover cluster, and what follows from them, into responses. Pure. */
final class SignalResponses {
    /** These would lengthen every status without telling an administrator anything. */
    private static final Set<PartState> UNLISTED = EnumSet.of(
            PartState.ROLE_OWNERS, PartState.VOLUME_SPACE, PartState.GROUP_ONLINE, PartState.GROUP_NOT_ONLINE);

    private static final Set<PartState> SOUND = EnumSet.of(
            PartState.VIRTUAL_DISK_HEALTHY, PartState.POOL_HEALTHY, PartState.WITNESS_ONLINE, PartState.NETWORK_UP);

    private SignalResponses() {}

    static void addTo(io.drover.proto.v1.WindowsCluster.Builder shown, WindowsPicture picture, List<String> notices) {
        for (ObservedPart space : picture.parts(PartState.VOLUME_SPACE)) {
            shown.getVolumesBuilderList().stream()
                    .filter(volume -> volume.getName().equalsIgnoreCase(space.name()))
                    .forEach(volume -> volume.setUsedBytes(space.usedBytes()).setTotalBytes(space.totalBytes()));
        }
        for (Signal signal : Signal.values()) {
            picture.parts(signal).stream()
                    .filter(part -> !UNLISTED.contains(part.state())
                            && !part.state().isRemark()
                            && !isContradicted(part, picture))
                    .forEach(part -> shown.addOthers(WindowsClusterPart.newBuilder()
                            .setKind(part.state().part())
                            .setName(part.name())
                            .setState(part.state().words())
                            .setUsedBytes(part.usedBytes())
                            .setTotalBytes(part.totalBytes())));
            boolean isIgnored = picture.ignored().has(signal);
            if (isIgnored || picture.trouble(signal).isPresent()) {
                shown.addOthers(WindowsClusterPart.newBuilder()
                        .setKind("signal")
                        .setName(Words.of(signal))
                        .setState(isIgnored ? "ignored" : Grade.NOT_CHECKED.text()));
            }
        }
        shown.addAllNotices(notices);
        Map<String, Ruling> failovers = new HashMap<>();
        for (WindowsCluster.Node node : picture.cluster().nodes()) {
            Clearance clearance = Clearance.of(picture, node.name());
            clearance.failovers().forEach(fit -> failovers.put(fit.role().group(), clearance.failsOver(fit)));
        }
        shown.getRolesBuilderList()
                .forEach(role -> Optional.ofNullable(failovers.get(role.getGroup()))
                        .ifPresent(ruling -> role.setFailOver(toProto(ruling))));
    }

    /** The members read at different moments, and the worse reading counts. */
    private static boolean isContradicted(ObservedPart part, WindowsPicture picture) {
        return SOUND.contains(part.state())
                && picture.parts(part.state().signal()).stream()
                        .anyMatch(other -> other.state() != part.state()
                                && !other.state().isRemark()
                                && other.state().part().equals(part.state().part())
                                && other.name().equals(part.name()));
    }

    static WindowsRuling toProto(Ruling ruling) {
        return WindowsRuling.newBuilder()
                .setAnswer(ruling.grade().text())
                .addAllReasons(ruling.reasons().stream().map(Finding::text).toList())
                .build();
    }

    /** Returns the loss of each node that has roles. */
    static Stream<WindowsNodeLoss> losses(WindowsPicture picture) {
        return picture.cluster().nodes().stream()
                .filter(node -> !node.state().isOut())
                .map(node -> loss(picture, node.name()))
                .filter(loss -> loss.getRoles() > 0);
    }

    private static WindowsNodeLoss loss(WindowsPicture picture, String node) {
        Clearance clearance = Clearance.of(picture, node);
        return WindowsNodeLoss.newBuilder()
                .setCluster(picture.cluster().name())
                .setNode(node)
                .setRoles(clearance.failovers().size())
                .setMemory(clearance.failovers().stream()
                        .mapToLong(RoleFit::memoryBytes)
                        .sum())
                .setFailOver(toProto(clearance.allFailOver()))
                .build();
    }
}
