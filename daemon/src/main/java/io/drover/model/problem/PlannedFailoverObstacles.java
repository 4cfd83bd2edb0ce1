package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.ReplicationFindingKind;

/** Words what keeps a VM from moving by a planned failover. Pure. */
public final class PlannedFailoverObstacles {
    private static final Remedy SAVE_IT =
            Remedy.of("to save it, drain with", Action.repeat(ActionOption.IMMOVABLE, "save"));

    private PlannedFailoverObstacles() {}

    /** Takes the place of the usual advice for local disks, which would overwrite the replica. */
    public static Obstacle notPermitted(VmId vm, NodeId replicaHost) {
        return Obstacles.of(
                        ObstacleKind.NOT_LIVE,
                        "local files",
                        "it cannot be live migrated, because its files are on its host's own disks, and " + replicaHost
                                + " has its replica",
                        SAVE_IT.or(Remedy.of(
                                "allow a planned failover, which restarts it on " + replicaHost,
                                Action.setVm(vm, "plannedFailover", true))))
                .holding(vm);
    }

    /** Adds the way by which a VM that has to stay does not keep its host's other VMs from their planned failovers. */
    public static Obstacle besideOthers(Obstacle staying) {
        return staying.withRemedy(staying.remedy()
                .or(Remedy.of(
                        "to save it while the others fail over to their replicas, drain with",
                        Action.repeat(ActionOption.IMMOVABLE, "save").with(ActionOption.PREFER_PLANNED_FAILOVER))));
    }

    public static Obstacle notTested(NodeId source, NodeId target) {
        return of(
                "not_rehearsed",
                "a planned failover between " + source + " and " + target + " has not been tested",
                Remedy.of(
                        "test it",
                        Action.of(ActionKind.TEST_PLANNED_FAILOVER, source).with(ActionOption.TO, target)));
    }

    public static Obstacle highlyAvailable(VmId vm) {
        return of(
                "highly_available",
                "it is highly available, and would no longer be so on its replica's host",
                Remedy.of(
                        "migrate it to another host, or accept that",
                        Action.setVm(vm, "protection", "migration-only")));
    }

    public static Obstacle extended() {
        return of("extended", "it uses extended replication, which cannot be reversed", SAVE_IT);
    }

    public static Obstacle saved(VmId vm) {
        return of(
                "saved",
                "it is saved or paused, and a planned failover would lose its memory",
                Remedy.of(ActionKind.START_VM, vm));
    }

    public static Obstacle failedLately(VmId vm, String why) {
        return of(
                "failed_lately",
                "its last planned failover restarted it in vain: " + why,
                Remedy.of(ActionKind.SHOW_VM, vm));
    }

    public static Obstacle finding(ReplicationFindingKind kind, String text, Remedy remedy) {
        return of(kind.label(), text, remedy);
    }

    /** Says why the replica's host does not take the VM. */
    public static Obstacle ofTarget(NodeId host, Obstacle refusal, Remedy remedy) {
        return Obstacles.of(refusal.kind(), refusal.cause(), "its replica's host " + host + " " + refusal.why(), remedy)
                .at(host);
    }

    private static Obstacle of(String cause, String why, Remedy remedy) {
        return Obstacles.of(ObstacleKind.NO_PLANNED_FAILOVER, cause, why, remedy);
    }
}
