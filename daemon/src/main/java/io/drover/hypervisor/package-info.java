/**
 * The port to one host's hypervisor. Adapters live in subpackages and never depend on each other.
 *
 * <p>Nothing here decides which node may run a VM. Callers act only as the records allow.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Where may files move? {@link MoveTargets}.
 * </ul>
 */
@NullMarked
package io.drover.hypervisor;

import org.jspecify.annotations.NullMarked;
