/** The shell: the single event loop, timers and wiring. This is the only package that knows all the others. */
@NullMarked
package io.drover.runtime;

import org.jspecify.annotations.NullMarked;
