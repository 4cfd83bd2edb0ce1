/** Writes the image of the demo guest, and reads what that guest has counted. */
@NullMarked
package io.drover.local.guest;

import org.jspecify.annotations.NullMarked;
