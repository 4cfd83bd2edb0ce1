/**
 * Tells people about faults by webhook and e-mail, and copies events to the system's logs.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>When is a problem notified, or logged as an event? {@link FaultTracker}, which waits for the
 *       {@code engine.coordinator.status.FailoverNews} of a failed host.
 * </ul>
 */
@NullMarked
package io.drover.api.notify;

import org.jspecify.annotations.NullMarked;
