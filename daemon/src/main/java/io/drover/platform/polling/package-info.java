/** Waits for conditions that no event announces. Every package that may block may use it. */
@NullMarked
package io.drover.platform.polling;

import org.jspecify.annotations.NullMarked;
