/** Asks Linux about this machine, and runs its programs. */
@NullMarked
package io.drover.qemu.host;

import org.jspecify.annotations.NullMarked;
