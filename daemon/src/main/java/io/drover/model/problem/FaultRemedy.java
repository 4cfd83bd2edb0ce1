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

    /** Resume automatic failover when the work is done. */
    ARM,

    /** Restore the cluster database, and then resume automatic failover. */
    RESTORE,

    /** Start the cluster. */
    START_CLUSTER,

    /** Set the host's clock. */
    SET_CLOCK,

    /** Check the network between two nodes. */
    CHECK_NETWORK,

    /** Check the file server and the network path to it. */
    CHECK_STORAGE,
    /** Give the agents' account rights on the share. */
    GRANT_ACCESS,

    /** Check the configuration of the fencing device. */
    CHECK_DEVICE,

    /** Check that a node of a Windows cluster is on, and that its cluster service runs. */
    CHECK_WINDOWS_NODE,

    /** Find out why Windows has quarantined a node, and clear that. */
    CLEAR_WINDOWS_QUARANTINE,

    /** Restore the contact between a node and the rest of its Windows cluster. */
    RECONNECT_WINDOWS_NODE,

    /** Install Drover on a node of a Windows cluster, and let it join. */
    INSTALL_AGENT,

    /** Remove what keeps a role on its host, and repeat the drain. */
    FREE_ROLE,

    /** Find out why a role of a Windows cluster has failed, and start it. */
    START_ROLE,

    /** Check the storage behind a Cluster Shared Volume. */
    CHECK_VOLUME,

    /** Find the disks of Storage Spaces Direct that are not healthy. */
    CHECK_POOL,
    /** Keep all nodes of a Windows cluster up until its storage is repaired. */
    AWAIT_REPAIR,
    /** Take a node's disks out of storage maintenance mode. */
    END_STORAGE_MAINTENANCE,
    /** Add disks to the pool of Storage Spaces Direct, or free space in it. */
    EXTEND_POOL,
    /** Bring the witness of a Windows cluster online. */
    CHECK_WINDOWS_WITNESS,
    /** Give a Windows cluster a witness. */
    ADD_WINDOWS_WITNESS,
    /** Give a Windows cluster a witness that does not depend on it. */
    MOVE_WINDOWS_WITNESS,
    /** Start the missing nodes of a Windows cluster whose quorum was forced. */
    START_WINDOWS_NODES,
    /** Free space on a volume, or extend it. */
    FREE_VOLUME_SPACE,
    /** Check the interfaces of a Windows cluster's network. */
    CHECK_WINDOWS_NETWORK,
    /** Find out why a signal cannot be read, or ignore it. */
    CHECK_SIGNAL,
    /** Install a newer release. */
    UPGRADE,

    /** Check the host's network and agent. */
    CHECK_HOST,

    /** Start the host and its agent. */
    START_HOST,
    /** Start the host and its agent, and give it the CA that has replaced its own. */
    REJOIN_HOST,
    /** Start the host, or else fail its VMs over to their replicas. */
    FAIL_OVER_REPLICAS,
    /** Repair what keeps the VM from running on its host, or else fail it over to its replica. */
    REPAIR_OR_FAIL_OVER,
    /** Bring the missing host back, or else force the quorum and fail its VMs over to their replicas. */
    FORCE_QUORUM_FOR_REPLICAS,
    /** Start the host without its network, because Hyper-V may start the old copies of VMs that have failed over. */
    KEEP_OLD_COPIES_OFF,

    /** Restart the host's agent, or switch the host off and confirm that. */
    RESTART_AGENT,

    /** Confirm that the VM's host is off, if it is. */
    CONFIRM_DEAD,

    /** Find out why the node was lost, and end its quarantine. */
    CLEAR_QUARANTINE,

    /** Repair the hardware, and clear its faults. */
    CLEAR_FAULTS,

    /** Free some capacity, and repeat the drain. */
    DRAIN_AGAIN,

    /** Resume the node, or that of the VM. */
    RESUME_NODE,
    /** Continue the rolling update, or cancel it. */
    RESUME_MAINTENANCE,
    /** Update the host in a rolling update, or dismiss its missed update. */
    UPDATE_HOST,

    /** Issue new credentials if they are still needed, and revoke the old ones. */
    RENEW_CREDENTIALS,

    /** Fix what has made the test of a VM's replica fail, and repeat the test. */
    TEST_REPLICA,

    /** Repair a notification target's server, or correct its settings. */
    CHECK_TARGET,

    /** Balance the cluster, free some capacity, or change the rule. */
    MEND_RULE,

    /** Accept the protection level that the VM can have. */
    LOWER_CARE,

    /** Choose which copy of the VM to keep. */
    CHOOSE_COPY,

    /** Read the node's events. */
    SEE_EVENTS,

    /** Look at the cluster's capacity. */
    SEE_CAPACITY,

    /** Look at the VM's console. */
    SEE_CONSOLE,

    /** Check that the VM's storage is reachable and has free space. */
    CHECK_DISKS,

    /** Ask what the VM waits for. */
    EXPLAIN_VM,

    /** Ask where each VM would fail over. */
    VALIDATE
}
