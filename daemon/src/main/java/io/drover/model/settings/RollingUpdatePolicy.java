package io.drover.model.settings;

import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.update.MaintenanceWindow;
import java.time.Duration;

/** When the cluster updates its hosts by itself, and the terms of the runs that it leads. */
public record RollingUpdatePolicy(
        @Setting(
                label = "Maintenance window",
                help = "the weekly or monthly period in which rolling updates begin; empty: never")
        MaintenanceWindow window,

        @Setting(
                label = "VMs that cannot leave",
                byDefault = "fail",
                help = "what a rolling update that the cluster orchestrates does with VMs that cannot leave a host")
        Immovable immovable,

        @Setting(
                label = "Reboot despite other VMs",
                byDefault = "false",
                help = "whether a rolling update reboots a host that still runs VMs which are monitor only or"
                        + " not in the cluster")
        boolean leaveOthers,

        @Setting(
                label = "Prefer planned failovers",
                byDefault = "false",
                help = "whether maintenance.immovable applies only to the VMs that cannot leave by a planned failover")
        boolean preferPlannedFailover,

        @Setting(
                label = "Time limit",
                byDefault = "3h",
                least = "1s",
                help = "time limit in a rolling update for each update command, drain and wait")
        Duration limit) {

    public static final SettingTable<RollingUpdatePolicy> SETTINGS =
            new SettingTable<>(RollingUpdatePolicy.class, "maintenance.");

    public static final RollingUpdatePolicy DEFAULTS = SETTINGS.defaults();

    public DrainPolicy drainPolicy() {
        return new DrainPolicy(false, leaveOthers, immovable).preferringPlannedFailovers(preferPlannedFailover);
    }
}
