package io.drover.model.settings;

import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Immovable;
import io.drover.model.maintenance.MaintenanceWindow;
import java.time.Duration;

/** When the cluster updates its hosts by itself, and the terms of the runs that it leads. */
public record MaintenancePolicy(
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
                label = "Time limit",
                byDefault = "3h",
                least = "1s",
                help = "time limit in a rolling update for each update command, drain and wait")
        Duration limit) {

    public static final SettingTable<MaintenancePolicy> SETTINGS =
            new SettingTable<>(MaintenancePolicy.class, "maintenance.");

    public static final MaintenancePolicy DEFAULTS = SETTINGS.defaults();

    public DrainPolicy drainPolicy() {
        return new DrainPolicy(false, leaveOthers, immovable);
    }
}
