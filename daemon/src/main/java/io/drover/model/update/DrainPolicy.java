package io.drover.model.update;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What emptying a node does about the VMs that do not leave by live migration.
 *
 * @param force whether to stop VMs that cannot move live, and restart them elsewhere
 * @param leavesOthers whether a drain completes although VMs that the cluster does not move still run on its node
 * @param immovable what a drain does with the VMs that cannot leave at all
 * @param defersPlannedFailovers whether VMs that would move by a planned failover keep running, until a later drain
 * @param leavesRoles whether the node stays in service in its Windows cluster, because its host only leaves Drover
 * @param prefersPlannedFailovers whether {@code immovable} applies only to the VMs that no planned failover moves
 */
@RecordBuilder
public record DrainPolicy(
        boolean force,
        boolean leavesOthers,
        Immovable immovable,
        boolean defersPlannedFailovers,
        boolean leavesRoles,
        boolean prefersPlannedFailovers)
        implements DrainPolicyBuilder.With {
    /** Interrupts no VM, and fails if one is left. Operations that empty no node have it too. */
    public static final DrainPolicy DEFAULT = new DrainPolicy(false, false, Immovable.FAIL);

    /** Creates a policy that defers nothing. */
    public DrainPolicy(boolean force, boolean leavesOthers, Immovable immovable) {
        this(force, leavesOthers, immovable, false, false, false);
    }

    public DrainPolicy deferringPlannedFailovers() {
        return withDefersPlannedFailovers(true);
    }

    public DrainPolicy preferringPlannedFailovers(boolean prefers) {
        return withPrefersPlannedFailovers(prefers);
    }

    /** Returns whether a VM that is set to move by a planned failover does so. */
    public boolean allowsPlannedFailovers() {
        return immovable == Immovable.FAIL || prefersPlannedFailovers;
    }
}
