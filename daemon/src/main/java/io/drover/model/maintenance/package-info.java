/** Rolling updates, their windows, and drain options. */
@NullMarked
package io.drover.model.maintenance;

import org.jspecify.annotations.NullMarked;
