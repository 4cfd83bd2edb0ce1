/**
 * Runs the coordinator while the node is leader. Decisions are made in {@code engine.coordinator}. This package gathers
 * the records and reports they use, stores the results, and sends the resulting requests.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which BMC of the cluster's settings may be used? {@link FencingRunner} decides that in every round, and
 *       {@code runtime.integrations.IntegrationChecks} before it is stored.
 *   <li>When does a correction of the clocks end the term? {@link CoordinatorClock}.
 * </ul>
 */
@NullMarked
package io.drover.node.seat;

import org.jspecify.annotations.NullMarked;
