/** Live migration and storage moves. Drives the {@code engine.migration} state machines over the node's ports. */
@NullMarked
package io.drover.node.move;

import org.jspecify.annotations.NullMarked;
