package io.drover.model.maintenance;

/**
 * What emptying a node does about the VMs that do not leave by live migration.
 *
 * @param force whether to stop VMs that cannot move live, and restart them elsewhere
 * @param leavesOthers whether a drain completes although VMs that the cluster does not move still run on its node
 * @param immovable what a drain does with the VMs that cannot leave at all
 */
public record DrainPolicy(boolean force, boolean leavesOthers, Immovable immovable) {
    /** Interrupts no VM, and fails if one is left. Operations that empty no node have it too. */
    public static final DrainPolicy DEFAULT = new DrainPolicy(false, false, Immovable.FAIL);

    public DrainPolicy withForce(boolean force) {
        return new DrainPolicy(force, leavesOthers, immovable);
    }

    public DrainPolicy withImmovable(Immovable immovable) {
        return new DrainPolicy(force, leavesOthers, immovable);
    }
}
