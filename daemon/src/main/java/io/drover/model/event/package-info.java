/** The entries of the cluster's event history. */
@NullMarked
package io.drover.model.event;

import org.jspecify.annotations.NullMarked;
