/** Fencing through any program that follows the fence-agents contract: options in, exit code out. */
@NullMarked
package io.drover.fencing.fenceagent;

import org.jspecify.annotations.NullMarked;
