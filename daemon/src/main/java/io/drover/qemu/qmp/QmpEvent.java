package io.drover.qemu.qmp;

import tools.jackson.databind.JsonNode;

/**
 * An asynchronous QEMU event.
 *
 * @param name for example {@code STOP}
 * @param data the payload; a missing node if there is none
 */
public record QmpEvent(String name, JsonNode data) {
    /** Returns the status of a {@code MIGRATION} event; empty for other events. */
    public String migrationStatus() {
        return name.equals("MIGRATION") ? data.path("status").asString("") : "";
    }

    /** Whether the guest has switched itself off. */
    public boolean isShutdownByGuest() {
        return name.equals("SHUTDOWN") && data.path("reason").asString("").equals("guest-shutdown");
    }
}
