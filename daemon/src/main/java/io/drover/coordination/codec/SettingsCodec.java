package io.drover.coordination.codec;

import io.drover.model.ClusterSettings;
import io.drover.model.FeatureLevel;
import io.drover.model.ForcedQuorum;
import io.drover.model.NodeId;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.ForcedQuorumRecord;
import io.drover.proto.v1.Provenance;
import java.util.Optional;

/** Converts the cluster settings to and from protobuf. */
public final class SettingsCodec {
    private SettingsCodec() {}

    /** Encodes the settings for storage. */
    public static ClusterSettingsRecord toProto(ClusterSettings settings, Provenance provenance) {
        return toProto(settings).toBuilder().setProvenance(provenance).build();
    }

    /** Encodes the settings for the wire, with every field set. */
    public static ClusterSettingsRecord toProto(ClusterSettings settings) {
        ClusterSettingsRecord.Builder message = ClusterSettingsRecord.newBuilder();
        settings.forcedQuorum().map(SettingsCodec::toProto).ifPresent(message::setForcedQuorum);
        settings.maintenance().map(PlacementCodec::toProto).ifPresent(message::setMaintenance);
        return message.setMigrationsPerNode(settings.migrationsPerNode())
                .setMigrationsPerCluster(settings.migrationsPerCluster())
                .setAttemptsPerStep(settings.attemptsPerStep())
                .setRetryDelay(Times.toProto(settings.retryDelay()))
                .setOperationsKept(Times.toProto(settings.operationsKept()))
                .setMigrationBandwidth(settings.migrationBandwidth())
                .setDowntimeLimit(Times.toProto(settings.downtimeLimit()))
                .setMigrationTimeout(Times.toProto(settings.migrationTimeout()))
                .setShutdownTimeout(Times.toProto(settings.shutdownTimeout()))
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
        ClusterSettings defaults = ClusterSettings.DEFAULTS;
        return new ClusterSettings(
                message.hasMigrationsPerNode() ? message.getMigrationsPerNode() : defaults.migrationsPerNode(),
                message.hasMigrationsPerCluster() ? message.getMigrationsPerCluster() : defaults.migrationsPerCluster(),
                message.hasAttemptsPerStep() ? message.getAttemptsPerStep() : defaults.attemptsPerStep(),
                message.hasRetryDelay() ? Times.fromProto(message.getRetryDelay()) : defaults.retryDelay(),
                message.hasOperationsKept() ? Times.fromProto(message.getOperationsKept()) : defaults.operationsKept(),
                message.hasMigrationBandwidth() ? message.getMigrationBandwidth() : defaults.migrationBandwidth(),
                message.hasDowntimeLimit() ? Times.fromProto(message.getDowntimeLimit()) : defaults.downtimeLimit(),
                message.hasMigrationTimeout()
                        ? Times.fromProto(message.getMigrationTimeout())
                        : defaults.migrationTimeout(),
                message.hasShutdownTimeout()
                        ? Times.fromProto(message.getShutdownTimeout())
                        : defaults.shutdownTimeout(),
                PolicyCodec.fromProto(message.getLease()),
                PolicyCodec.fromProto(message.getFailover()),
                message.getRulesList().stream().map(PolicyCodec::fromProto).toList(),
                PolicyCodec.fromProto(message.hasLongestLease() ? message.getLongestLease() : message.getLease()),
                Math.max(FeatureLevel.FIRST, message.getFeatureLevel()),
                message.hasForcedQuorum() ? Optional.of(fromProto(message.getForcedQuorum())) : Optional.empty(),
                PlacementCodec.fromProto(message.getPlacement(), message.getRacksList()),
                message.hasMaintenance()
                        ? Optional.of(PlacementCodec.fromProto(message.getMaintenance()))
                        : Optional.empty());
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
