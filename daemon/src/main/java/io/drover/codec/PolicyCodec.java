package io.drover.codec;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeHome;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.LegacyMessages;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.FailoverPolicyBuilder;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.settings.RaisedLease;
import io.drover.model.settings.RuleScope;
import io.drover.platform.messages.SettingFields;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Provenance;
import io.drover.proto.v1.VoterSetRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Converts lease terms, failover policy, rules and voters to and from messages. Absent fields take their defaults.
 * Every {@code fromProto} throws {@link IllegalArgumentException} if a value is out of range.
 */
public final class PolicyCodec {
    private static final SettingFields LEASE =
            new SettingFields(LeaseTerms.SETTINGS, io.drover.proto.v1.LeaseTerms.getDescriptor());
    private static final SettingFields FAILOVER =
            new SettingFields(FailoverPolicy.SETTINGS, io.drover.proto.v1.FailoverPolicy.getDescriptor());

    private PolicyCodec() {}

    /** Encodes lease terms with every field present. */
    public static io.drover.proto.v1.LeaseTerms toProto(LeaseTerms terms) {
        return LEASE.write(LeaseTerms.SETTINGS.values(terms), io.drover.proto.v1.LeaseTerms.newBuilder())
                .build();
    }

    /** Decodes stored lease terms, clamping durations to their limits. */
    public static LeaseTerms fromProto(io.drover.proto.v1.LeaseTerms message) {
        return LeaseTerms.stored(LEASE.read(message));
    }

    /** Encodes the failover policy with every field present. */
    public static io.drover.proto.v1.FailoverPolicy toProto(FailoverPolicy policy) {
        io.drover.proto.v1.FailoverPolicy.Builder message = io.drover.proto.v1.FailoverPolicy.newBuilder()
                .setDisarmed(!policy.enabled())
                .setDisarmReason(policy.suspensionReason())
                .setAcceptedEpoch(policy.acceptedEpoch())
                .setSkippedEras(policy.skippedEras());
        if (!policy.enabled()) {
            message.getDisarmingBuilder()
                    .setSafeMode(policy.mode() == FailoverPolicy.Mode.SAFE_MODE)
                    .setReason(policy.suspensionReason());
        }
        policy.resumesAt().map(Times::toProto).ifPresent(message::setArmedAgainAt);
        policy.raisedLease()
                .ifPresent(lease -> message.getRaisedLeaseBuilder()
                        .setUsual(Times.toProto(lease.usual()))
                        .setRaised(Times.toProto(lease.raised())));
        return FAILOVER.write(FailoverPolicy.SETTINGS.values(policy), message).build();
    }

    public static FailoverPolicy fromProto(io.drover.proto.v1.FailoverPolicy message) {
        return FailoverPolicyBuilder.builder(
                        FailoverPolicy.SETTINGS.with(FailoverPolicy.UNSTORED, FAILOVER.read(message)))
                .mode(mode(message))
                .resumesAt(
                        message.hasArmedAgainAt()
                                ? Optional.of(Times.fromProto(message.getArmedAgainAt()))
                                : Optional.empty())
                .suspensionReason(message.getDisarmReason())
                .acceptedEpoch(message.getAcceptedEpoch())
                .skippedEras(message.getSkippedEras())
                .raisedLease(Optional.of(message.getRaisedLease())
                        .filter(_ -> message.hasRaisedLease())
                        .map(lease ->
                                new RaisedLease(Times.fromProto(lease.getUsual()), Times.fromProto(lease.getRaised()))))
                .build();
    }

    private static FailoverPolicy.Mode mode(io.drover.proto.v1.FailoverPolicy message) {
        if (!message.getDisarmed()) {
            return FailoverPolicy.Mode.ARMED;
        }
        // An earlier release carries the field along without knowing it, also when it arms or disarms.
        boolean isCurrent =
                message.hasDisarming() && message.getDisarming().getReason().equals(message.getDisarmReason());
        boolean isSafeMode =
                isCurrent ? message.getDisarming().getSafeMode() : LegacyMessages.isSafeMode(message.getDisarmReason());
        return isSafeMode ? FailoverPolicy.Mode.SAFE_MODE : FailoverPolicy.Mode.DISARMED;
    }

    public static io.drover.proto.v1.AffinityRule toProto(AffinityRule rule) {
        return io.drover.proto.v1.AffinityRule.newBuilder()
                .setName(rule.name())
                .setKind(Enums.AFFINITY_KIND.toProto(rule.kind()))
                .addAllVms(rule.vms().stream().map(VmId::value).toList())
                .setEnforced(rule.enforced())
                .setScope(Enums.RULE_SCOPE.toProto(rule.scope()))
                .build();
    }

    public static AffinityRule fromProto(io.drover.proto.v1.AffinityRule message) {
        return new AffinityRule(
                message.getName(),
                Enums.AFFINITY_KIND.fromProto(message.getKind()),
                message.getVmsList().stream().map(VmId::new).toList(),
                message.getEnforced(),
                message.getScopeValue() == 0 ? RuleScope.HOST : Enums.RULE_SCOPE.fromProto(message.getScope()));
    }

    /** Encodes the voters for storage. */
    public static VoterSetRecord toProto(VoterSet voters, Provenance provenance) {
        return toProto(voters).toBuilder().setProvenance(provenance).build();
    }

    /** Encodes the voters for the wire. */
    public static VoterSetRecord toProto(VoterSet voters) {
        return VoterSetRecord.newBuilder()
                .setVersion(voters.version())
                .addAllMembers(IdCodec.values(voters.members()))
                .addAllPrevious(IdCodec.values(voters.previous()))
                .setKnown(voters.known())
                .build();
    }

    /** Decodes the voters from storage or the wire. */
    public static VoterSet fromProto(VoterSetRecord message) {
        return new VoterSet(
                message.getVersion(),
                nodes(message.getMembersList()),
                nodes(message.getPreviousList()),
                message.getKnown());
    }

    private static SortedSet<NodeId> nodes(Collection<String> names) {
        TreeSet<NodeId> nodes = new TreeSet<>();
        names.forEach(name -> nodes.add(new NodeId(name)));
        return nodes;
    }

    public static io.drover.proto.v1.HealthLevel healthOf(RenewalNote note) {
        return Enums.HEALTH_LEVEL.toProto(note.health());
    }

    /** Decodes a note. A level that this version does not know proves nothing, and must not cost the renewal. */
    public static RenewalNote note(
            String trouble, io.drover.proto.v1.HealthLevel health, io.drover.proto.v1.NodeHome joiningFrom) {
        return new RenewalNote(
                trouble,
                switch (health) {
                    case HEALTH_LEVEL_UNSPECIFIED, UNRECOGNIZED -> HealthLevel.HEALTHY;
                    default -> Enums.HEALTH_LEVEL.fromProto(health);
                },
                Optional.of(NodeCodec.fromProto(joiningFrom)).filter(home -> !home.equals(NodeHome.UNKNOWN)));
    }

    public static List<io.drover.proto.v1.VoterPath> toProto(List<VoterPath> paths) {
        return paths.stream()
                .map(path -> io.drover.proto.v1.VoterPath.newBuilder()
                        .setVoter(path.voter().value())
                        .setAddress(path.address())
                        .build())
                .toList();
    }

    public static VoterPath fromProto(io.drover.proto.v1.VoterPath message) {
        return new VoterPath(new NodeId(message.getVoter()), message.getAddress());
    }
}
