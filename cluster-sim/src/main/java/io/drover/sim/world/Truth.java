package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import java.util.Optional;
import java.util.OptionalLong;

/** Notified of what really happens to guests, regardless of what the cluster believes. */
public interface Truth {
    /**
     * Called when a guest starts or stops running on a host.
     *
     * @param isLate whether it starts from a call decided long before, because the process or hypervisor hung in
     *     between; no lease rule can prevent that
     */
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isLate);

    /**
     * A change of a guest's state.
     *
     * @param isLate see {@link #executes}
     */
    record Change(VmId vm, NodeId host, GuestState before, GuestState after, GuestEvent why, boolean isLate) {}

    /** Called on every change of a guest, before {@link #executes}. */
    default void changes(Change change) {}

    /** Called when a guest cannot run because another host has its disks open. */
    void refusedByLock(VmId vm, NodeId host, NodeId holder, GuestEvent what, boolean isLate);

    /** Called when a host removes a registration, and with it the files of its definition. */
    default void deletesDefinition(VmId vm, NodeId host, String definition) {}

    /**
     * Called whenever a rule about files could be broken.
     *
     * @param violation how it is broken; empty if it holds
     * @param isLate see {@link #executes}
     */
    default void usesFiles(FileRule rule, Optional<String> violation, boolean isLate) {}

    /** Called when a guest resumes from memory saved before its disks were last opened. */
    default void goesOnFromOldMemory(VmId vm, NodeId host) {}

    /** Called just before the file server closes a host's handles on a VM's files, because an agent has asked. */
    default void closesHandles(VmId vm, NodeId holder) {}

    /** Called when an agent tells a fencing device to power its host off. */
    default void ordersPowerOff(NodeId host) {}

    /**
     * A shutdown or a migration that is under way.
     *
     * @param begunAt when it was asked for, in virtual nanoseconds
     * @param activeAt when it last advanced
     */
    record Work(VmId vm, NodeId host, long begunAt, long activeAt) {}

    /** Called just before an agent turns off a guest that is shutting down. */
    default void cutsShutdown(Work shutdown) {}

    /** Called just before a migration ends because an agent has cancelled it or limited its time. */
    default void cancelsMigration(Work migration, NodeId target) {}

    /**
     * A request to turn a guest off for the lease. Times are in virtual nanoseconds.
     *
     * @param checkedAt when the caller last checked the lease
     * @param runsSince when the guest last began to run
     * @param pauseRequestedAt when agent or watchdog process first asked for a pause after that
     */
    record TurnOff(VmId vm, NodeId host, long checkedAt, long runsSince, OptionalLong pauseRequestedAt) {}

    /** Called when agent or watchdog process send such a request. The guest is still as it was. */
    default void turnsOffForLease(TurnOff request) {}

    /** Called when Hyper-V begins to fail over to a replica. */
    default void promotesReplica(VmId vm, NodeId host) {}

    /** Called when an agent aims an ordinary call, given as a verb, at a standby replica, an old copy or a test copy. */
    default void touchesCopy(VmId vm, NodeId host, String call) {}

    /** Called just before an agent saves a running guest as the copy that a failover has left behind. */
    default void savesOldCopy(VmId vm, NodeId host) {}

    /** Called when an agent sends the call that cancels the preparation for a planned failover. */
    default void cancelsPreparation(VmId vm, NodeId host) {}

    /** Called just before an agent's call makes the copy on the other host a replica. */
    default void reversesReplication(VmId vm, NodeId host) {}
}
