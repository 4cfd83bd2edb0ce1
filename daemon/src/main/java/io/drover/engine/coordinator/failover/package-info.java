/**
 * Detects dead nodes, proves that they are dead, and manages the voter set.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>When is a node fenced? {@link Fencing}: its power is off, an operator confirms it, or its lease and the time to
 *       turn guests off have run out. {@link io.drover.engine.lease.ReleaseProof ReleaseProof} calculates that time.
 *   <li>May a silent host lose a VM, its handles or its power? {@link FencingRule}, which {@link SilentHost} applies to
 *       the {@link HostEvidence}.
 *   <li>Whose handles may a file server close? {@link ClosingOrders}.
 *   <li>When is a host powered on again? {@link PowerCycles}.
 *   <li>Who votes? {@link VoterChoice}.
 *   <li>What if most voters are off? {@link LostMajority}.
 *   <li>Which roles of a Windows cluster went down with a host? {@link RoleNotes}. Which would fail back to it?
 *       {@link AwayRoles}.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.failover;

import org.jspecify.annotations.NullMarked;
