/**
 * Operator requests. Each is refused, previewed or accepted.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which node or VM does a name mean? {@link References} finds the names in a {@link Request} by the types of its
 *       components, before {@link Intake} decides it.
 *   <li>Which guest does a name mean on a host? {@link GuestNames}.
 *   <li>Which VM does {@code vm add} mean, and can it be highly available? {@link Adoption} and {@link Discoveries}.
 *   <li>Which roles are monitored without being added, and for how long? {@link RoleRecords}.
 *   <li>May a Windows role be adopted? {@link RoleAdoption}.
 *   <li>Does the cluster begin a rolling update? {@link RollingUpdateOrders}.
 *   <li>May a host reboot for its update? {@link HostTurns}.
 *   <li>Which hosts have missed a maintenance window? {@link MissedUpdates}.
 *   <li>In which order are the parts of a request about several VMs decided? {@link SeveralVms}.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.requests;

import org.jspecify.annotations.NullMarked;
