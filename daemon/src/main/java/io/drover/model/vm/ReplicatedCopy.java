package io.drover.model.vm;

/**
 * One copy of a replicated VM, as its host has just read it for a planned failover.
 *
 * @param state {@code IN_TRANSITION} while a job changes it, because Hyper-V shows the requested state meanwhile
 * @param isOff whether the guest has neither memory nor a saved state
 * @param isPlanned for a standby replica, whether its last changes were those for a planned failover; for a promoted one,
 *     whether it has failed over to those
 */
public record ReplicatedCopy(ReplicationRole role, ReplicationState state, boolean isOff, boolean isPlanned) {
    /** Returns whether this is a primary that cannot start until its preparation is cancelled. */
    public boolean isPrepared() {
        return role == ReplicationRole.PRIMARY && state == ReplicationState.PREPARED_FOR_FAILOVER && isOff;
    }
}
