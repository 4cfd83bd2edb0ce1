/**
 * Records when VMs worked, and tells their outages and the cluster's incidents. An outage needs evidence that the guest
 * stopped. All other time without a sign of work is unknown.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What is evidence, and of which cause? {@link VmWork} and {@link RoleWork} for a coordinator, {@link GuestLog}
 *       for the guest's host, and {@link SurvivorEvents} for a node without quorum.
 *   <li>When does an outage begin? {@link LapseTracker}, and {@link UnseenTime} for time that no coordinator saw.
 *   <li>Which outages do the uptime report, incidents and the summaries of failovers tell? {@link Outages}, from each
 *       {@link VmTimeline}.
 *   <li>Which incident does an event belong to? {@link OpenIncidents}, and {@link StoredIncidents} for the events of
 *       earlier releases. {@link Incidents} joins those that share an outage.
 * </ul>
 */
@NullMarked
package io.drover.engine.history;

import org.jspecify.annotations.NullMarked;
