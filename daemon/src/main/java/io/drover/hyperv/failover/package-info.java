/** Imports a failed-over VM from a copy of its configuration, and removes its former host's stale registration. */
@NullMarked
package io.drover.hyperv.failover;

import org.jspecify.annotations.NullMarked;
