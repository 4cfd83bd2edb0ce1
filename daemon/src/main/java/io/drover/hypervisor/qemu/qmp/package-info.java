/** Speaks the QEMU Machine Protocol, and interprets QEMU's states and errors. */
@NullMarked
package io.drover.hypervisor.qemu.qmp;

import org.jspecify.annotations.NullMarked;
