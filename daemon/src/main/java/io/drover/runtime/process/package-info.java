/** What every Drover process has: an event loop, worker threads, a log and a version. */
@NullMarked
package io.drover.runtime.process;

import org.jspecify.annotations.NullMarked;
