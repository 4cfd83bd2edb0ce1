/** Helps network clients limit the size of responses, sanitize their text for messages, and read their failures. */
@NullMarked
package io.drover.platform.remote;

import org.jspecify.annotations.NullMarked;
