package io.drover.model.problem;

import io.drover.model.Labelled;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import java.util.function.Function;

/**
 * Declares what an operator can do about a problem. The name is the remedy's label, the comment is its line in the
 * reference, and the argument gives its steps. Several kinds of problem may share a remedy.
 */
@SuppressWarnings("ImmutableEnumChecker") // the steps are functions without state
public enum FaultRemedy implements Labelled {
    /** No single step helps, or the problem passes by itself. */
    NONE(""),

    /** Bring the missing hosts back, or else force the quorum. */
    BRING_HOSTS_BACK(
            fault -> Remedy.of(bringBack(fault)).and(Remedy.of("the last resort is", ActionKind.FORCE_QUORUM))),

    /** Find out from its log why a ZooKeeper server does not start. */
    REPAIR_SERVER(fault -> Remedy.of(
            "if the server does not start within a minute, see why in zookeeper/server.log in the data folder of "
                    + Summaries.names(fault.nodes())
                    + (fault.nodes().size() > 1 ? "; start any of them that is off" : ""))),

    /** Fix what keeps an agent from reaching its hypervisor, such as a missing domain controller. */
    CHECK_HYPERVISOR("fix that cause; the agents keep trying, and join by themselves"),

    /** Force the quorum, if no ZooKeeper server has what the damaged ones have lost. */
    ACCEPT_DATA_LOSS(_ -> Remedy.of(
            "wait a minute for the automatic repair; if no server has the lost changes, continue without them",
            ActionKind.FORCE_QUORUM)),

    /** Bring the missing voter back. */
    BRING_VOTER_BACK("bring the missing voter back before you take another host down"),

    /** Resume automatic failover when the work is done. */
    ARM(_ -> Remedy.of("when the work is done, resume automatic failover", ActionKind.RESUME_FAILOVER)),

    /** Restore the cluster database, and then resume automatic failover. */
    RESTORE(_ -> Remedy.of("if the database was lost, restore a backup", ActionKind.RESTORE)
            .and(Remedy.of("once all VMs are in the cluster, resume automatic failover", ActionKind.RESUME_FAILOVER))),

    /** Start the cluster. */
    START_CLUSTER(_ -> Remedy.of("to start them now", ActionKind.START_CLUSTER)),

    /** Set the host's clock. */
    SET_CLOCK(""),

    /** Check the network between two nodes. */
    CHECK_NETWORK("check the cables, the switch and the firewalls between them"),

    /** Check the file server and the network path to it. */
    CHECK_STORAGE(FaultRemedies.CHECK_STORAGE),
    /** Give the agents' account rights on the share. */
    GRANT_ACCESS(FaultRemedies.GRANT_ACCESS),

    /** Check the configuration of the fencing device. */
    CHECK_DEVICE("check the device's address and password in the agents' configuration"),

    /** Check that a node of a Windows cluster is on, and that its cluster service runs. */
    CHECK_WINDOWS_NODE("start the host if it is off; otherwise see in its System event log why its cluster service has"
            + " stopped, and run there: Start-ClusterNode"),

    /** Find out why Windows has quarantined a node, and clear that. */
    CLEAR_WINDOWS_QUARANTINE(
            "see in its System event log why it has left its cluster so often, fix that, and run there:"
                    + " Start-ClusterNode -ClearQuarantine"),

    /** Restore the contact between a node and the rest of its Windows cluster. */
    RECONNECT_WINDOWS_NODE(
            "check its cluster networks and its cluster service; unless it is back within a few minutes, Windows"
                    + " restarts its roles elsewhere"),

    /** Install Drover on a node of a Windows cluster, and let it join. */
    INSTALL_AGENT(_ -> FaultRemedies.join("NAME")),

    /** Remove what keeps a role on its host, and repeat the drain. */
    FREE_ROLE(fault -> Remedy.of("remove what keeps the role there, then", ActionKind.DRAIN_NODE, fault.subject())),

    /** Find out why a role of a Windows cluster has failed, and start it. */
    START_ROLE("see the role's critical events in Failover Cluster Manager, fix the cause, and start the role there"),

    /** Check the storage behind a Cluster Shared Volume. */
    CHECK_VOLUME("check the storage and the paths to it; to see each node's access: Get-ClusterSharedVolumeState"),

