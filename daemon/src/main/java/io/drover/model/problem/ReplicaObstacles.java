package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Words;
import io.drover.model.vm.ReplicationState;

/** Words what keeps a VM from failing over to its Hyper-V replica. Pure. */
public final class ReplicaObstacles {
    private static final String BY_HAND =
            "run Start-VMFailover on the replica's host, then: drover vm keep VM --on NODE";

    private ReplicaObstacles() {}

    public static Obstacle noReplica() {
        return Obstacles.of(
                ObstacleKind.NO_REPLICA,
                "",
                "no node that is in contact reports a replica of it",
                "start the replica's host and its agent, or set up replication in Hyper-V");
    }

    public static Obstacle notReady(ReplicationState state, NodeId host) {
        return Obstacles.of(
                        ObstacleKind.REPLICA_NOT_READY,
                        state.label(),
                        "its replica on " + host + " is in the state '" + Words.of(state) + "' (expected: replicating)",
                        "check it with Measure-VMReplication; to use it anyway, " + BY_HAND)
                .at(host);
    }

    public static Obstacle failedOver(VmId vm) {
        return Obstacles.of(
                ObstacleKind.REPLICA_NOT_READY,
                ReplicationState.FAILED_OVER.label(),
                "it has already failed over to its replica, and replication has not been reversed",
                "drover vm show " + vm.argument());
    }

    public static Obstacle extended() {
        return Obstacles.of(
                ObstacleKind.EXTENDED_REPLICATION,
                "",
                "it uses extended replication, which Drover does not support",
                BY_HAND);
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
                "if that storage is lost: drover vm set " + vm.argument() + " care=moved");
    }

    public static Obstacle watched(VmId vm) {
        return Obstacles.of(
                ObstacleKind.WATCHED,
                "",
                Obstacles.watched(vm).why(),
                "drover vm set " + vm.argument() + " care=moved");
    }

    public static Obstacle hostIsUp(NodeId host) {
        return notOff(host, "its host " + host + " is up", "migrate the VM, or use a planned failover in Hyper-V");
    }

    public static Obstacle hostNotConfirmedOff(NodeId host) {
        return notOff(
                host, "its host " + host + " is not confirmed to be off", "switch it off, then: " + confirmDead(host));
    }

    public static Obstacle hostIsPoweredOnSoon(NodeId host) {
        return notOff(
                host,
                "Drover is about to power " + host + " on again",
                "wait for the host, or keep it off: " + confirmDead(host));
    }

    public static Obstacle hostUnknown() {
        return Obstacles.of(
                ObstacleKind.NOT_CONFIRMED_OFF,
                "",
                "it is not known which node has it",
                "make sure that it is off, " + BY_HAND);
    }

    /** Takes a sentence about where the VM may be running. */
    public static Obstacle mayRunElsewhere(VmId vm, String where) {
        return Obstacles.of(ObstacleKind.NOT_CONFIRMED_OFF, "", where, "drover vm explain " + vm.argument());
    }

    /** Turns a host's refusal, which is worded to follow its name, into a sentence about the VM. */
    public static Obstacle ofTarget(NodeId host, Obstacle refusal) {
        String remedy = switch (refusal.kind()) {
            case NO_MEMORY -> "stop other VMs on " + host + ", or name only the VMs that you need";
            default -> refusal.remedy().isEmpty() ? "drover node show " + host : refusal.remedy();
        };
        return Obstacles.of(refusal.kind(), refusal.cause(), host + " " + refusal.why(), remedy)
                .at(host);
    }

    private static Obstacle notOff(NodeId host, String why, String remedy) {
        return Obstacles.of(ObstacleKind.NOT_CONFIRMED_OFF, "", why, remedy).at(host);
    }

    private static String confirmDead(NodeId host) {
        return "drover node confirm-dead " + host + " --reason TEXT";
    }
}
