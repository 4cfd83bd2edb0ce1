package io.drover.hyperv.replica;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.guests.ReplicationCodes;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimReference;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.util.List;

/** Reads one copy of a replicated VM for a planned failover. Blocks; thread-safe. */
record CopyReader(HostCalls calls, ReplicationService service) {
    private static final int PREPARATION_JOB = 100;

    // The types of a copy that has arrived, and of a failover to it.
    private static final int NO_TYPE = 0;
    private static final int PLANNED = 3;

    /**
     * A job that sends a primary's last changes. Hyper-V lists it for some minutes after its end.
     *
     * @param id its InstanceID
     */
    record PreparationJob(String id, CimReference reference, boolean isRunning) {}

    /** @param hasType whether Hyper-V has said yet of which type the last copy or the failover was */
    record Reading(ReplicatedCopy copy, boolean hasType) {}

    /** The jobs come first: the state that one has requested must not pass for its result, if it fails between the reads. */
    Reading read(String what, String guid) {
        boolean isChanging = !service.runningJobs(guid).isEmpty();
        SystemFacts system = service.find(what, guid);
        CimInstance relationship = ReplicaConnection.firstOf(calls, "Msvm_ReplicationRelationship", guid);
        ReplicationRole role = system.replicationRole();
        int type = relationship
                .uint16(role == ReplicationRole.PROMOTED ? "FailedOverReplicationType" : "LastReplicationType")
                .orElse(NO_TYPE);
        return new Reading(
                new ReplicatedCopy(
                        role,
                        isChanging ? ReplicationState.IN_TRANSITION : ReplicationCodes.state(relationship),
                        system.state() == GuestState.OFF && !system.isPassing(),
                        type == PLANNED && (role == ReplicationRole.STANDBY || role == ReplicationRole.PROMOTED)),
                type != NO_TYPE);
    }

    /** Like {@link #read}, but fails while the copy is changing or Hyper-V does not say what it is. */
    Reading readSettled(String what, String guid) {
        Reading reading = read(what, guid);
        ReplicatedCopy copy = reading.copy();
        if (copy.state() == ReplicationState.IN_TRANSITION) {
            throw ReplicationCall.again(what + " yet", "Hyper-V has not finished changing its replication");
        } else if (copy.role() == ReplicationRole.UNKNOWN
                || (copy.role() != ReplicationRole.NONE && copy.state() == ReplicationState.UNKNOWN)) {
            throw ReplicationCall.again(what, "Hyper-V does not report the state of its replication");
        }
        return reading;
    }

    /** Returns a copy that is settled, and refuses one of another role. */
    ReplicatedCopy require(ReplicationRole role, String what, String guid) {
        ReplicatedCopy copy = readSettled(what, guid).copy();
        if (copy.role() != role) {
            throw ReplicationCall.refused(
                    what,
                    "the role of this host's copy is " + copy.role().label() + " (expected: " + role.label() + ")");
        }
        return copy;
    }

    List<PreparationJob> preparations(String guid) {
        return service.jobs(guid).stream()
                .filter(job -> job.uint16("JobType").orElse(0) == PREPARATION_JOB)
                .map(job -> new PreparationJob(
                        job.requiredText("InstanceID"),
                        job.reference(List.of("InstanceID")),
                        JobView.of(job).stage() == JobView.Stage.RUNNING))
                .toList();
    }
}