    /** Find the disks of Storage Spaces Direct that are not healthy. */
    CHECK_POOL("find what is not healthy, and replace failed disks: Get-VirtualDisk; Get-PhysicalDisk"),
    /** Keep all nodes of a Windows cluster up until its storage is repaired. */
    AWAIT_REPAIR("keep all nodes up and resumed until the repair has ended; if it does not advance: Get-StorageJob;"
            + " Get-PhysicalDisk"),
    /** Take a node's disks out of storage maintenance mode. */
    END_STORAGE_MAINTENANCE(
            "if nobody works on them: Get-StorageFaultDomain -Type StorageScaleUnit | Disable-StorageMaintenanceMode"),
    /** Add disks to the pool of Storage Spaces Direct, or free space in it. */
    EXTEND_POOL("add disks to the pool, or delete data and return its space with Optimize-Volume -ReTrim"),
    /** Bring the witness of a Windows cluster online. */
    CHECK_WINDOWS_WITNESS("check that the nodes reach its share, disk or cloud account, and bring it online:"
            + " (Get-ClusterQuorum).QuorumResource | Start-ClusterResource"),
    /** Give a Windows cluster a witness. */
    ADD_WINDOWS_WITNESS("add a file share, disk or cloud witness: Set-ClusterQuorum"),
    /** Give a Windows cluster a witness that does not depend on it. */
    MOVE_WINDOWS_WITNESS("use a share on a machine outside the cluster, or a cloud witness: Set-ClusterQuorum"),
    /** Start the missing nodes of a Windows cluster whose quorum was forced. */
    START_WINDOWS_NODES(
            "start the missing nodes where they can reach the others, each with: Start-ClusterNode -PreventQuorum"),
    /** Free space on a volume, or extend it. */
    FREE_VOLUME_SPACE("delete old checkpoints, move disks to another volume, or extend it"),
    /** Check the interfaces of a Windows cluster's network. */
    CHECK_WINDOWS_NETWORK(
            "check the cables, switches and adapters of the interfaces that are not up: Get-ClusterNetworkInterface"),
    /** Find out why a signal cannot be read, or ignore it. */
    CHECK_SIGNAL(
            "fix that cause; if Drover misreads a sound cluster, add the signal to the setting health.ignoredSignals"),
    /** Install a newer release. */
    UPGRADE(""),

    /** Check the host's network and agent. */
    CHECK_HOST(fault -> Remedy.of("check its network and its agent")
            .and(FaultRemedies.confirmDead("if you know that it is off", fault.subject()))),

    /** Start the host and its agent. */
    START_HOST("start the host and its agent; it rejoins by itself"),
    /** Start the host and its agent, and give it the CA that has replaced its own. */
    REJOIN_HOST(fault -> Remedy.of("start the host and its agent; it has missed the replacement of the CA")
            .and(FaultRemedies.rejoin(fault.host()))),
    /** Start the host, or else fail its VMs over to their replicas. */
    FAIL_OVER_REPLICAS(fault -> Remedy.of(
                    "its replicated VMs do not fail over by themselves. Start the host and its agent, which loses no"
                            + " data")
            .or(FaultRemedies.failOver("keep it off and recover its VMs from their replicas", fault.host()))),
    /** Repair what keeps the VM from running on its host, or else fail it over to its replica. */
    REPAIR_OR_FAIL_OVER(fault -> Remedy.of("repair its storage or its host, which loses no data")
            .or(Remedy.of("fail it over to its replica", ActionKind.FAIL_OVER_VM, fault.subject()))),
    /** Bring the missing host back, or else force the quorum and fail its VMs over to their replicas. */
    FORCE_QUORUM_FOR_REPLICAS(fault -> forceQuorumForReplicas(Summaries.names(fault.nodes()))),
    /** Start the host without its network, because Hyper-V may start the old copies of VMs that have failed over. */
    KEEP_OLD_COPIES_OFF(
            "Hyper-V may start the old copies of VMs that have failed over, so " + FaultRemedies.KEEP_OLD_COPIES_OFF),

    /** Restart the host's agent, or switch the host off and confirm that. */
    RESTART_AGENT(fault -> FaultRemedies.restartAgent(fault.subject())),

    /** Confirm that the VM's host is off, if it is. */
    CONFIRM_DEAD(""),

    /** Find out why the node was lost, and end its quarantine. */
    CLEAR_QUARANTINE(
            fault -> Remedy.of("find out why it failed so often, then", ActionKind.CLEAR_QUARANTINE, fault.subject())),

    /** Repair the hardware, and clear its faults. */
    CLEAR_FAULTS(fault -> Remedy.of("after the repair", ActionKind.CLEAR_FAULTS, fault.subject())),

