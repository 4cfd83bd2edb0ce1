package io.drover.hyperv.testfailover;

import java.time.Instant;

/** The agent of the self-test's one-node cluster. Methods block, and throw {@link TestFailoverFailure}. */
public interface AgentUnderTest {
    /** Waits until the node is up, and adds the VM with this GUID as a protected VM. */
    void protect(String guid);

    /** Returns whether the node is up, holds its lease and reports its VM as running. */
    boolean runsVm();

    /** Removes all VMs from the cluster, as far as the agent answers. */
    void releaseVms();

    /** Keeps the watchdog process from renewing for the frozen agent and from ending it, and returns the watchdog process's deadlines. */
    WatchdogTimes fixWatchdogTimes();

    /**
     * The watchdog process's deadlines on the self-test's clock.
     *
     * @param pauseAt when the watchdog process begins to pause VMs
     * @param stoppedBy when other hosts may assume that no VM runs here
     */
    record WatchdogTimes(Instant pauseAt, Instant stoppedBy) {}
}
