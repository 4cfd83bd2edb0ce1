/**
 * The shell: the single event loop, timers and wiring. This is the only package that knows all the others.
 *
 * <p>{@link Agent} opens its parts as a list, and closes them in the opposite order:
 *
 * <ol>
 *   <li>{@link AgentBasics}: what every part uses.
 *   <li>{@link LeaseWiring}: the lease and the voter.
 *   <li>{@link NodeWiring}: the node, with the hypervisor, ZooKeeper, other agents and the fencing devices.
 *   <li>{@link ApiWiring}: what is served over gRPC and HTTP.
 *   <li>{@link ChildProcesses}: the watchdog process and the ZooKeeper server.
 *   <li>{@link BackgroundJobs}: periodic work, each job on its own thread.
 * </ol>
 */
@NullMarked
package io.drover.runtime;

import org.jspecify.annotations.NullMarked;
