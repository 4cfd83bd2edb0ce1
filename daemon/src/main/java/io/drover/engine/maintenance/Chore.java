package io.drover.engine.maintenance;

/** One of the operator's two commands. Only the run's leader knows their text, which may hold secrets. */
public enum Chore {
    COMMAND,
    REBOOT_COMMAND;

    String text() {
        return this == COMMAND ? "the command" : "the reboot command";
    }
}
