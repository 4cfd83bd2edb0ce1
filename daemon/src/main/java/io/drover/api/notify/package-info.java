/** Tells people about faults by webhook and e-mail, and copies events to the system's logs. */
@NullMarked
package io.drover.api.notify;

import org.jspecify.annotations.NullMarked;
