/** Connects rolling updates to the host's programs and to the other agents. */
@NullMarked
package io.drover.runtime.update;

import org.jspecify.annotations.NullMarked;
