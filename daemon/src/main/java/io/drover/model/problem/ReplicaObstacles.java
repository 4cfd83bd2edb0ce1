package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Words;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.VmSpec;

/** Words what keeps a VM from failing over to its Hyper-V replica. Pure. */
public final class ReplicaObstacles {
    private ReplicaObstacles() {}

    public static Obstacle noReplica() {
        return Obstacles.of(
                ObstacleKind.NO_REPLICA,
                "",
                "no node that is in contact reports a replica of it",
                "start the replica's host and its agent, or set up replication in Hyper-V");
    }

    /** Takes a state in which Drover does not fail over. */
    public static Obstacle notReady(VmSpec vm, ReplicationState state, NodeId host) {
        Remedy remedy = switch (state) {
            case INITIAL_PENDING, INITIAL_IN_PROGRESS ->
                Remedy.of(
                        "it has no complete disk yet: let the initial replication finish, or restore the VM from a backup");
            case ERROR, RESYNC_REQUIRED, RESYNC_SUSPENDED ->
                Remedy.of(run(vm, host, "Resume-VMReplication")).and(detach(vm, host));
            case IN_TRANSITION -> byHand("try again in a minute; if the state stays, ", vm, host);
            case UNKNOWN -> Remedy.of(run(vm, host, "Get-VMReplication") + "; if that works, try again in a minute");
            case REPLICATING, SUSPENDED, RESYNCHRONIZING, PREPARED_FOR_FAILOVER, FAILED_OVER -> byHand(vm, host);
        };
        return inState(state, host, remedy);
    }

    /** Takes a state that allows a failover, but no test. */
    public static Obstacle notTestable(VmSpec vm, ReplicationState state, NodeId host) {
        return inState(
                state,
                host,
                Remedy.of(
                        state == ReplicationState.SUSPENDED
                                ? run(vm, host, "Resume-VMReplication")
                                : "wait for the resynchronization to finish"));
    }

    private static Obstacle inState(ReplicationState state, NodeId host, Remedy remedy) {
        return Obstacles.of(
                        ObstacleKind.REPLICA_NOT_READY,
                        state.label(),
                        "its replica on " + host + " is in the state '" + Words.of(state) + "' (expected: replicating)",
                        remedy)
                .at(host);
    }

    public static Obstacle testFailover(VmSpec vm, NodeId host) {
        return Obstacles.of(
                        ObstacleKind.TEST_FAILOVER,
                        "",
                        "its replica on " + host + " has a test failover that was not stopped",
                        run(vm, host, "Stop-VMFailover"))
                .at(host);
    }

    public static Obstacle failedOver(VmId vm) {
        return Obstacles.of(
                ObstacleKind.REPLICA_NOT_READY,
                ReplicationState.FAILED_OVER.label(),
                "it has already failed over to its replica, and replication has not been reversed",
                Remedy.of(ActionKind.SHOW_VM, vm));
    }

    public static Obstacle onlyExtendedReplica(VmSpec vm, NodeId host) {
        return Obstacles.of(
                ObstacleKind.EXTENDED_REPLICATION,
                "",
                "only its extended replica on " + host + " is reported, which may have older data than the first",
                byHand("start the first replica's host and its agent; if that is lost too, ", vm, host));
    }

    public static Obstacle severalReplicas(VmSpec vm, NodeId first, NodeId second) {
        return Obstacles.of(
                ObstacleKind.EXTENDED_REPLICATION,
                "",
                "both " + first + " and " + second + " have a replica of it",
                byHand("compare them with Get-VMReplication; to use the one on " + first + ", ", vm, first));
    }

    public static Obstacle clusterRole() {
        return Obstacles.of(
                ObstacleKind.CLUSTER_ROLE,
                "",
                "it or its replica is a role of a Windows failover cluster",
                "use Failover Cluster Manager");
    }

    public static Obstacle highlyAvailable(VmId vm) {
        return Obstacles.of(
                ObstacleKind.HIGHLY_AVAILABLE,
                "",
                "it is highly available, so it fails over from its shared storage without losing data",
                Remedy.of("if that storage is lost", Action.setVm(vm, "protection", "migration-only")));
    }

    public static Obstacle watched(VmId vm) {
        return Obstacles.of(
                ObstacleKind.WATCHED,
                "",
                Obstacles.watched(vm).why(),
                Remedy.of(Action.setVm(vm, "protection", "migration-only")));
    }

    /** Is for a VM that runs on its host, or is about to. */
    public static Obstacle hostIsUp(VmId vm, NodeId host, NodeId replicaHost) {
        Remedy planned = Remedy.of("otherwise move it without losing data", byPlannedFailover(vm, replicaHost));
        return Obstacles.of(
                ObstacleKind.NOT_CONFIRMED_OFF,
                "",
                "its host " + host + " is up, and runs it or is about to",
                Remedy.of("if its disks are damaged, stop the VM first", ActionKind.STOP_VM, vm)
                        .and(planned));
    }

