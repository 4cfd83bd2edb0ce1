/** Writes the image of the demo guest, and reads what that guest has counted. */
@NullMarked
package io.drover.hypervisor.qemu.demo;

import org.jspecify.annotations.NullMarked;
