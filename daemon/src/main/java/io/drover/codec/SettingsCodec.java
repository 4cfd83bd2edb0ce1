package io.drover.codec;

import io.drover.model.NodeId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.ForcedQuorum;
import io.drover.model.settings.HealthPolicy;
import io.drover.model.settings.RollingUpdatePolicy;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.UpdateHistory;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.SettingFields;
import io.drover.platform.messages.UpdateHistoryCodec;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.ForcedQuorumRecord;
import io.drover.proto.v1.Provenance;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Converts the cluster settings to and from protobuf. */
public final class SettingsCodec {
    private static final SettingFields FIELDS =
            new SettingFields(ClusterSettings.SETTINGS, ClusterSettingsRecord.getDescriptor());

    private static final SettingFields HEALTH =
            new SettingFields(HealthPolicy.SETTINGS, io.drover.proto.v1.HealthPolicy.getDescriptor());

    private static final SettingFields MAINTENANCE =
            new SettingFields(RollingUpdatePolicy.SETTINGS, io.drover.proto.v1.MaintenancePolicy.getDescriptor());

    private SettingsCodec() {}

    /** Encodes the settings for storage. */
    public static ClusterSettingsRecord toProto(ClusterSettings settings, Provenance provenance) {
        return toProto(settings).toBuilder()
                .setProvenance(provenance)
                .setDefaultsRevision(settings.defaultsRevision())
                .addAllChosen(new TreeSet<>(settings.chosen()))
                .addAllIntegrations(IntegrationCodec.toProto(settings.integrations()))
                .build();
    }

    /** Encodes the settings for the wire, with every field set but the integrations. */
    public static ClusterSettingsRecord toProto(ClusterSettings settings) {
        ClusterSettingsRecord.Builder message = ClusterSettingsRecord.newBuilder();
        settings.forcedQuorum().map(SettingsCodec::toProto).ifPresent(message::setForcedQuorum);
        settings.rollingUpdateRun().map(RollingUpdateCodec::toProto).ifPresent(message::setMaintenance);
        if (!settings.rollingUpdateLead().equals(RollingUpdateLead.NONE)) {
            message.setMaintenanceLead(RollingUpdateCodec.toProto(settings.rollingUpdateLead()));
        }
        if (!settings.updateHistory().equals(UpdateHistory.NONE)) {
            message.setUpdateHistory(UpdateHistoryCodec.toProto(settings.updateHistory()));
        }
        MAINTENANCE.write(
                RollingUpdatePolicy.SETTINGS.values(settings.maintenance()), message.getMaintenancePolicyBuilder());
        HEALTH.write(HealthPolicy.SETTINGS.values(settings.health()), message.getHealthBuilder());
        return FIELDS.write(ClusterSettings.SETTINGS.values(settings), message)
                .setLease(PolicyCodec.toProto(settings.lease()))
                .setFailover(PolicyCodec.toProto(settings.failover()))
                .setLongestLease(PolicyCodec.toProto(settings.longestLease()))
                .setFeatureLevel(settings.featureLevel())
                .setPlacement(PlacementCodec.toProto(settings.placement()))
                .addAllRacks(PlacementCodec.toProto(settings.placement().racks()))
                .addAllRules(settings.rules().stream().map(PolicyCodec::toProto).toList())
                .build();
    }

    /**
     * Decodes stored or received settings. A missing field takes its default.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public static ClusterSettings fromProto(ClusterSettingsRecord message) {
        return ClusterSettingsBuilder.builder(
                        ClusterSettings.SETTINGS.with(ClusterSettings.UNSTORED, FIELDS.read(message)))
                .lease(PolicyCodec.fromProto(message.getLease()))
                .failover(PolicyCodec.fromProto(message.getFailover()))
                .rules(message.getRulesList().stream()
                        .map(PolicyCodec::fromProto)
                        .toList())
                .longestLease(PolicyCodec.fromProto(
                        message.hasLongestLease() ? message.getLongestLease() : message.getLease()))
                .featureLevel(Math.max(FeatureLevel.FIRST, message.getFeatureLevel()))
                .defaultsRevision(message.getDefaultsRevision())
                .chosen(Set.copyOf(message.getChosenList()))
                .forcedQuorum(
                        message.hasForcedQuorum()
                                ? Optional.of(fromProto(message.getForcedQuorum()))
                                : Optional.empty())
                .placement(PlacementCodec.fromProto(message.getPlacement(), message.getRacksList()))
                .health(HealthPolicy.SETTINGS.with(HealthPolicy.DEFAULTS, HEALTH.read(message.getHealth())))
                .maintenance(RollingUpdatePolicy.SETTINGS.with(
                        RollingUpdatePolicy.DEFAULTS, MAINTENANCE.read(message.getMaintenancePolicy())))
                .integrations(IntegrationCodec.fromProto(message.getIntegrationsList()))
                .updateHistory(UpdateHistoryCodec.fromProto(message.getUpdateHistory()))
                .rollingUpdateLead(RollingUpdateCodec.fromProto(message.getMaintenanceLead()))
                .rollingUpdateRun(
                        message.hasMaintenance()
                                ? Optional.of(RollingUpdateCodec.fromProto(message.getMaintenance()))
                                : Optional.empty())
                .build();
    }

    private static ForcedQuorumRecord toProto(ForcedQuorum forced) {
        return ForcedQuorumRecord.newBuilder()
                .addAllVoters(forced.voters().stream().map(NodeId::value).toList())
                .addAllServers(forced.servers().stream().map(NodeId::value).toList())
                .setReason(forced.reason())
                .build();
    }

    private static ForcedQuorum fromProto(ForcedQuorumRecord message) {
        return new ForcedQuorum(
                NodeId.setOf(message.getVotersList()), NodeId.setOf(message.getServersList()), message.getReason());
    }
}