    /** Free some capacity, and repeat the drain. */
    DRAIN_AGAIN(fault -> Remedy.of(
            "see what keeps its VMs there, and decide about them", ActionKind.PREVIEW_DRAIN, fault.subject())),

    /** Resume the node, or that of the VM. */
    RESUME_NODE(""),
    /** Continue the rolling update, or cancel it. */
    RESUME_MAINTENANCE(_ -> Remedy.of("to continue", ActionKind.RESUME_UPDATE)
            .and(Remedy.of("to end the rolling update", ActionKind.CANCEL_UPDATE))),
    /** Update the host in a rolling update, or dismiss its missed update. */
    UPDATE_HOST(fault -> fault.cause() == Cause.UPDATE_FAILED
            ? Remedy.of(
                    "fix the host or remove the patch; to allow rolling updates again",
                    ActionKind.DISMISS_UPDATE,
                    fault.subject())
            : Remedy.of("fix the cause")
                    .and(Remedy.of("then", ActionKind.START_UPDATE))
                    .or(Remedy.of("accept it", ActionKind.DISMISS_UPDATE, fault.subject()))),

    /** Issue new credentials if they are still needed, and revoke the old ones. */
    RENEW_CREDENTIALS(_ -> Remedy.of(
                    "if they are still needed, install new ones from your PKI, or from", ActionKind.ISSUE_CREDENTIALS)
            .and(Remedy.of("then", ActionKind.REVOKE_CREDENTIALS))),

    /** Fix what has made the test of a VM's replica fail, and repeat the test. */
    TEST_REPLICA(fault ->
            Remedy.of("fix what its events name, and test it again", ActionKind.TEST_REPLICA, fault.subject())),

    /** Repair a notification target's server, or correct its settings. */
    CHECK_TARGET("repair its server, or correct the target's settings; Drover tries again every five minutes"),

    /** Balance the cluster, free some capacity, or change the rule. */
    MEND_RULE(_ -> Remedy.of("see why it is not corrected", ActionKind.LIST_RULES)
            .or(Remedy.of("balance the cluster, free some capacity, or change the rule"))),

    /** Accept the protection level that the VM can have. */
    LOWER_CARE(""),

    /** Choose which copy of the VM to keep. */
    CHOOSE_COPY(fault -> FaultRemedies.chooseCopy(fault.subject(), fault.nodes())),

    /** Read the node's events. */
    SEE_EVENTS(fault -> Remedy.of("see what happened there", ActionKind.SHOW_NODE_EVENTS, fault.subject())),

    /** Look at the cluster's capacity. */
    SEE_CAPACITY(_ -> Remedy.of(ActionKind.SHOW_CAPACITY)),

    /** Look at the VM's console. */
    SEE_CONSOLE("look at its console"),

    /** Check that the VM's storage is reachable and has free space. */
    CHECK_DISKS("check that its storage is reachable and has free space; turning it off loses its unsaved data"),

    /** Ask what the VM waits for. */
    EXPLAIN_VM(fault -> Remedy.of("see what it waits for", ActionKind.EXPLAIN_VM, fault.subject())),

    /** Ask where each VM would fail over. */
    VALIDATE(_ -> Remedy.of("see where each VM would go", ActionKind.VALIDATE));

    private final Function<Fault, Remedy> toDo;

    FaultRemedy(String text) {
        this(_ -> Remedy.of(text));
    }

    FaultRemedy(Function<Fault, Remedy> toDo) {
        this.toDo = toDo;
    }

    /** Returns the steps for this problem; empty where only its finder knows them. */
    Remedy toDo(Fault fault) {
        return toDo.apply(fault);
    }

    private static Remedy forceQuorumForReplicas(String other) {
        return Remedy.of("check " + other
                        + ". If it has failed, its VMs do not restart by themselves: start it, which loses no data")
                .or(Remedy.of("keep it off, and run here", ActionKind.FORCE_QUORUM))
                .and(FaultRemedies.failOver("then recover its VMs from their replicas", other));
    }

    private static String bringBack(Fault fault) {
        if (fault.cause() != Cause.NO_ZOOKEEPER || fault.nodes().isEmpty()) {
            return "bring the missing hosts back";
        }
        return "start " + Summaries.names(fault.nodes())
                + " first; if a host is already up, check its agent, its network and zookeeper/server.log in its data"
                + " folder";
    }
}
