package io.drover.model.maintenance;

/**
 * An update command that has succeeded since its host booted.
 *
 * @param run the {@linkplain MaintenanceOrder#id order} that it ran for
 */
public record AppliedUpdate(long run, boolean needsReboot) {}
