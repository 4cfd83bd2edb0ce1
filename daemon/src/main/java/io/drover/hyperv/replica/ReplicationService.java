package io.drover.hyperv.replica;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.ReplicationCodes;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.management.FailoverCluster;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The calls of Msvm_ReplicationService that Drover makes, and the reads that decide whether it may. Blocks; thread-safe. */
final class ReplicationService {
    static final int FAILOVER_JOB = 97;

    /** The types of the jobs that change a relationship. Those that only carry disk changes follow them. */
    private static final int FIRST_JOB = 94;

    private static final int LAST_JOB = 104;
    private static final long FILE_NOT_FOUND = 32779;
    private static final Duration JOB_LIMIT = Duration.ofMinutes(2);

    private final HostCalls calls;
    private final Inventory inventory;
    private final FailoverCluster cluster;

    ReplicationService(HostCalls calls, Inventory inventory) {
        this.calls = calls;
        this.inventory = inventory;
        this.cluster = new FailoverCluster(calls);
    }

    /** Returns all jobs of a VM that Hyper-V still lists. */
    List<CimInstance> jobs(String guid) {
        return calls.list(
                "the jobs of a replica",
                CimQuery.associators(
                        HostCalls.vm(guid),
                        HostCalls.type("Msvm_AffectedJobElement"),
                        HostCalls.type("Msvm_ConcreteJob")));
    }

    /** Returns the types of a VM's running replication jobs. */
    List<Integer> runningJobs(String guid) {
        return jobs(guid).stream()
                .filter(job -> JobView.of(job).stage() == JobView.Stage.RUNNING)
                .map(job -> job.uint16("JobType").orElse(0))
                .filter(type -> type >= FIRST_JOB && type <= LAST_JOB)
                .toList();
    }

    /** Returns the computer system of a replica's test copy, whoever has made it. */
    Optional<CimInstance> testCopyOf(String guid) {
        return calls.list("the test copy of a replica", ReplicationCodes.testCopyOf(guid)).stream()
                .findFirst();
    }

    /** Returns a VM, or throws if the host surely lacks it. */
    SystemFacts find(String what, String guid) {
        return inventory.one(guid).orElseThrow(() -> ErrorCodes.exception(what, HypervProblem.NOT_FOUND, guid));
    }

    /**
     * Returns the state of a replica. While a job runs, Hyper-V shows the requested state, so this returns a transition.
     *
     * @throws HypervisorException of the kind {@code REFUSED} if the VM is not a replica that Drover supports
     */
    ReplicationState stateOf(String what, String guid) {
        ReplicationRole role = find(what, guid).replicationRole();
        if (role != ReplicationRole.STANDBY && role != ReplicationRole.PROMOTED) {
            throw refused(what, "this host's copy is not a replica (its role is " + role.label() + ")");
        } else if (cluster.roles().containsKey(guid)) {
            throw new HypervisorException(
                    HypervisorException.Kind.REFUSED,
                    what + ": it is a role of a Windows failover cluster",
                    "use Failover Cluster Manager");
        } else if (!runningJobs(guid).isEmpty()) {
            return ReplicationState.IN_TRANSITION;
        }
        if (ReplicationCodes.extendedReplicas(calls.list("the extended replicas", ReplicationCodes.EXTENDED_REPLICAS))
                .contains(guid)) {
            throw refused(what, "it is an extended replica");
        }
        return calls.settings("Msvm_ReplicationRelationship", guid).stream()
                .filter(row -> !ReplicationCodes.isOfExtension(row))
                .findFirst()
                .map(ReplicationCodes::state)
                .orElse(ReplicationState.UNKNOWN);
    }

    static HypervisorException notReady(String what, ReplicationState state) {
        return refused(what, "its replication state is " + state.label() + " (expected: replicating)");
    }

    private static HypervisorException refused(String what, String why) {
        return new HypervisorException(
                HypervisorException.Kind.REFUSED, what + ": " + why, "check it on its host with Get-VMReplication");
    }

    /** Takes a paused or resynchronizing replica back to the state in which it can fail over. */
    void resume(String what, String guid) {
        calls.run(
                what,
                ReplicationCall.ofState(guid, FailoverPreparations.REPLICATING).build(),
                JOB_LIMIT);
    }

    void initiateFailover(String what, String guid) {
        run(what, "InitiateFailover", guid);
    }

    void createTestCopy(String what, String guid) {
        run(what, "TestReplicaSystem", guid);
    }

    /** Without SnapshotSettingData, both methods take the latest recovery point. */
    private void run(String what, String method, String guid) {
        CimResult answer = calls.call(
                what,
                CimInvocation.of(HostCalls.type("Msvm_ReplicationService").singleton(), method)
                        .reference("ComputerSystem", HostCalls.vm(guid))
                        .build());
        // From an import, the same value means that a file is in use.
        if (answer.returnValue() == FILE_NOT_FOUND) {
            throw ErrorCodes.exception(what, HypervProblem.STORAGE, "return value " + FILE_NOT_FOUND);
        }
        calls.end(what, answer, JOB_LIMIT);
    }
}
