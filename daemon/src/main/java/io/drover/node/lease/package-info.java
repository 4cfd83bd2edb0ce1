/**
 * A node's lease and its voter. The rules are in {@code engine.lease}; this package requests, counts and grants
 * promises.
 *
 * <p>On a host it has its own loop and never waits for the rest of the node, so a busy agent renews and answers as
 * promptly as an idle one.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Who renews for an absent agent, and ends a hung one? {@link StandIn} in the watchdog process, for as long as
 *       {@link io.drover.engine.watchdog.AgentGrace AgentGrace} allows.
 * </ul>
 */
@NullMarked
package io.drover.node.lease;

import org.jspecify.annotations.NullMarked;
