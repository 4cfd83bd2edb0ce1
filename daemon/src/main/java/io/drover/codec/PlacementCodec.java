package io.drover.codec;

import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.platform.messages.SettingFields;
import java.util.List;

/**
 * Converts the placement policy and racks to and from messages. Every {@code fromProto} throws {@link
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
}
