/**
 * Begins what nobody has asked for: evacuations, failback, rule repair, balance, and making room.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>When is a node evacuated? {@link Evacuations}.
 *   <li>What if VMs do not fit one after the other? {@link JointPlan} asks the
 *       {@link io.drover.engine.placement.Planner Planner} in every round.
 *   <li>When does a host that a rolling update paused take VMs? {@link UpdatePauses}.
 *   <li>When is a VM turned off for its storage? {@link CutOffVms}, by what
 *       {@link io.drover.engine.coordinator.view.LostDisks LostDisks} knows.
 *   <li>What if somebody else has moved or started a VM? {@link Strays}, and {@code engine.agent.OutsideActs} on the
 *       host.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.scheduling.automatic;

import org.jspecify.annotations.NullMarked;
