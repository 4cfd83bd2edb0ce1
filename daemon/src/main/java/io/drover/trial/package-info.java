/** Runs a whole cluster on this machine, one process per node, for trying Drover out. */
@NullMarked
package io.drover.trial;

import org.jspecify.annotations.NullMarked;
