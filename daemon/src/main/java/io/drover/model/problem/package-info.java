/**
 * Problems, obstacles and errors, with their messages.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What keeps a VM from moving? {@link Obstacles}.
 *   <li>Which problems have one cause? {@link FaultGroup}.
 *   <li>How severe is a problem, and how is it worded? {@link FaultKind} declares each kind.
 *   <li>What can an operator do about it? {@link FaultRemedy}.
 * </ul>
 */
@NullMarked
package io.drover.model.problem;

import org.jspecify.annotations.NullMarked;
