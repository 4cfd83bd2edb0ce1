/**
 * Runs QEMU guests on this machine, each a separate process controlled by QMP over a Unix socket. Guests outlive the
 * agent: each has its definition in its own folder, and its state is always queried from QEMU.
 *
 * <p>Linux only.
 */
@NullMarked
package io.drover.qemu;

import org.jspecify.annotations.NullMarked;
