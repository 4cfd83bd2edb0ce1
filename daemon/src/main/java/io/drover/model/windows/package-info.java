/** A Windows failover cluster, as Drover sees it. {@code engine.windows} judges it. */
@NullMarked
package io.drover.model.windows;

import org.jspecify.annotations.NullMarked;
