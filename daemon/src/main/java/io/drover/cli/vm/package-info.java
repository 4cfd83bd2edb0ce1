/** The {@code drover vm} commands. */
@NullMarked
package io.drover.cli.vm;

import org.jspecify.annotations.NullMarked;
