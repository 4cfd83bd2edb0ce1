/** The one clock for time limits, and the one way to wait for what no event announces. */
@NullMarked
package io.drover.platform.polling;

import org.jspecify.annotations.NullMarked;
