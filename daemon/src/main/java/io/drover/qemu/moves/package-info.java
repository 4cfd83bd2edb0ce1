/** Moves guests to other hosts, and their disks to other files. */
@NullMarked
package io.drover.qemu.moves;

import org.jspecify.annotations.NullMarked;
