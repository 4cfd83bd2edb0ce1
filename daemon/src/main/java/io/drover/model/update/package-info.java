/** Rolling updates, their windows, and drain options. */
@NullMarked
package io.drover.model.update;

import org.jspecify.annotations.NullMarked;
