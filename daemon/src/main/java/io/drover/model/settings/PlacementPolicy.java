package io.drover.model.settings;

import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The limits and aims of placement. */
@RecordBuilder
public record PlacementPolicy(
        @Setting(
                label = "VMs per host",
                byDefault = "" + Limits.VMS_PER_NODE,
                least = "1",
                most = "" + Limits.VMS_PER_NODE,
                help = "maximum number of VMs on one host")
        int vmsPerNode,

        @Setting(
                label = "Processor ratio",
                byDefault = "0",
                most = "1000",
                help = "maximum virtual processors for each logical processor of a host; 0: no limit")
        int cpuRatio,

        @Setting(
                label = "Spare hosts",
                byDefault = "0",
                most = "" + Limits.SPARE_HOSTS,
                help = "number of host failures for which capacity is reserved; starts that would use it are refused")
        int spareHosts,

        @Setting(
                label = "Preempt lower priorities",
                byDefault = "false",
                help = "whether VMs of lower priority are shut down when no host has capacity for a VM")
        boolean preempt,

        @Setting(
                label = "Balance",
                byDefault = "manual",
                help = "when VMs are migrated to even out memory use and to relieve overloaded hosts")
        BalanceMode balance,

        @Setting(
                label = "Migration network",
                byDefault = "0",
                isRate = true,
                help = "rate of a host's migration network, such as 10Gbit, unless its rack has one; 0: unknown")
        long link,

        @Setting(
                label = "Add new VMs",
                byDefault = "false",
                help = "whether VMs that appear on a host are added to the cluster when they first run")
        boolean addNewVms,

        Racks racks)
        implements PlacementPolicyBuilder.With {

    public static final SettingTable<PlacementPolicy> SETTINGS =
            new SettingTable<>(PlacementPolicy.class, "placement.");

    public static final PlacementPolicy DEFAULTS = SETTINGS.defaults(Racks.NONE);

    /** Returns the bytes per second of a node's migration network, or 0 if that is unknown. */
    public long linkOf(NodeId node) {
        return racks.rackOf(node).map(Rack::link).filter(rate -> rate > 0).orElse(link);
    }
}
