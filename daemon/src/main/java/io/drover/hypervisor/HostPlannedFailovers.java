package io.drover.hypervisor;

import io.drover.model.vm.ReplicatedCopy;

/**
 * A host's calls for a planned failover, apart from {@link HostReplicas#failOver}. Each reads the copy first, and sends
 * nothing while a replication job runs, so it may be repeated after a lost answer or a crash. None waits long: a call whose
 * job has not ended fails, and is to be repeated. A failure of the kind {@code REFUSED} or {@code NO_SUCH_GUEST} means that
 * repeating cannot help. VMs are named by their upper-case GUIDs. Otherwise the rules of {@link Hypervisor} apply.
 */
public interface HostPlannedFailovers {
    /** Reads this host's copy from Hyper-V, and uses no earlier survey. */
    ReplicatedCopy read(String guid);

    /** Tests that the primary's host would accept replication from this host, which has the replica. Changes nothing. */
    void testReverseConnection(String guid);

    /** Asks a primary whose replication has stopped after an error to resume. Does nothing in other states. */
    void resumeReplication(String guid);

    /**
     * Has a primary that is off send its last changes, or looks at the job that this process began for that.
     *
     * @param attempt a job of another attempt or process proves nothing, so a copy that one has prepared is refused
     * @return the progress in percent; 100 only once the job has succeeded
     */
    int prepareFailover(String guid, long attempt);

    /** Returns once the primary is not prepared for a failover, and so can start. Refuses a copy that is not a primary. */
    void cancelPreparation(String guid);

    /**
     * Reverses replication after a planned failover, which makes the old primary a replica. Returns once this copy is the
     * primary. Refuses after an unplanned failover, where the old primary has writes that this would destroy.
     */
    void reverse(String guid, Announcer acts);
}
