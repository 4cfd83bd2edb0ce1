package io.drover.hyperv.guests;

import io.drover.hyperv.wsman.CimProperties;
import io.drover.model.GuestState;
import io.drover.model.ReplicationRole;

/** Interprets the numbers in which Hyper-V reports replication. */
public final class ReplicationCodes {
    private ReplicationCodes() {}

    /** A replica keeps its mode after a failover, and cannot run before one. */
    static ReplicationRole role(CimProperties system, GuestState state) {
        return switch (system.uint16("ReplicationMode").orElse(-1)) {
            case -1 -> ReplicationRole.UNKNOWN;
            case 0 -> ReplicationRole.NONE;
            case 1 -> ReplicationRole.PRIMARY;
            case 3 -> ReplicationRole.TEST;
            default -> state.isInMemory() ? ReplicationRole.PROMOTED : ReplicationRole.STANDBY;
        };
    }
}
