/**
 * Imports a failed-over VM from a copy of its configuration, and removes its former host's stale registration.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What does a failover do on the share, and when is a VM imported in place? {@link FailoverFiles}.
 *   <li>May a stale registration be removed? {@link RetirementFindings}.
 * </ul>
 */
@NullMarked
package io.drover.hyperv.failover;

import org.jspecify.annotations.NullMarked;
