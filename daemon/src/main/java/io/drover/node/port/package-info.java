/**
 * A node's ports: time, records, guests, other agents, fencing devices and its own disk. Slow calls answer
 * asynchronously on the node's {@link io.drover.node.port.Loop}. Hosts and the simulator have separate adapters.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Who may turn a guest off, or delete something? {@link Irreversible}, on one of the
 *       {@link io.drover.model.event.Grounds Grounds}.
 * </ul>
 */
@NullMarked
package io.drover.node.port;

import org.jspecify.annotations.NullMarked;
