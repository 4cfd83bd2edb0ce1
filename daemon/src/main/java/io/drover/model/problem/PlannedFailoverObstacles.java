package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.ReplicationFindingKind;

/** Words what keeps a VM from moving by a planned failover. Pure. */
public final class PlannedFailoverObstacles {
    private PlannedFailoverObstacles() {}

    /** Takes the place of the usual advice for local disks, which would overwrite the replica. */
    public static Obstacle notPermitted(VmId vm, NodeId replicaHost) {
        return Obstacles.of(
                        ObstacleKind.NOT_LIVE,
                        "local files",
                        "it cannot be live migrated, because its files are on its host's own disks, and " + replicaHost
                                + " has its replica",
                        "drain with --immovable save; or allow a planned failover, which restarts it on " + replicaHost
                                + ": drover vm set " + vm.argument() + " plannedFailover=true")
                .holding(vm);
    }

    public static Obstacle levelTooLow() {
        return of(
                "level",
                "the cluster functional level does not allow planned failovers",
                "once all nodes run this version: drover upgrade commit");
    }

    public static Obstacle notRehearsed(NodeId source, NodeId target) {
        return of(
                "not_rehearsed",
                "a planned failover between " + source + " and " + target + " has not been tested",
                "drover host test-failover " + source + " " + target + " --planned-failover");
    }

    public static Obstacle highlyAvailable(VmId vm) {
        return of(
                "highly_available",
                "it is highly available, and would no longer be so on its replica's host",
                "migrate it to another host, or accept that: drover vm set " + vm.argument()
                        + " protection=migration-only");
    }

    public static Obstacle extended() {
        return of("extended", "it uses extended replication, which cannot be reversed", "drain with --immovable save");
    }

    public static Obstacle saved(VmId vm) {
        return of(
                "saved",
                "it is saved or paused, and a planned failover would lose its memory",
                "drover vm start " + vm.argument());
    }

    public static Obstacle failedLately(VmId vm, String why) {
        return of(
                "failed_lately",
                "its last planned failover restarted it in vain: " + why,
                "drover vm show " + vm.argument());
    }

    public static Obstacle finding(ReplicationFindingKind kind, String text, String remedy) {
        return of(kind.label(), text, remedy);
    }

    /** Says why the replica's host does not take the VM. */
    public static Obstacle ofTarget(NodeId host, Obstacle refusal, String remedy) {
        return Obstacles.of(refusal.kind(), refusal.cause(), "its replica's host " + host + " " + refusal.why(), remedy)
                .at(host);
    }

    private static Obstacle of(String cause, String why, String remedy) {
        return Obstacles.of(ObstacleKind.NO_PLANNED_FAILOVER, cause, why, remedy);
    }
}
