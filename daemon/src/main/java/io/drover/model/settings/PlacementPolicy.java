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
                help = "the most VMs that one node is given")
        int vmsPerNode,

        @Setting(
                label = "Processor ratio",
                byDefault = "0",
                most = "1000",
                help = "the most virtual processors for each logical processor of a host; 0: no limit")
        int cpuRatio,

        @Setting(
                label = "Spare hosts",
                byDefault = "0",
                most = "" + Limits.SPARE_HOSTS,
                help = "host failures for which room is kept by refusing starts")
        int spareHosts,

        @Setting(
                label = "Make room for higher priorities",
                byDefault = "false",
                help = "whether VMs of lower priority are shut down for a VM that finds no room")
        boolean preempt,

        @Setting(
                label = "Balance",
                byDefault = "manual",
                help = "when memory use is evened out, and overloaded hosts are relieved")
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
