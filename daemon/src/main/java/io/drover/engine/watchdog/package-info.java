/**
 * Pure logic for the watchdog process, which fences a node's guests at lease expiry if the agent fails to.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What does the watchdog process do when the lease ends? {@link WatchdogRules}.
 *   <li>For how long may it renew for an absent agent? {@link AgentGrace}.
 *   <li>What if both were absent when the lease expired? {@link LateReturn}.
 *   <li>When is a paused guest turned off? {@link PausedGuest}.
 * </ul>
 */
@NullMarked
package io.drover.engine.watchdog;

import org.jspecify.annotations.NullMarked;
