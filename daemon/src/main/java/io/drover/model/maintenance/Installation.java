package io.drover.model.maintenance;

/**
 * What a host's update command says that it has installed.
 *
 * @param run the {@linkplain MaintenanceOrder#id order} that it ran for
 */
public record Installation(long run, UpdateList updates) {}
