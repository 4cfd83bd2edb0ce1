/** The watchdog process: a small process that enforces the lease deadline on an agent's guests if the agent does not. It knows nothing about the cluster and acts only on the deadlines it is given. */
@NullMarked
package io.drover.runtime.watchdog;

import org.jspecify.annotations.NullMarked;
