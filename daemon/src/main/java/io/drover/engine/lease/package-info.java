/**
 * Pure logic for granting and holding leases. A node may run its VMs while a majority of the voters promises that it
 * will not be failed over. All times are nanoseconds on the local monotonic clock, and are never compared with another
 * node's.
 *
 * <p>In short, no VM runs twice for this reason. A voter counts a promise from when it <em>receives</em> the request.
 * The node counts from when it <em>sent</em> it, so the node's count ends first. To take the node's VMs, the
 * coordinator has a majority of the voters write the incarnation's revocation to disk, waits for each one's last
 * promise to expire, and then waits for a forced kill. Any two majorities share a voter, so a valid lease and a
 * failover cannot overlap.
 *
 * <p>docs/design/model.md lists each of these rules and what breaks without it. The model is
 * {@code io.drover.sim.model.LeaseRules}.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Is a lease renewed? {@link LeaseVoter}.
 *   <li>When have a node's lease and the time to turn its guests off run out? {@link ReleaseProof}.
 * </ul>
 */
@NullMarked
package io.drover.engine.lease;

import org.jspecify.annotations.NullMarked;
