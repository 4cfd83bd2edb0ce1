/** Base classes and options that commands share. */
@NullMarked
package io.drover.cli.command;

import org.jspecify.annotations.NullMarked;
