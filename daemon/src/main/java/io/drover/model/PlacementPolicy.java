package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The limits and aims of placement.
 *
 * @param vmsPerNode the most VMs on one node; 1 to {@link Limits#VMS_PER_NODE}
 * @param cpuRatio the most virtual processors for each logical processor of a host, up to 1000; 0 for no limit
 * @param spareHosts the number of host failures for which room is kept; 0 to {@link #SPARE_HOSTS_MAX}
 * @param preempt whether VMs of lower priority are shut down for a VM that finds no room
 * @param link bytes per second of a host's migration network, unless its rack says otherwise; 0 if unknown
 */
@RecordBuilder
public record PlacementPolicy(
        int vmsPerNode, int cpuRatio, int spareHosts, boolean preempt, BalanceMode balance, long link, Racks racks)
        implements PlacementPolicyBuilder.With {

    public static final int SPARE_HOSTS_MAX = 4;

    public static final PlacementPolicy DEFAULTS =
            new PlacementPolicy(Limits.VMS_PER_NODE, 0, 0, false, BalanceMode.MANUAL, 0, Racks.NONE);

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if a value is out of its range
     */
    public PlacementPolicy {
        Limits.check("placement.vmsPerNode", vmsPerNode, 1, Limits.VMS_PER_NODE);
        Limits.check("placement.cpuRatio", cpuRatio, 0, 1000);
        Limits.check("placement.spareHosts", spareHosts, 0, SPARE_HOSTS_MAX);
    }

    /** Returns the bytes per second of a node's migration network, or 0 if that is unknown. */
    public long linkOf(NodeId node) {
        return racks.rackOf(node).map(Rack::link).filter(rate -> rate > 0).orElse(link);
    }
}
