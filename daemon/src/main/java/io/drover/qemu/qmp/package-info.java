/** Speaks the QEMU Machine Protocol, and interprets QEMU's states and errors. */
@NullMarked
package io.drover.qemu.qmp;

import org.jspecify.annotations.NullMarked;
