/** Checks, starts and follows the moves of VMs, of their files and of their registrations. */
@NullMarked
package io.drover.hyperv.moves;

import org.jspecify.annotations.NullMarked;
