package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import java.util.List;

/** Says what to do about each problem of a status. Pure. */
public final class FaultRemedies {
    /** Advice, which the commands also give before a cluster of two is relied on. */
    public static final Remedy NO_WITNESS = Remedy.of(
            "two hosts cannot tell a dead host from a broken cable: if one fails, the other may"
                    + " pause its own highly available VMs and start none. Add a witness on any third machine",
            ActionKind.INVITE_NODE);

    /** What to do about a host on which Hyper-V may start VMs that have failed over to their replicas. */
    public static final String KEEP_OLD_COPIES_OFF = "disconnect that host from the network before you switch it on,"
            + " then run there for each VM that has failed over: Stop-VM -TurnOff, and Set-VM -AutomaticStartAction Nothing; only then connect it again";

    static final String CHECK_STORAGE = "check the file server, and the network between it and the hosts";
    static final String GRANT_ACCESS = "give the agents' account full control of the share and of its folders";

    private FaultRemedies() {}

    /** Says what helps a host that keeps its VMs although its agent does not answer. */
    public static Remedy restartAgent(Object host) {
        return Remedy.of("restart the agent").or(confirmDead("switch the host off, then", host));
    }

    /** The cluster takes no such word while the host shows signs of life. */
    public static Remedy confirmDead(String text, Object host) {
        return Remedy.later(text, Action.of(ActionKind.CONFIRM_DEAD, host));
    }

    /** Says how a host gets a CA that was replaced while it was down. */
    public static Remedy rejoin(String host) {
        return Remedy.of("run on a working host", ActionKind.INVITE_NODE, host)
                .and(Remedy.of("then run on " + host, ActionKind.REJOIN));
    }

    /** Says how a node of a Windows cluster gets an agent. */
    static Remedy join(String host) {
        return Remedy.of("get a token", ActionKind.INVITE_NODE, host)
                .and(Remedy.of("then run on " + host + ": .\\windows\\Install-Drover.ps1 -Join 'TOKEN'"));
    }

    /** The cluster fails a host's VMs over only once that host is confirmed to be off. */
    public static Remedy failOver(String text, String host) {
        return Remedy.later(text, Action.of(ActionKind.FAIL_OVER_NODE, host));
    }

    static Remedy chooseCopy(Object vm, List<NodeId> hosts) {
        return hosts.stream()
                .map(host -> Remedy.of(
                        "to keep the copy on " + host,
                        Action.of(ActionKind.KEEP_VM, vm).with(ActionOption.ON, host)))
                .reduce(Remedy.of("turn off the copy that you do not want"), Remedy::and);
    }

