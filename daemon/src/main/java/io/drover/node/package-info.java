/**
 * Everything a node does apart from making decisions: joining and leaving, managing its guests and lease, moving
 * guests, reporting, and coordinating while it is leader. The code uses the ports in {@code node.port} and owns no
 * threads, sockets or files, so it runs unchanged on hosts and in the simulator.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Is the node a member? {@link Standing} has the states and their transitions.
 *   <li>When may a drained host go off? {@link ShutdownReadiness}.
 *   <li>When is Hyper-V called about a replica? {@link ReplicaTasks} repeats a call for as long as its order stands.
 *       {@link PlannedFailoverTasks} does so for planned failovers, and never lets two calls for one VM overlap.
 * </ul>
 */
@NullMarked
package io.drover.node;

import org.jspecify.annotations.NullMarked;
