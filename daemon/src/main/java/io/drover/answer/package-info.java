/** Helps network clients limit the size of responses and sanitize their text for one-line messages. */
@NullMarked
package io.drover.answer;

import org.jspecify.annotations.NullMarked;
