/**
 * Keeps a node's guests in line with their records by feeding events to {@code engine.agent.NodeCore} and carrying out
 * its decisions.
 */
@NullMarked
package io.drover.node.guests;

import org.jspecify.annotations.NullMarked;
