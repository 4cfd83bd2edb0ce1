/**
 * The leader's decisions: node states, operations, evacuations and starts. Pure.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>In which order does a round decide? {@link Coordinator} lists its phases and their steps.
 *   <li>When is a round skipped? {@link IdleRounds}: there is no news, and a round two seconds ahead decides nothing.
 *   <li>What is a host told to do with a replica? {@link ReplicaOrders} derives that from the stored records, and
 *       {@link PlannedFailoverOrders} from the stage of a planned failover.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator;

import org.jspecify.annotations.NullMarked;
