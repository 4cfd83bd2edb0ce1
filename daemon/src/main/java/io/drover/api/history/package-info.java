/**
 * The histories of availability and load, which agents keep in their data folders and not in ZooKeeper.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>When does an outage begin, and what caused it? {@link LapseTracker}, and {@link UnseenTime} for time that no
 *       coordinator saw.
 *   <li>Which outages do the uptime report, incidents and the summaries of failovers tell? {@link Outages}, from each
 *       {@link VmTimeline}.
 * </ul>
 */
@NullMarked
package io.drover.api.history;

import org.jspecify.annotations.NullMarked;
