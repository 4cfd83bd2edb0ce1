/**
 * The status of VMs, rules and the quorum, as shown to operators.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which problems does the status list? {@link Diagnosis} finds them, and
 *       {@link io.drover.model.problem.FaultKind FaultKind} declares them.
 *   <li>What is wrong with any guest or its volume, with or without a record? {@link GuestProblems}.
 *   <li>Could a VM fail over now? {@link Validation}.
 *   <li>What does {@code drover inspect} say of hosts without agents? {@link Inspection}, by asking the same rules.
 *   <li>How long would that take? {@link FailoverEstimator}.
 *   <li>What came of a host's last failover? {@link FailoverNews}.
 *   <li>Does a host work again after its update? {@link HostAfterUpdate}. {@link PlannedFaults} says which of its
 *       problems are no news.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.status;

import org.jspecify.annotations.NullMarked;
