/**
 * A node's ports: time, records, guests, other agents, fencing devices and its own disk. Slow calls answer
 * asynchronously on the node's {@link io.drover.node.port.Loop}. Hosts and the simulator have separate adapters.
 */
@NullMarked
package io.drover.node.port;

import org.jspecify.annotations.NullMarked;
