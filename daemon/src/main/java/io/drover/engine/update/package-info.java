/**
 * Decides the steps of a rolling update. The coordinator asks {@link io.drover.engine.update.NextStep},
 * carries the step out, and asks again with the result.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What is the next step of a rolling update? {@link NextStep}.
 *   <li>May a further host get a patch while one is unproven? {@link UpdateGate}, and for requests {@code
 *       engine.coordinator.requests.GateRefusals}.
 *   <li>What proves a host? {@code engine.coordinator.scheduling.automatic.HostTrials}.
 *   <li>Is a host skipped, and does its test VM count against it? {@code engine.coordinator.view.TurnQuestions} and {@code
 *       model.update.TurnReport}.
 *   <li>Does the cluster begin one, and may a host reboot? {@code engine.coordinator.requests.RollingUpdateOrders} and
 *       {@code engine.coordinator.requests.HostTurns}.
 * </ul>
 */
@NullMarked
package io.drover.engine.update;

import org.jspecify.annotations.NullMarked;
