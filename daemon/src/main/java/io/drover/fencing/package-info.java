/**
 * The port to the nodes' power devices, and the levels in which a node's devices are used. Adapters live in subpackages
 * and never depend on each other.
 *
 * <p>This package does not decide that a node is fenced. It reads and switches power, and the engine judges the
 * results. It guarantees that {@link io.drover.model.node.PowerState#OFF} was read from the intended devices after the
 * request was made.
 */
@NullMarked
package io.drover.fencing;

import org.jspecify.annotations.NullMarked;
