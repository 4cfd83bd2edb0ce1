package io.drover.model.settings;

import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Immovable;
import io.drover.model.maintenance.MaintenanceWindow;
import java.time.Duration;

/** When the cluster updates its hosts by itself, and the terms of the runs that it leads. */
public record MaintenancePolicy(
        @Setting(label = "Window", help = "when the cluster updates its hosts, each week or month; empty: never")
        MaintenanceWindow window,

        @Setting(
                label = "VMs that cannot leave",
                byDefault = "fail",
                help = "what a run that the cluster leads does with VMs that cannot leave a host")
        Immovable immovable,

        @Setting(
                label = "Reboot under other VMs",
                byDefault = "false",
                help = "whether such a run reboots a host under VMs that are only watched, or are not in the cluster")
        boolean leaveOthers,

        @Setting(
                label = "Time limit",
                byDefault = "3h",
                least = "1s",
                help = "the longest time for its update of a host, for a drain and for each wait")
        Duration limit) {

    public static final SettingTable<MaintenancePolicy> SETTINGS =
            new SettingTable<>(MaintenancePolicy.class, "maintenance.");

    public static final MaintenancePolicy DEFAULTS = SETTINGS.defaults();

    public DrainPolicy drainPolicy() {
        return new DrainPolicy(false, leaveOthers, immovable);
    }
}
