package io.drover.model.update;

/**
 * An update command that has succeeded since its host booted.
 *
 * @param run the {@linkplain RollingUpdateOrder#id order} that it ran for
 */
public record AppliedUpdate(long run, boolean needsReboot) {}
