package io.drover.model.vm;

import java.time.Instant;

/**
 * A decision to stop restarting a VM for a while.
 *
 * @param at the time by the coordinator's clock
 * @param isByUserLimit whether a limit that a person has set was reached; otherwise Drover's own defaults decided
 * @param count how many times in a row the VM has been given up, from 1
 */
public record GiveUp(Instant at, boolean isByUserLimit, int count) {}
