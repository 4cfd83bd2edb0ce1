/** Keeps a guest's files: its folder, its specification, its disks and their copies. */
@NullMarked
package io.drover.hypervisor.qemu.files;

import org.jspecify.annotations.NullMarked;
