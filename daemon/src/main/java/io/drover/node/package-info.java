/**
 * Everything a node does apart from making decisions: joining and leaving, managing its guests and lease, moving
 * guests, reporting, and coordinating while it is leader. The code uses the ports in {@code node.port} and owns no
 * threads, sockets or files, so it runs unchanged on hosts and in the simulator.
 */
@NullMarked
package io.drover.node;

import org.jspecify.annotations.NullMarked;
