/** Starts, watches, pauses, saves and stops the QEMU processes of this host, and connects them to its networks. */
@NullMarked
package io.drover.qemu.guests;

import org.jspecify.annotations.NullMarked;
