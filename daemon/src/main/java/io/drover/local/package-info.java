/** Runs a whole cluster on this machine, one process per node, for trying Drover out. */
@NullMarked
package io.drover.local;

import org.jspecify.annotations.NullMarked;
