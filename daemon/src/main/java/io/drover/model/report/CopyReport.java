package io.drover.model.report;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationRole;

/**
 * A host's report on its replica or restored copy of a clustered VM. Never stored.
 *
 * @param definition the host path of its configuration file; empty if unknown
 */
public record CopyReport(GuestState state, String definition, ReplicationRole role) {
    public boolean isRunning() {
        return state == GuestState.RUNNING;
    }

    /** Returns whether Hyper-V lets this copy take the VM's place. */
    public boolean canTakeOver() {
        return role != ReplicationRole.STANDBY && role != ReplicationRole.TEST;
    }
}
