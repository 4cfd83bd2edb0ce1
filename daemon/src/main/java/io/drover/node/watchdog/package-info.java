/**
 * The watchdog process enforces the end of a node's lease on its guests when the agent does not. It knows nothing about the
 * cluster and only acts on the deadlines it is given. On a host it is a separate process.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Is a guest really turned off for the lease? {@link LeaseTurnOff}, in the agent and in the watchdog process.
 *       {@link TurnOffNotes} has it started again.
 * </ul>
 */
@NullMarked
package io.drover.node.watchdog;

import org.jspecify.annotations.NullMarked;
