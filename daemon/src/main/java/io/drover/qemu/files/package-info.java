/**
 * Keeps a guest's files: its folder, its specification, its disks and their copies.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which file of a moved disk is deleted? {@link DiskCopy} and {@link Disposal}, by the record that
 *       {@code runtime.DiskSweeper} reads.
 * </ul>
 */
@NullMarked
package io.drover.qemu.files;

import org.jspecify.annotations.NullMarked;
