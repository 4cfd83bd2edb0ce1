package io.drover.hyperv.testfailover;

/** A host of a test failover that can also take part in one of a planned failover. */
public interface PlannedFailoverHost extends TestFailoverHost {
    /** Refuses if the host cannot take part. Changes nothing. */
    ReplicaEndpoint examineReplicaServer();

    /** Like {@link #begin}, in Hyper-V's default folder for VMs on this host. */
    void beginLocally(String tag);

    /** Durably replaces the result of any earlier test failover of a planned failover. */
    void keepPlannedFailoverResult(boolean hasPassed);
}
