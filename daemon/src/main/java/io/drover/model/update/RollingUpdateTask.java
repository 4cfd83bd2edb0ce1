package io.drover.model.update;

/**
 * One of a rolling update's two commands. Only the process that runs them knows their text, which may hold secrets.
 */
public enum RollingUpdateTask {
    COMMAND,
    REBOOT_COMMAND;

    public String text() {
        return this == COMMAND ? "the command" : "the reboot command";
    }
}
