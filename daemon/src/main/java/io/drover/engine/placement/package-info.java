/**
 * Pure logic for VM placement, with an independent plan checker.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Can a VM move to a host? {@link MoveRule}, for Drover's VMs, roles and unclustered VMs alike.
 *   <li>Which host suits a VM best? {@link Fit} has the hard rules, and {@link Preferences} the rest. {@link Placement}
 *       applies both.
 *   <li>What if VMs do not fit one after the other? {@link Planner}.
 * </ul>
 */
@NullMarked
package io.drover.engine.placement;

import org.jspecify.annotations.NullMarked;
