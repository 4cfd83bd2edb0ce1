/** A node's record, health and lease. */
@NullMarked
package io.drover.model.node;

import org.jspecify.annotations.NullMarked;
