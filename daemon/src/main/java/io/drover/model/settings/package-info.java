/** Cluster settings, and the annotations that define any setting. */
@NullMarked
package io.drover.model.settings;

import org.jspecify.annotations.NullMarked;
