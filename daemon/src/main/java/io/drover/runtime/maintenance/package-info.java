/** Connects maintenance runs to the host's programs and to the other agents. */
@NullMarked
package io.drover.runtime.maintenance;

import org.jspecify.annotations.NullMarked;
