package io.drover.model.update;

/**
 * What a host's update command says that it has installed.
 *
 * @param run the {@linkplain RollingUpdateOrder#id order} that it ran for
 */
public record Installation(long run, UpdateList updates) {}
