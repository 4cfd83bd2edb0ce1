/**
 * Chooses where a VM starts or moves to, and in which order. It knows neither of the two layers above.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which VM of a drain moves next, and what does the dry run show? {@link MovePlanner}: the first that is not
 *       blocked, by priority, largest memory and name. A group counts as one VM, and late arrivals go last.
 *   <li>Which VM without an owner starts next? {@link Starts}.
 *   <li>Does a VM fail over? {@link FailoverRules}.
 *   <li>Would a VM start again if Drover stopped it? {@link TemporaryStop}, by the same {@link StartBlocker} list as
 *       every start.
 *   <li>May a VM fail over to its replica? {@link ReplicaRules}. {@link ReplicaPreview} adds whether the VMs fit, and
 *       {@code engine.agent.ReplicaArrivals} the possible loss.
 *   <li>May a VM move by a planned failover? {@link PlannedFailoverRules} has the obstacles, and
 *       {@link PlannedFailoverPermission} says where the cluster may choose that kind of move.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.scheduling.targets;

import org.jspecify.annotations.NullMarked;
