/** Helps network clients limit the size of responses and sanitize their text for one-line messages. */
@NullMarked
package io.drover.platform.remote;

import org.jspecify.annotations.NullMarked;
