/**
 * The external interface: gRPC services, HTTP pages, JSON and events.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>How much memory can queries take? {@link Turns} limits the answers being built,
 *       {@link io.drover.api.access.UnreadAnswers UnreadAnswers} those being sent, and {@code engine.history.ShiftIndex}
 *       the uptime history.
 *   <li>What is known without a coordinator? {@link SurvivorStatus} tells it, and {@code SurvivorEvents} logs it.
 * </ul>
 */
@NullMarked
package io.drover.api;

import org.jspecify.annotations.NullMarked;
