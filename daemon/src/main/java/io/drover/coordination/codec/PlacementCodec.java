package io.drover.coordination.codec;

import io.drover.model.Maintenance;
import io.drover.model.NodeId;
import io.drover.model.PlacementPolicy;
import io.drover.model.Rack;
import io.drover.model.Racks;
import io.drover.platform.messages.SettingFields;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.MaintenanceRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the placement policy, racks and maintenance runs to and from messages. Every {@code fromProto} throws {@link
 * IllegalArgumentException} if a value is invalid.
 */
public final class PlacementCodec {

    private static final SettingFields FIELDS =
            new SettingFields(PlacementPolicy.SETTINGS, io.drover.proto.v1.PlacementPolicy.getDescriptor());

    private PlacementCodec() {}

    /** Encodes a policy without its racks. */
    static io.drover.proto.v1.PlacementPolicy toProto(PlacementPolicy policy) {
        return FIELDS.write(PlacementPolicy.SETTINGS.values(policy), io.drover.proto.v1.PlacementPolicy.newBuilder())
                .build();
    }

    static PlacementPolicy fromProto(io.drover.proto.v1.PlacementPolicy message, List<io.drover.proto.v1.Rack> racks) {
        return PlacementPolicy.SETTINGS
                .with(PlacementPolicy.DEFAULTS, FIELDS.read(message))
                .withRacks(
                        Racks.of(racks.stream().map(PlacementCodec::fromProto).toList()));
    }

    public static List<io.drover.proto.v1.Rack> toProto(Racks racks) {
        return racks.list().stream()
                .map(rack -> io.drover.proto.v1.Rack.newBuilder()
                        .setName(rack.name())
                        .setSite(rack.site())
                        .addAllNodes(IdCodec.values(rack.nodes()))
                        .setLink(rack.link())
                        .setUplink(rack.uplink())
                        .build())
                .toList();
    }

    public static Rack fromProto(io.drover.proto.v1.Rack message) {
        return new Rack(
                message.getName(),
                message.getSite(),
                IdCodec.nodes(message.getNodesList()),
                message.getLink(),
                message.getUplink());
    }

    public static MaintenanceRecord toProto(Maintenance run) {
        MaintenanceRecord.Builder message = MaintenanceRecord.newBuilder()
                .setRevision(run.revision())
                .setRunner(run.runner())
                .addAllPending(IdCodec.values(run.pending()))
                .setStage(Enums.MAINTENANCE_STAGE.toProto(run.stage()))
                .setIncarnation(run.incarnation())
                .addAllDone(IdCodec.values(run.done()))
                .setPaused(run.isPaused());
        run.changedAt().map(Times::toProto).ifPresent(message::setChangedAt);
        run.failed().forEach((node, why) -> message.putFailed(node.value(), why));
        return message.build();
    }

    public static Maintenance fromProto(MaintenanceRecord message) {
        Map<NodeId, String> failed = new HashMap<>();
        message.getFailedMap().forEach((node, why) -> failed.put(new NodeId(node), why));
        return new Maintenance(
                message.getRevision(),
                message.getRunner(),
                IdCodec.nodes(message.getPendingList()),
                Enums.MAINTENANCE_STAGE.find(message.getStage()).orElse(Maintenance.Stage.WAITING),
                message.getIncarnation(),
                IdCodec.nodes(message.getDoneList()),
                failed,
                message.getPaused(),
                message.hasChangedAt() ? Optional.of(Times.fromProto(message.getChangedAt())) : Optional.empty());
    }
}
