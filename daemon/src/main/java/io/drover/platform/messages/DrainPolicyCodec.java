package io.drover.platform.messages;

import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.OperationRecord;

/**
 * Converts a {@link DrainPolicy} to and from the fields that it has in a request and in an operation's record. Defaults
 * are left out.
 */
public final class DrainPolicyCodec {
    public static final EnumMapping<Immovable, io.drover.proto.v1.Immovable> IMMOVABLE =
            new EnumMapping<>(Immovable.class, io.drover.proto.v1.Immovable.class);

    private DrainPolicyCodec() {}

    /** Begins a request with the policy. */
    public static DrainNodeRequest.Builder toRequest(DrainPolicy policy) {
        DrainNodeRequest.Builder request = DrainNodeRequest.newBuilder()
                .setForce(policy.force())
                .setLeaveOthers(policy.leavesOthers())
                .setLeaveRoles(policy.leavesRoles())
                .setPreferPlannedFailover(policy.prefersPlannedFailovers())
                .setDeferPlannedFailovers(policy.defersPlannedFailovers());
        return policy.immovable() == Immovable.FAIL
                ? request
                : request.setImmovable(IMMOVABLE.toProto(policy.immovable()));
    }

    /** Reads a request's policy. A choice that this release does not know is an error, as in {@link EnumMapping}. */
    public static DrainPolicy fromRequest(DrainNodeRequest request) {
        return new DrainPolicy(
                request.getForce(),
                request.getLeaveOthers(),
                request.getImmovableValue() == 0 ? Immovable.FAIL : IMMOVABLE.fromProto(request.getImmovable()),
                request.getDeferPlannedFailovers(),
                request.getLeaveRoles(),
                request.getPreferPlannedFailover());
    }

    /** Begins a record with the policy. */
    public static OperationRecord.Builder toRecord(DrainPolicy policy) {
        OperationRecord.Builder record = OperationRecord.newBuilder().setForce(policy.force());
        if (policy.leavesRoles()) {
            record.setLeavesRoles(true);
        }
        if (policy.defersPlannedFailovers()) {
            record.setDefersPlannedFailovers(true);
        }
        if (policy.prefersPlannedFailovers()) {
            record.setPrefersPlannedFailovers(true);
        }
        if (policy.leavesOthers()) {
            record.setLeavesOthers(true);
        }
        return policy.immovable() == Immovable.FAIL
                ? record
                : record.setImmovable(IMMOVABLE.toProto(policy.immovable()));
    }

    /** Reads a record's policy. A choice of a later release makes the drain fail, which interrupts no VM. */
    public static DrainPolicy fromRecord(OperationRecord record) {
        return new DrainPolicy(
                record.getForce(),
                record.getLeavesOthers(),
                IMMOVABLE.find(record.getImmovable()).orElse(Immovable.FAIL),
                record.getDefersPlannedFailovers(),
                record.getLeavesRoles(),
                record.getPrefersPlannedFailovers());
    }
}