    /** Returns what the label of a fault's remedy stands for. Is empty where that takes more than the fault knows. */
    static Remedy usual(Fault fault) {
        String subject = fault.subject();
        return switch (fault.remedy()) {
            case BRING_HOSTS_BACK ->
                Remedy.of(bringBack(fault)).and(Remedy.of("the last resort is", ActionKind.FORCE_QUORUM));
            case REPAIR_SERVER ->
                Remedy.of(
                        "if the server does not start within a minute, see why in zookeeper/server.log in the data folder of "
                                + Summaries.names(fault.nodes())
                                + (fault.nodes().size() > 1 ? "; start any of them that is off" : ""));
            case CHECK_HYPERVISOR -> Remedy.of("fix that cause; the agents keep trying, and join by themselves");
            case ACCEPT_DATA_LOSS ->
                Remedy.of(
                        "wait a minute for the automatic repair; if no server has the lost changes, continue without them",
                        ActionKind.FORCE_QUORUM);
            case BRING_VOTER_BACK -> Remedy.of("bring the missing voter back before you take another host down");
            case ARM -> Remedy.of("when the work is done, resume automatic failover", ActionKind.RESUME_FAILOVER);
            case RESTART_AGENT -> restartAgent(subject);
            case START_HOST -> Remedy.of("start the host and its agent; it rejoins by itself");
            case REJOIN_HOST ->
                Remedy.of("start the host and its agent; it has missed the replacement of the CA")
                        .and(rejoin(fault.host()));
            case FAIL_OVER_REPLICAS ->
                Remedy.of(
                                "its replicated VMs do not fail over by themselves. Start the host and its agent, which loses no data")
                        .or(failOver("keep it off and recover its VMs from their replicas", fault.host()));
            case REPAIR_OR_FAIL_OVER ->
                Remedy.of("repair its storage or its host, which loses no data")
                        .or(Remedy.of("fail it over to its replica", ActionKind.FAIL_OVER_VM, subject));
            case FORCE_QUORUM_FOR_REPLICAS -> forceQuorumForReplicas(Summaries.names(fault.nodes()));
            case KEEP_OLD_COPIES_OFF ->
                Remedy.of("Hyper-V may start the old copies of VMs that have failed over, so " + KEEP_OLD_COPIES_OFF);
            case CHECK_HOST ->
                Remedy.of("check its network and its agent").and(confirmDead("if you know that it is off", subject));
            case CLEAR_QUARANTINE ->
                Remedy.of("find out why it failed so often, then", ActionKind.CLEAR_QUARANTINE, subject);
            case DRAIN_AGAIN ->
                Remedy.of("see what keeps its VMs there, and decide about them", ActionKind.PREVIEW_DRAIN, subject);
            case SEE_EVENTS -> Remedy.of("see what happened there", ActionKind.SHOW_NODE_EVENTS, subject);
            case CHECK_STORAGE -> Remedy.of(CHECK_STORAGE);
            case GRANT_ACCESS -> Remedy.of(GRANT_ACCESS);
            case CHECK_NETWORK -> Remedy.of("check the cables, the switch and the firewalls between them");
            case CHECK_DEVICE -> Remedy.of("check the device's address and password in the agents' configuration");
            case CHECK_WINDOWS_NODE ->
                Remedy.of(
                        "start the host if it is off; otherwise see in its System event log why its cluster service has"
                                + " stopped, and run there: Start-ClusterNode");
            case CLEAR_WINDOWS_QUARANTINE ->
                Remedy.of("see in its System event log why it has left its cluster so often, fix that, and run there:"
                        + " Start-ClusterNode -ClearQuarantine");
            case RECONNECT_WINDOWS_NODE ->
                Remedy.of(
                        "check its cluster networks and its cluster service; unless it is back within a few minutes, Windows"
                                + " restarts its roles elsewhere");
            case INSTALL_AGENT -> join("NAME");
            case FREE_ROLE -> Remedy.of("remove what keeps the role there, then", ActionKind.DRAIN_NODE, subject);
            case START_ROLE ->
                Remedy.of(
                        "see the role's critical events in Failover Cluster Manager, fix the cause, and start the role there");
            case CHECK_VOLUME ->
                Remedy.of(
                        "check the storage and the paths to it; to see each node's access: Get-ClusterSharedVolumeState");
            case CHECK_POOL ->
                Remedy.of("find what is not healthy, and replace failed disks: Get-VirtualDisk; Get-PhysicalDisk");
            case AWAIT_REPAIR ->
                Remedy.of(
                        "keep all nodes up and resumed until the repair has ended; if it does not advance: Get-StorageJob;"
                                + " Get-PhysicalDisk");
            case END_STORAGE_MAINTENANCE ->
                Remedy.of(
                        "if nobody works on them: Get-StorageFaultDomain -Type StorageScaleUnit | Disable-StorageMaintenanceMode");
            case CHECK_WINDOWS_WITNESS ->
                Remedy.of("check that the nodes reach its share, disk or cloud account, and bring it online:"
                        + " (Get-ClusterQuorum).QuorumResource | Start-ClusterResource");
            case ADD_WINDOWS_WITNESS -> Remedy.of("add a file share, disk or cloud witness: Set-ClusterQuorum");
            case MOVE_WINDOWS_WITNESS ->
                Remedy.of("use a share on a machine outside the cluster, or a cloud witness: Set-ClusterQuorum");
            case EXTEND_POOL ->
                Remedy.of("add disks to the pool, or delete data and return its space with Optimize-Volume -ReTrim");
            case START_WINDOWS_NODES ->
                Remedy.of(
                        "start the missing nodes where they can reach the others, each with: Start-ClusterNode -PreventQuorum");
            case FREE_VOLUME_SPACE -> Remedy.of("delete old checkpoints, move disks to another volume, or extend it");
            case CHECK_WINDOWS_NETWORK ->
                Remedy.of(
                        "check the cables, switches and adapters of the interfaces that are not up: Get-ClusterNetworkInterface");
            case CHECK_SIGNAL ->
                Remedy.of(
                        "fix that cause; if Drover misreads a sound cluster, add the signal to the setting health.ignoredSignals");
            case RESUME_MAINTENANCE ->
                Remedy.of("to continue", ActionKind.RESUME_UPDATE)
                        .and(Remedy.of("to end the rolling update", ActionKind.CANCEL_UPDATE));
            case RENEW_CREDENTIALS ->
                Remedy.of(
                                "if they are still needed, install new ones from your PKI, or from",
                                ActionKind.ISSUE_CREDENTIALS)
                        .and(Remedy.of("then", ActionKind.REVOKE_CREDENTIALS));
            case CHECK_TARGET ->
                Remedy.of("repair its server, or correct the target's settings; Drover tries again every five minutes");
            case TEST_REPLICA ->
                Remedy.of("fix what its events name, and test it again", ActionKind.TEST_REPLICA, subject);
            case UPDATE_HOST ->
                fault.cause() == Cause.UPDATE_FAILED
                        ? Remedy.of(
                                "fix the host or remove the patch; to allow rolling updates again",
                                ActionKind.DISMISS_UPDATE,
                                subject)
                        : Remedy.of("fix the cause")
                                .and(Remedy.of("then", ActionKind.START_UPDATE))
                                .or(Remedy.of("accept it", ActionKind.DISMISS_UPDATE, subject));
            case CHOOSE_COPY -> chooseCopy(subject, fault.nodes());
            case MEND_RULE ->
                Remedy.of("see why it is not corrected", ActionKind.LIST_RULES)
                        .or(Remedy.of("balance the cluster, free some capacity, or change the rule"));
            case EXPLAIN_VM -> Remedy.of("see what it waits for", ActionKind.EXPLAIN_VM, subject);
            case CHECK_DISKS ->
                Remedy.of(
                        "check that its storage is reachable and has free space; turning it off loses its unsaved data");
            case SEE_CONSOLE -> Remedy.of("look at its console");
            case VALIDATE -> Remedy.of("see where each VM would go", ActionKind.VALIDATE);
            case RESTORE ->
                Remedy.of("if the database was lost, restore a backup", ActionKind.RESTORE)
                        .and(Remedy.of(
                                "once all VMs are in the cluster, resume automatic failover",
                                ActionKind.RESUME_FAILOVER));
            case START_CLUSTER -> Remedy.of("to start them now", ActionKind.START_CLUSTER);
            case CLEAR_FAULTS -> Remedy.of("after the repair", ActionKind.CLEAR_FAULTS, subject);
            case SEE_CAPACITY -> Remedy.of(ActionKind.SHOW_CAPACITY);
            case NONE, SET_CLOCK, UPGRADE, CONFIRM_DEAD, RESUME_NODE, LOWER_CARE -> Remedy.NONE;
        };
    }

    private static Remedy forceQuorumForReplicas(String other) {
        return Remedy.of("check " + other
                        + ". If it has failed, its VMs do not restart by themselves: start it, which loses no data")
                .or(Remedy.of("keep it off, and run here", ActionKind.FORCE_QUORUM))
                .and(failOver("then recover its VMs from their replicas", other));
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
