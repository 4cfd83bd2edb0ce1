package io.drover.engine.maintenance;

/** One of a run's two commands. Only whoever runs them knows their text, which may hold secrets. */
public enum MaintenanceTask {
    COMMAND,
    REBOOT_COMMAND;

    public String text() {
        return this == COMMAND ? "the command" : "the reboot command";
    }
}
