package io.drover.config;

import java.util.List;

/**
 * The only commands that a maintenance run can have this agent start. Each is a program and its arguments.
 *
 * @param update exits with 0, or with 3010 or 194 if the host then needs a reboot
 * @param reboot orders the reboot, and exits with 0 before it begins
 */
public record MaintenanceConfig(List<String> update, List<String> reboot) {
    public MaintenanceConfig {
        update = List.copyOf(update);
        reboot = List.copyOf(reboot);
    }

    static MaintenanceConfig read(Section section) {
        MaintenanceConfig commands =
                new MaintenanceConfig(section.requiredCommand("update"), section.requiredCommand("reboot"));
        section.finish();
        return commands;
    }
}
