/**
 * Tries failovers out on two real hosts, with scratch VMs. {@link io.drover.hyperv.testfailover.TestFailoverSteps} has the steps and
 * their verdicts, and {@link io.drover.hyperv.testfailover.HostTestFailovers} plays one host's part.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What does a test failover try, and what follows from it? {@link TestFailoverSteps}, and {@link PlannedFailoverRehearsal} for a
 *       planned one.
 *   <li>What does the self-test check? Each {@link io.drover.hyperv.assumptions.Assumption Assumption}.
 *       {@link SingleHostTestFailover} is its test failover on one host.
 * </ul>
 */
@NullMarked
package io.drover.hyperv.testfailover;

import org.jspecify.annotations.NullMarked;