    /** A restart on the host of a VM's replica is a planned failover. */
    public static Action byPlannedFailover(VmId vm, NodeId replicaHost) {
        return Action.of(ActionKind.MIGRATE_VM, vm)
                .with(ActionOption.TO, replicaHost)
                .with(ActionOption.TYPE, "restart");
    }

    /** Is for a VM that a person has stopped, and has not named in the request. */
    public static Obstacle stoppedOnLiveHost(VmId vm, NodeId host) {
        return Obstacles.of(
                ObstacleKind.NOT_CONFIRMED_OFF,
                "",
                "its host " + host + " is up, and the VM is only stopped",
                Remedy.of("if its disks are damaged, name it", ActionKind.FAIL_OVER_VM, vm));
    }

    /** Takes what the VM's host has yet to do, worded to follow "has not". */
    public static Obstacle notReleased(NodeId host, String what) {
        return Obstacles.of(ObstacleKind.NOT_CONFIRMED_OFF, "", host + " has not " + what, "");
    }

    /** Takes the host's answer to the attempt to change the start action. */
    public static Obstacle oldCopyMayStart(VmSpec vm, NodeId host, NodeId replicaHost, String answer) {
        return Obstacles.of(
                        ObstacleKind.OLD_COPY_MAY_START,
                        "",
                        "Hyper-V could start the old copy on " + host + ": " + answer,
                        Remedy.of(run(vm, host, "Set-VM -AutomaticStartAction Nothing")
                                        + ", and try again; if Hyper-V refuses that, keep the VM's volume offline, "
                                        + run(vm, replicaHost, "Start-VMFailover"))
                                .and(keep(vm, replicaHost)))
                .at(host);
    }

    public static Obstacle hostNotConfirmedOff(NodeId host) {
        return notOff(
                host,
                "its host " + host + " is not confirmed to be off",
                FaultRemedies.confirmDead("switch it off, then", host));
    }

    public static Obstacle hostIsPoweredOnSoon(NodeId host) {
        return notOff(
                host,
                "Drover is about to power " + host + " on again",
                FaultRemedies.confirmDead("wait for the host, or keep it off", host));
    }

    public static Obstacle hostUnknown(VmSpec vm, NodeId replicaHost) {
        return Obstacles.of(
                ObstacleKind.NOT_CONFIRMED_OFF, "", "it is not known which node has it", byHand(vm, replicaHost));
    }

    /** Takes a sentence about where the VM may be running. */
    public static Obstacle mayRunElsewhere(VmId vm, String where) {
        return Obstacles.of(ObstacleKind.NOT_CONFIRMED_OFF, "", where, Remedy.of(ActionKind.EXPLAIN_VM, vm));
    }

    /** Turns a host's refusal, which is worded to follow its name, into a sentence about the VM. */
    public static Obstacle ofTarget(NodeId host, Obstacle refusal) {
        Remedy remedy = refusal.kind() == ObstacleKind.NO_MEMORY
                ? Remedy.of("stop other VMs on " + host + ", or name only the VMs that you need")
                : refusal.remedy().orElse(Remedy.of(ActionKind.SHOW_NODE, host));
        return Obstacles.of(refusal.kind(), refusal.cause(), host + " " + refusal.why(), remedy)
                .at(host);
    }

    /** Words a failover without Drover, to the replica on this host. */
    public static Remedy byHand(VmSpec vm, NodeId host) {
        return byHand("", vm, host);
    }

    private static Remedy byHand(String opening, VmSpec vm, NodeId host) {
        return Remedy.of(opening + "make sure that the VM is off and stays off, " + run(vm, host, "Start-VMFailover"))
                .and(keep(vm, host));
    }

    /** Start-VMFailover refuses some states. Without its relationship, a replica is an ordinary VM. */
    private static Remedy detach(VmSpec vm, NodeId host) {
        return Remedy.of("if the VM's own disks are lost, make sure that the VM is off and stays off, "
                        + run(vm, host, "Remove-VMReplication")
                        + ", and start that copy, whose disks may be inconsistent")
                .and(keep(vm, host));
    }

    /** The cluster knows the copy only once it has been started by hand. */
    public static Remedy keep(VmSpec vm, NodeId host) {
        return Remedy.later("then", Action.of(ActionKind.KEEP_VM, vm.id()).with(ActionOption.ON, host));
    }

    /** Uses the GUID, because the VM may have another name on its host. */
    public static String run(VmSpec vm, NodeId host, String cmdlet) {
        return "run on " + host + ": Get-VM -Id " + vm.hypervisorId() + " | " + cmdlet;
    }

    private static Obstacle notOff(NodeId host, String why, Remedy remedy) {
        return Obstacles.of(ObstacleKind.NOT_CONFIRMED_OFF, "", why, remedy).at(host);
    }
}
