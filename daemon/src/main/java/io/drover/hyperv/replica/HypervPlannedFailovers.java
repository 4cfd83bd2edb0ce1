package io.drover.hyperv.replica;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.event.Grounds;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.util.Optional;

/** The calls of a planned failover on one Hyper-V host. Blocks; thread-safe. */
public final class HypervPlannedFailovers implements HostPlannedFailovers {
    private static final String REVERSE = "cannot reverse replication";

    private final HostCalls calls;
    private final CopyReader copies;
    private final FailoverPreparations preparations;

    public HypervPlannedFailovers(HostCalls calls, Inventory inventory) {
        this.calls = calls;
        this.copies = new CopyReader(calls, new ReplicationService(calls, inventory));
        this.preparations = new FailoverPreparations(calls, copies);
    }

    @Override
    public ReplicatedCopy read(String guid) {
        return copies.read("cannot read the state of replication", guid).copy();
    }

    @Override
    public void testReverseConnection(String guid) {
        String what = "cannot test the connection to the primary's host";
        var _ = copies.require(ReplicationRole.STANDBY, what, guid);
        ReplicaConnection.backFrom(calls, what, settings(guid)).test(calls);
    }

    private CimInstance settings(String guid) {
        return ReplicaConnection.firstOf(calls, "Msvm_ReplicationSettingData", guid);
    }

    @Override
    public void resumeReplication(String guid) {
        String what = "cannot resume replication";
        ReplicatedCopy copy = copies.readSettled(what, guid).copy();
        if (copy.role() == ReplicationRole.PRIMARY && copy.state() == ReplicationState.ERROR) {
            ReplicationCall.refusal(calls, what, ReplicationCall.ofState(guid, FailoverPreparations.REPLICATING))
                    .ifPresent(why -> {
                        // The replica's host may still be booting.
                        throw new HypervisorException(
                                Kind.FAILED, what + ": " + why, "check it on its host with Measure-VMReplication");
                    });
        }
    }

    @Override
    public int prepareFailover(String guid, long attempt) {
        return preparations.prepare(guid, attempt);
    }

    @Override
    public void cancelPreparation(String guid) {
        preparations.cancel(guid);
    }

    @Override
    public void reverse(String guid, Announcer acts) {
        CopyReader.Reading reading = copies.readSettled(REVERSE, guid);
        if (reading.copy().role() == ReplicationRole.PRIMARY) {
            return;
        }
        requirePlannedFailover(reading);
        CimInstance settings = settings(guid);
        ReplicaConnection back = ReplicaConnection.backFrom(calls, REVERSE, settings);
        CimInvocation.Builder call = ReplicationCall.of("ReverseReplicationRelationship", guid)
                .instance("ReplicationSettingData", back.into(settings).build());
        acts.aboutTo("its old copy on " + back.server() + " becomes its replica", Grounds.FAILOVER_WAS_PLANNED);
        Optional<String> refusal = ReplicationCall.refusal(calls, REVERSE, call);
        if (copies.readSettled(REVERSE, guid).copy().role() != ReplicationRole.PRIMARY) {
            throw new HypervisorException(
                    Kind.FAILED, REVERSE + ": " + refusal.orElse("the VM is still a replica"), back.remedy());
        }
    }

    private static void requirePlannedFailover(CopyReader.Reading reading) {
        ReplicatedCopy copy = reading.copy();
        if (copy.role() != ReplicationRole.PROMOTED || copy.state() != ReplicationState.FAILED_OVER) {
            throw ReplicationCall.refused(REVERSE, "this host's copy has not been failed over");
        } else if (!reading.hasType()) {
            throw ReplicationCall.again(REVERSE + " yet", "Hyper-V has not said whether the failover was planned");
        } else if (!copy.isPlanned()) {
            throw new HypervisorException(
                    Kind.REFUSED,
                    REVERSE + ": the failover was not planned, so the old copy may have writes that this one lacks",
                    "save what you need from the old copy, and reverse replication in Hyper-V");
        }
    }
}
