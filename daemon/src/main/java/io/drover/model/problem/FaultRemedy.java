package io.drover.model.problem;

import io.drover.model.Labelled;

/** What an operator can do about a problem. */
public enum FaultRemedy implements Labelled {
    /** No single step helps, or the problem passes by itself. */
    NONE,

    /** Bring the missing hosts back, or else force the quorum. */
    BRING_HOSTS_BACK,

    /** Find out from its log why a ZooKeeper server does not start. */
    REPAIR_SERVER,

    /** Fix what keeps an agent from reaching its hypervisor, such as a missing domain controller. */
    CHECK_HYPERVISOR,

    /** Force the quorum, if no ZooKeeper server has what the damaged ones have lost. */
    ACCEPT_DATA_LOSS,

    /** Bring the missing voter back. */
    BRING_VOTER_BACK,

    /** Arm the cluster when the work is done. */
    ARM,

    /** Put the lost records back, and then arm the cluster. */
    RESTORE,

    /** Start the cluster. */
    START_CLUSTER,

    /** Set the host's clock, and restart its agent. */
    SET_CLOCK,

    /** Check the network between two nodes. */
    CHECK_NETWORK,

    /** Check the file server and the way to it. */
    CHECK_STORAGE,
    /** Give the agents' account rights on the share. */
    GRANT_ACCESS,

    /** Check the configuration of the fencing device. */
    CHECK_DEVICE,

    /** Install a newer release. */
    UPGRADE,

    /** Check the host's network and agent. */
    CHECK_HOST,

    /** Start the host and its agent. */
    START_HOST,

    /** Confirm that the VM's host is off, if it is. */
    CONFIRM_DEAD,

    /** Find out why the node was lost, and end its quarantine. */
    CLEAR_QUARANTINE,

    /** Repair the hardware, and clear its faults. */
    CLEAR_FAULTS,

    /** Make room, and repeat the drain. */
    DRAIN_AGAIN,

    /** Resume the node, or that of the VM. */
    RESUME_NODE,
    /** Go on with the maintenance run, or cancel it. */
    RESUME_MAINTENANCE,
    /** Update the host in a maintenance run, or dismiss its missed update. */
    UPDATE_HOST,

    /** Make room, or change the rule. */
    MEND_RULE,

    /** Accept the care that the VM can have. */
    LOWER_CARE,

    /** Choose which copy of the VM to keep. */
    CHOOSE_COPY,

    /** Read the node's events. */
    SEE_EVENTS,

    /** Look at the cluster's capacity. */
    SEE_CAPACITY,

    /** Look at the VM's console. */
    SEE_CONSOLE,

    /** Ask what the VM waits for. */
    EXPLAIN_VM,

    /** Ask where each VM would fail over. */
    VALIDATE
}
